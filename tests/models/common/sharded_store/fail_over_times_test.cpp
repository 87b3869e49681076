// The wait for replicas, and each step of a fail-over. The expected failures are 20/s times the
// length of the outage.
#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

std::string store_scenario(std::string_view keys, std::string_view timeline) {
  return fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 20/s}}, calls: db.write, timeout: 1s}}
  db: {{kind: sql, write: 1ms, apply: 1ms, {}}}
run: {{duration: 30s}}
timeline: [{}]
)",
                     keys,
                     timeline);
}

Outcome run_store(std::string_view keys, std::string_view timeline = "") {
  return run(store_scenario(keys, timeline));
}

double outage_of(const Outcome& outcome) {
  return static_cast<double>(outcome.failed("write")) / 20;
}

std::vector<ComponentDecision> decisions_of(const Outcome& outcome, DecisionType type) {
  std::vector<ComponentDecision> found = outcome.result.decisions;
  std::erase_if(found, [type](const ComponentDecision& one) { return one.type != type; });
  return found;
}

const char* const kKillPrimary = R"({at: 5.01s, kill: "db.shard[0].primary"})";

TEST(WaitForReplicas, DoesNotDependOnHowTheReplicaFailed) {
  // The writes of the last second of a wait end within the timeout of their caller.
  const std::pair<const char*, double> outages[] = {{"semi_sync, acknowledge_timeout: 4s", 3},
                                                    {"semi_sync, acknowledge_timeout: never", 9},
                                                    {"sync, acknowledge_timeout: never", 9},
                                                    {"sync, acknowledge_timeout: 100ms", 10}};
  for (const auto& [mode, outage] : outages) {
    for (const char* const fault : {"kill", "power_fails: true, kill", "pause", "isolate"}) {
      const Outcome outcome =
          run_store(fmt::format("replicas: 2, fail_over_after: never, replication: {}", mode),
                    fmt::format(R"({{at: 5.01s, {}: "db.shard[0].node[1]", for: 10s}})", fault));
      EXPECT_GE(outage_of(outcome), outage - 0.15) << mode << ", " << fault;
      // A primary connects a replica again within 1.2 s.
      EXPECT_LE(outage_of(outcome), outage + (outage < 4 ? 0.1 : 1.3)) << mode << ", " << fault;
    }
  }
}

TEST(WaitForReplicas, AWaitingWriteKeepsItsPlace) {
  const Outcome outcome = run_store(
      "replicas: 2, replication: semi_sync, acknowledge_timeout: never, "
      "fail_over_after: never, requests: 50",
      R"({at: 5.01s, isolate: "db.shard[0].node[1]", for: 10s})");
  EXPECT_EQ(outcome.failed("write", "time_out"), 50);
  EXPECT_GE(outcome.failed("write", "overloaded"), 150);
  EXPECT_EQ(outcome.operation("write").failures.total(17s, 30s), 0);
}

TEST(WaitForReplicas, ARestartedPrimaryStillWaits) {
  const Outcome outcome = run_store("replicas: 2, replication: semi_sync, acknowledge_timeout: 1h",
                                    R"({at: 5.01s, kill: "db.shard[0].node[1]"},
                                       {at: 8s, crash: "db.shard[0].node[0]"})");
  EXPECT_EQ(outcome.completed("write"), 100);
}

TEST(WaitForReplicas, NeverHoldsForTheLastServerToo) {
  const char* const keys = "replicas: 2, replication: semi_sync, acknowledge_timeout: ";
  EXPECT_EQ(run_store(fmt::format("{}never", keys), kKillPrimary).completed("write"), 100);
  EXPECT_NEAR(outage_of(run_store(fmt::format("{}1h", keys), kKillPrimary)), 5, 0.4);
}

TEST(FailOverTimes, NeverWaitsForThePrimary) {
  const Outcome outcome = run_store("replicas: 2, fail_over_after: never",
                                    R"({at: 5.01s, kill: "db.shard[0].primary", for: 12s})");
  EXPECT_NEAR(outage_of(outcome), 12, 0.15);
  EXPECT_THAT(decisions_of(outcome, DecisionType::kPromoted), testing::IsEmpty());
}

TEST(FailOverTimes, DetectionPromotionAndDiscoveryAddUp) {
  const Outcome outcome = run_store(
      "replicas: 2, fail_over_after: 2s, promotion_takes: 3s, discovery_takes: 4s", kKillPrimary);
  EXPECT_NEAR(outage_of(outcome), 9.1, 0.15);
  EXPECT_NEAR(outcome.value("fail_over_time(db)"), 5.1e9, 0.1e9);
}

TEST(FailOverTimes, APrimaryWithoutItsControlGroupIsDemotedBeforeTheDetection) {
  const Outcome outcome =
      run_store("replicas: 2, fail_over_after: 20s, heartbeat_every: 200ms, demote_after: 3s",
                "{at: 5s, kill: db.control, for: 10s}");
  EXPECT_NEAR(outage_of(outcome), 7.1, 0.35);  // from 8.1 s until the group has a leader
  const auto demotions = decisions_of(outcome, DecisionType::kSteppedDown);
  ASSERT_EQ(demotions.size(), 1);
  EXPECT_NEAR(to_seconds(demotions[0].time), 8.1, 0.13);
}

