#include "sim/run/watch/replay_watch.h"

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

RunResult run_for_replay(const std::string& text, bool records, int threads = 1) {
  Diagnostics diagnostics;
  const ScenarioPlan plan = plan_of(text, diagnostics);
  diagnostics.throw_if_any();
  return Simulation(plan, {.go_on = {}, .threads = threads, .replay = records}).run();
}

TEST(ReplayWatch, ChangesNothingElseInTheResult) {
  const std::string text = R"(
regions: {east: {}, west: {}}
components:
  users: {kind: clients, region: east, arrivals: {poisson: 100/s}, calls: jobs.publish}
  jobs: {kind: queue, region: west, partitions: 2, consumers: [{call: rows.write}]}
  rows: {kind: sql, region: west, shards: 2, replicas: 3, replication: raft}
run: {duration: 2s}
timeline: [{at: 1s, kill: "rows.shard[1].primary", for: 500ms},
           {at: 1800ms, partition: [east, west]}]
)";
  RunResult recorded = run_for_replay(text, true);
  EXPECT_GT(recorded.replay.times.size(), 200U);
  EXPECT_EQ(recorded.replay.parts[0].instances[0].conditions.back().second,
            napkin::Replay::Condition::kCutOff);
  EXPECT_TRUE(recorded.replay == run_for_replay(text, true, 2).replay);
  recorded.replay = {};
  EXPECT_TRUE(recorded == run_for_replay(text, false));
}

TEST(ReplayWatch, CountsCallsAndNotesConditionsAtTheirTime) {
  const RunResult result = run_for_replay(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: web.page}
  web: {kind: service, on: {page: [{work: 1ms}]}}
run: {duration: 4s}
timeline:
  - {at: 1005ms, kill: web, for: 1s}
  - {at: 3005ms, isolate: web, for: 1ms}
)",
                                          true);
  const napkin::Replay& replay = result.replay;
  ASSERT_EQ(replay.traffic.size(), 1U);
  EXPECT_NEAR(static_cast<double>(replay.traffic[0].sent.back()), 400, 1);
  EXPECT_GE(replay.traffic[0].failed.back(), 100);  // those of one second
  EXPECT_EQ(replay.traffic[0].failed.back(), result.operations[0].tally.failed_total());
  using enum napkin::Replay::Condition;
  std::vector<std::pair<Time, napkin::Replay::Condition>> changes;
  for (const auto& [frame, condition] : replay.parts[1].instances[0].conditions) {
    changes.emplace_back(replay.times[frame], condition);
  }
  EXPECT_EQ(changes,
            decltype(changes)(
                {{0s, kUp}, {1005ms, kDown}, {2005ms, kUp}, {3005ms, kCutOff}, {3006ms, kUp}}));
}

TEST(ReplayWatch, CountsARequestOnceThatSeveralServersRefuse) {
  const RunResult result = run_for_replay(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: rows.read}
  rows: {kind: sql, replicas: 2, fail_over_after: 3s}
run: {duration: 3s}
timeline: [{at: 1005ms, kill: "rows.shard[0].primary"}]
)",
                                          true);
  const auto& all = result.replay.traffic;
  const auto calls = std::ranges::find(all, "users", &napkin::Replay::Traffic::caller);
  ASSERT_NE(calls, all.end());
  EXPECT_NEAR(static_cast<double>(calls->sent.back()), 300, 1);
  EXPECT_NEAR(static_cast<double>(calls->failed.back()), 200, 1);
}

TEST(ReplayWatch, CountsARefusedRequestOnceBehindAPool) {
  const RunResult result = run_for_replay(R"(
components:
  users:
    {kind: clients, arrivals: {constant: 100/s}, calls: rows.read, connections: {min: 2, max: 2}}
  rows: {kind: sql, replicas: 2, fail_over_after: 3s, max_connections: 10}
run: {duration: 3s}
timeline: [{at: 1005ms, kill: "rows.shard[0].primary"}]
)",
                                          true);
  const auto& all = result.replay.traffic;
  const auto calls = std::ranges::find(all, "users", &napkin::Replay::Traffic::caller);
  ASSERT_NE(calls, all.end());
  EXPECT_NEAR(static_cast<double>(calls->sent.back()), 300, 30);  // with those for connections
}

TEST(ReplayWatch, HasABoundedNumberOfFrames) {
  const RunResult result = run_for_replay(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.page}
  web: {kind: service, on: {page: [{work: 1ms}]}}
run: {duration: 4s}
timeline: [{at: 1ms, kill: web, for: 1ms, every: 3ms}]
)",
                                          true);
  EXPECT_EQ(result.replay.times.size(), 201U + 300U);  // regular ones, and after events
}

}  // namespace
}  // namespace napkin::components
