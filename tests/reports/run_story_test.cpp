#include "reports/run_story.h"

#include <chrono>
#include <span>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/event_text.h"
#include "sim/base/ranges.h"

namespace napkin::reports {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

TimelineEvent death(const std::string& target, int since, int until) {
  return {.since = seconds(since),
          .until = seconds(until),
          .target = target,
          .verb = {.past = "died", .ended = "came back"},
          .components = {"rows"}};
}

/// The primary is dead from 10 s to 25 s, and its replica takes over at 13 s.
RunResult run_with_a_failover() {
  RunResult result;
  result.duration = seconds(90);
  result.timeline = {death("rows.shard[0].primary", 10, 25)};
  result.decisions = {{.time = seconds(13),
                       .type = DecisionType::kPromoted,
                       .component = "rows",
                       .instance = "rows.shard[0].node[1]"}};
  result.episodes = {{.operation = "view",
                      .since = seconds(10),
                      .until = milliseconds(13'052),
                      .failed = 1283,
                      .began_with = 0,
                      .ended_after = 0}};
  result.episodes_since = seconds(10);
  return result;
}

std::vector<std::string> lines_of(const RunResult& result) {
  return collected(run_story(result),
                   [](const StoryLine& line) { return time_of_line(line) + "|" + line.text; });
}

TEST(RunStory, TellsAFailoverOnceAndByRoles) {
  EXPECT_THAT(lines_of(run_with_a_failover()),
              testing::ElementsAre(
                  "10.0s|The primary of rows died. For 3.1s, about 1,300 view requests failed.",
                  "13.0s|Node 1 of rows was promoted to primary, and service returned.",
                  "25.0s|The old primary of rows came back."));
}

TEST(RunStory, SaysIfServiceReturnsAMomentAfterItsCause) {
  RunResult result = run_with_a_failover();
  result.episodes.front().until = milliseconds(13'700);
  EXPECT_THAT(lines_of(result).at(1), testing::EndsWith("and service returned 700ms later."));
}

TEST(RunStory, NamesTheShardOnlyIfThereAreSeveral) {
  RunResult result = run_with_a_failover();
  result.components = {{.name = "rows", .instances = {{.address = "rows.shard[1].node[0]"}}}};
  EXPECT_THAT(lines_of(result).at(0), testing::HasSubstr("The primary of rows shard 0 died."));
}

TEST(RunStory, GivesHarmlessFaultsOneLineAndAChangeItsOwn) {
  RunResult result = run_with_a_failover();
  result.timeline.push_back(death("web[0]", 40, 45));
  result.timeline.push_back(death("web[1]", 50, 55));
  result.timeline.push_back({.since = seconds(60),
                             .entry = 3,
                             .target = "rows.reshard",
                             .verb = {.is_moment = true, .is_planned = true},
                             .words = {.began = "rows began to reshard"}});
  const std::vector<std::string> lines = lines_of(result);
  EXPECT_THAT(std::span(lines).subspan(3),
              testing::ElementsAre(
                  "60.0s|rows began to reshard. It caused no outage.",
                  "|These faults caused no outage: web[0] died at 40s; web[1] died at 50s."));
}

TEST(RunStory, CallsNoFaultHarmlessThatItCouldNotJudge) {
  RunResult result = run_with_a_failover();
  result.episodes.clear();
  result.episodes_since.reset();
  EXPECT_EQ(lines_of(result).at(0), "10.0s|The primary of rows died.");
}

TEST(RunStory, NamesATimeoutOnlyIfThePrimaryHasWaitedForIt) {
  RunResult result;
  result.defaults = {{"components.rows.acknowledge_timeout", "1s"}};
  ComponentDecision alone{.type = DecisionType::kContinuedAlone, .component = "rows"};
  EXPECT_EQ(decision_defaults(result, alone), "");
  alone.value = 1;
  EXPECT_EQ(decision_defaults(result, alone), " (with the default acknowledge_timeout = 1s)");
}

}  // namespace
}  // namespace napkin::reports
