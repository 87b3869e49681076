// Headroom, bottleneck and advice are predictions. A seeded generator builds a chain of services
// with spare capacity, and plants one limit of known size at a random place. Further runs then test
// each statement. NAPKIN_LONG raises the number of systems from 40 to 1,000.
#include <cstdlib>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/base/ranges.h"
#include "sim/planning/capacity.h"
#include "sim/planning/estimate/estimate.h"
#include "sim/random/random.h"
#include "sim/run/study.h"
#include "tests/sim/planning/planted_system.h"

namespace napkin::planning {
namespace {

class PlantedLimit : public testing::TestWithParam<int> {
 protected:
  [[nodiscard]] bool is_planted(const Bottleneck& found) const {
    return found.component == system_.planted.component &&
           found.resource == system_.planted.resource;
  }

  PlantedSystem system_{GetParam()};
};

TEST_P(PlantedLimit, IsNamedWithItsSizeAndEndedByTheAdvice) {
  SCOPED_TRACE(system_.text());
  const LoadRequest light = system_.request(system_.share * system_.limit, 4000);
  const Bottleneck headroom = system_.run(light).bottleneck.value();
  EXPECT_TRUE(is_planted(headroom)) << headroom.component << "." << headroom.resource;
  EXPECT_NEAR(headroom.full_at.value_or(0), system_.limit, 0.1 * system_.limit);

  const std::vector<EstimateSection> sections = estimate_of(compile_scenario(light));
  EXPECT_THAT(find_in(sections, "Load", &EstimateSection::name)->notes.at(0),
              testing::StartsWith(system_.planted.estimated + " is full at"));

  const Bottleneck overload =
      system_.run(system_.request(1.5 * system_.limit, 4000)).bottleneck.value();
  EXPECT_TRUE(is_planted(overload)) << overload.component << "." << overload.resource;
  EXPECT_FALSE(overload.full_at);
  ASSERT_NE(overload.advice, "");
  const RunResult advised =
      system_.run(system_.request(1.5 * system_.limit, 4000, {overload.advice}));
  EXPECT_TRUE(advised.overloads.empty()) << overload.advice;
}

// A search takes ten times as long, so the gate tries each kind once.
class PlantedLimitInAPlan : public PlantedLimit {};

TEST_P(PlantedLimitInAPlan, BreaksFirst) {
  SCOPED_TRACE(system_.text());
  const auto run = [](const CompiledScenario& variant, std::uint64_t) {
    return run_study(variant.plan, {.seed = variant.plan.keys.run.seed});
  };
  Trials trials(
      {.scenario = system_.request(0.8 * system_.limit, 800, {"expect=[error_rate(page) < 5%]"}),
       .runner = {.run = run}});
  const CapacityReport report = find_capacity(trials, "load");
  ASSERT_NE(report.answer.first_missed(), nullptr);
  EXPECT_TRUE(is_planted(report.answer.first_missed()->second.bottleneck.value()));
  EXPECT_LT(report.answer.capacity.load.value(), 1.05 * system_.limit);
}

int systems(int in_gate) {
  return std::getenv("NAPKIN_LONG") == nullptr ? in_gate : 1000;
}

INSTANTIATE_TEST_SUITE_P(Seeds, PlantedLimit, testing::Range(0, systems(40)));
INSTANTIATE_TEST_SUITE_P(Seeds, PlantedLimitInAPlan, testing::Range(0, systems(kPlantedKinds)));

}  // namespace
}  // namespace napkin::planning
