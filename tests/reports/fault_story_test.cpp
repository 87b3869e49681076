#include "reports/fault_story.h"

#include <chrono>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace napkin::reports {
namespace {

using std::chrono::seconds;

TimelineEvent death(const std::string& target, int since, int until) {
  return {.since = seconds(since), .until = seconds(until), .target = target, .verb = {"died"}};
}

RunResult run_with_a_failover() {
  RunResult result;
  result.duration = seconds(90);
  result.timeline = {death("rows.primary", 10, 15),
                     {.since = seconds(20),
                      .text = "do rows.reshard",
                      .target = "rows",
                      .verb = {.is_planned = true}}};
  result.decisions = {{.time = seconds(12),
                       .type = DecisionType::kPromoted,
                       .component = "rows",
                       .instance = "rows[1]"}};
  return result;
}

TEST(FaultStory, TellsOneFaultWithItsDecisions) {
  EXPECT_THAT(fault_story(run_with_a_failover()),
              testing::ElementsAre("At 10s, rows.primary died.", "At 12s, rows[1] was promoted."));
}

TEST(FaultStory, TellsSeveralFaultsWithTheirEndsAndAChangeBetweenThem) {
  RunResult result = run_with_a_failover();
  result.timeline.push_back(death("east", 40, 90));
  EXPECT_THAT(fault_story(result),
              testing::ElementsAre("At 10s, rows.primary died, until 15s.",
                                   "At 12s, rows[1] was promoted.",
                                   "At 20s, \"do rows.reshard\" began.",
                                   "At 40s, east died."));
}

TEST(FaultStory, NamesATimeoutOnlyIfThePrimaryHasWaitedForIt) {
  RunResult result;
  result.defaults = {"components.rows.acknowledge_timeout = 1s"};
  ComponentDecision alone{.type = DecisionType::kContinuedAlone, .component = "rows"};
  EXPECT_EQ(decision_defaults(result, alone), "");
  alone.value = 1;
  EXPECT_EQ(decision_defaults(result, alone), " (default acknowledge_timeout = 1s)");
}

}  // namespace
}  // namespace napkin::reports
