// Each declared decision has a scenario in tests/data/decisions, in which it is the cause.
#include "sim/stats/decision_rules.h"

#include <fstream>
#include <iterator>
#include <set>
#include <string>

#include "sim/base/text.h"
#include "sim/compile/load_request.h"
#include "sim/model/declared_keys.h"
#include "sim/run/study.h"
#include "tests/scenario_run.h"
#include "tests/source_folder.h"

namespace napkin {
namespace {

TEST(DecisionRules, EachIsTheCauseOfItsScenarioAndHasKeysThere) {
  for (const DecisionRule& rule : decision_rules()) {
    const auto file = source_folder() / "tests/data/decisions" / (std::string(rule.name) + ".yaml");
    const RunResult result = run_study(compile_scenario({.file = file.string()}).plan, {});
    ASSERT_FALSE(result.causes.empty()) << rule.name;
    EXPECT_EQ(result.causes.front().rule, rule.kind) << rule.name;
    EXPECT_FALSE(result.causes.front().keys.empty()) << rule.name;
  }
}

TEST(DecisionRules, NameOnlyKeysThatAnExperimentCanChange) {
  std::set<std::string> names{"zones"};
  for_each_declared_key([&names](const std::string& /*path*/, const KeyInfo& key) {
    if (key.key_class && key.key_class != KeyClass::kDesign) {
      names.insert(key.name);
    }
  });
  for (const DecisionRule& rule : decision_rules()) {
    for (std::string_view keys = rule.keys; !keys.empty();) {
      const std::string_view path = take_until(keys, " ");
      EXPECT_TRUE(names.contains(std::string(path.substr(path.rfind('.') + 1)))) << path;
    }
  }
}

TEST(DecisionRules, TheManualListsEach) {
  std::ifstream file(source_folder() / "docs/method.md");
  const std::string page{std::istreambuf_iterator<char>(file), {}};
  for (const DecisionRule& rule : decision_rules()) {
    EXPECT_TRUE(page.find("| `" + std::string(rule.name) + "` |") != page.npos) << rule.name;
  }
}

}  // namespace
}  // namespace napkin
