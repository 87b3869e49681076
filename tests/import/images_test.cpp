// Each image of each product goes from a Compose file to a scenario that runs.
#include <fstream>
#include <memory>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "import/import.h"
#include "sim/model/system_model.h"
#include "sim/run/study.h"
#include "sim/scenario/product.h"
#include "tests/scratch_folder.h"

namespace napkin::traced {
namespace {

// The service `it` has the image. A proxy stands before the application, and all others behind it.
ScenarioPlan imported_with(const std::string& image, bool is_proxy, int replicas) {
  const ScratchFolder folder;
  const std::string compose = (folder.path() / "compose.yaml").string();
  std::ofstream(compose) << fmt::format(
      "services:\n  api: {{image: \"shop/api:1\", depends_on: [{}]}}\n"
      "  it: {{image: \"{}\", deploy: {{replicas: {}}}, depends_on: [{}]}}\n",
      is_proxy ? "" : "it",
      image,
      replicas,
      is_proxy ? "api" : "");
  const Imported imported = import_system({.file = "system.yaml", .facts = {compose}});
  const auto source =
      std::make_shared<Source>(Source{.name = "system.yaml", .text = imported.scenario});
  return compile_scenario({.source = source, .settings = {"run.duration=10s"}}).plan;
}

void expect_that_it_serves(const ScenarioPlan& plan) {
  const RunResult result = run_study(plan, {.seed = 1});
  const auto& tally = result.operations.at(0).tally;
  EXPECT_GT(tally.completed, 20);
  EXPECT_EQ(tally.failed_total(), 0);
}

TEST(Images, OfEachProductGiveThatProduct) {
  int images = 0;
  for (const Product& product : products()) {
    for (const std::string& image : product.images) {
      for (const int replicas : {1, 3}) {
        SCOPED_TRACE(fmt::format("{} x {}", replicas, image));
        const ScenarioPlan plan =
            imported_with("example/" + image + ":1.2", product.kind == "balancer", replicas);
        EXPECT_EQ(plan.find_part("it")->kind, product.kind);
        EXPECT_EQ(SystemModel(plan).find("it")->product, product.name);
        expect_that_it_serves(plan);
      }
      ++images;
    }
  }
  EXPECT_GE(images, 20);
}

}  // namespace
}  // namespace napkin::traced