TEST(FailOverTimes, ARestartInPlaceIsNoFailOver) {
  const Outcome outcome = run_store("replicas: 2, fail_over_after: 2s, restart_takes: 6s",
                                    R"({at: 5.01s, crash: "db.shard[0].primary"})");
  EXPECT_NEAR(outage_of(outcome), 6, 0.15);
  EXPECT_THAT(decisions_of(outcome, DecisionType::kPromoted), testing::IsEmpty());
  EXPECT_EQ(decisions_of(outcome, DecisionType::kRestarted).size(), 1);
}

TEST(FailOverTimes, ACrashDoesNotRestartADeadHost) {
  EXPECT_EQ(
      run_store("replicas: 1", "{at: 5.01s, kill: db}, {at: 6s, crash: db}").completed("write"),
      100);
}

TEST(FailOverTimes, AnOldPrimaryLosesWritesUntilItStepsDown) {
  const Outcome outcome =
      run_store("replicas: 2, fail_over_after: 2s, fencing: false, step_down_after: 4s",
                R"({at: 5.01s, partition: ["db.shard[0].node[0]", "db.shard[0].node[1]"], for: 10s},
         {at: 5.01s, partition: ["db.shard[0].node[0]", db.control], for: 10s})");
  EXPECT_NEAR(outcome.value("lost(db)"), 20 * (10 + 4), 5);
}

TEST(FailOverTimes, AnEmptyPrimaryThatStaysLosesAllEarlierWrites) {
  for (const char* const keys :
       {"empty_primary: stays", "empty_primary: stays, rows: 10", "fail_over_after: never"}) {
    const Outcome outcome =
        run_store(fmt::format("replicas: 2, {}", keys),
                  R"({at: 5.01s, kill: "db.shard[0].primary", disk_lost: true, for: 1s})");
    EXPECT_EQ(outcome.value("lost(db)"), std::string_view(keys).ends_with("rows: 10") ? 110 : 100)
        << keys;
    EXPECT_LT(outage_of(outcome), 1.4) << keys;
    EXPECT_LT(outcome.value("lag(db)"), 1e8) << keys;
  }
}

TEST(FailOverTimes, AllShardsRefuseWhileOneHasNoPrimary) {
  const Outcome outcome = run_store("shards: 4, fail_over_after: 2s, needs_all_shards: true",
                                    R"({at: 5s, kill: "db.shard[1]", for: 10s})");
  const auto& failures = outcome.operation("write").failures;
  EXPECT_LT(failures.total(5s, 7s), 20);
  EXPECT_EQ(failures.total(8s, 15s), 7 * 20);
  EXPECT_EQ(failures.total(16s, 30s), 0);
}

TEST(FailOverTimes, ARaftGroupBeginsWithALeaderAndRecordsTheNextOne) {
  EXPECT_EQ(run_store("replicas: 5, replication: raft, disk: flash").failed("write"), 0);
  const Outcome outcome = run_store("replicas: 3, replication: raft", kKillPrimary);
  const auto elections = decisions_of(outcome, DecisionType::kElected);
  ASSERT_EQ(elections.size(), 1);
  EXPECT_GT(elections[0].time, 5s + 2500ms);
}

TEST(ShippingTheLog, CostsThePrimaryTimeForEachReplica) {
  for (const char* const mode : {"async", "raft"}) {
    const auto busy = [mode](const char* ship) {
      const Outcome outcome = run_store(fmt::format("replicas: 4, replication: {}{}", mode, ship));
      return to_seconds(outcome.instance("db.shard[0].node[0]").resources[0].busy_time);
    };
    EXPECT_NEAR(busy(", ship: 2ms") - busy(""), 600 * 3 * 0.002, 0.02) << mode;
  }
}

TEST(ReshardingPhases, AreRecordedInTheirOrder) {
  const Outcome outcome =
      run_store("rows: 100", "{at: 1s, do: db.reshard, with: {shards: 2, step: 1s, keep: 1s}}");
  std::vector<std::int64_t> phases;
  for (const ComponentDecision& phase : decisions_of(outcome, DecisionType::kPhaseBegun)) {
    phases.push_back(phase.value);
  }
  EXPECT_THAT(phases, testing::ElementsAre(1, 2, 3, 4, 0));  // copy, read, stop, keep, settled
}

TEST(FailOverKeys, AreRefusedWhereTheyCannotAct) {
  const std::pair<const char*, const char*> mistakes[] = {
      {"promotion_takes: 1s", "without replicas"},
      {"ship: 1ms", "no replica"},
      {"replicas: 3, replication: raft, discovery_takes: 1s", "with raft"},
      {"replicas: 3, replication: raft, fail_over_after: never", "always elects"},
      {"replicas: 2, fail_over_after: never, demote_after: 1s", "no silence"},
      {"replicas: 2, step_down_after: 1s", "with fencing"},
      {"replicas: 2, fencing: false, demote_after: 1s", "without fencing"},
      {"replicas: 2, demote_after: 6s", "at most fail_over_after"},
      {"replicas: 2, heartbeat_every: 3s", "at most half"}};
  for (const auto& [keys, message] : mistakes) {
    Diagnostics diagnostics;
    static_cast<void>(plan_of(store_scenario(keys, ""), diagnostics));
    EXPECT_THAT(render(diagnostics), testing::HasSubstr(message)) << keys;
  }
}

}  // namespace
}  // namespace napkin::components
