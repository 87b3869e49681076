#include "planning/faults/fault_ranking.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/base/ranges.h"

namespace napkin::planning {
namespace {

using testing::UnorderedElementsAre;

FaultRank passed(Duration outage, double level, double diverted = 0) {
  return {.group = "db",
          .passes = true,
          .outage = outage,
          .harmed = to_seconds(outage),
          .level = level,
          .diverted = {diverted}};
}

std::vector<std::size_t> at_full_load(const std::vector<FaultRank>& ranks, bool may_tip = false) {
  return collected(cases_for_full_load(ranks, may_tip), &FullLoadCase::index);
}

TEST(FaultRanking, ChoosesTheLongestOutageAndTheBusiestSurvivor) {
  for (const double busiest : {0.8, 1.2}) {
    EXPECT_THAT(at_full_load({passed(1s, busiest), passed(2s, 0.5), passed(3s, 0.5)}),
                UnorderedElementsAre(0, 2));
  }
}

TEST(FaultRanking, ChoosesTheFailureThatDivertsTheMost) {
  EXPECT_THAT(at_full_load({passed(3s, 0.5), passed(2s, 0.5, 800), passed(1s, 0.5, 100)}),
              UnorderedElementsAre(0, 1));
}

TEST(FaultRanking, ChoosesEachHarmfulFailureOfASystemThatMayTip) {
  EXPECT_THAT(at_full_load({passed(0s, 0.5), passed(1s, 0.5), passed(2s, 0.5)}, true),
              UnorderedElementsAre(1, 2));
}

}  // namespace
}  // namespace napkin::planning
