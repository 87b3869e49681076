// Rows move to another number of shards while clients read and write them.
#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

/// Two shards become three after 1 s. Every 300 ms, further reads go to the new shards.
Outcome reshard(const std::string& keys,
                const std::string& timeline = "",
                const std::string& with = "shards: 3, step: 300ms, keep: 1s") {
  return run(fmt::format(R"(
components:
  users:
    kind: clients
    arrivals: {{poisson: 400/s}}
    key: {{uniform: {{low: 0, high: 40}}}}
    requests: [{{call: db.read, share: 60%}}, {{call: db.write, share: 40%}}]
    retry: {{retries: 5, base: 100ms}}
    timeout: 1s
  db: {{kind: sql, rows: 40, read: 1ms, write: 1ms, apply: 1ms, fail_over_after: 300ms, {}}}
run: {{duration: 9s}}
expect: [violations(db) == 0]
timeline:
  - {{at: 1s, do: db.reshard, with: {{{}}}}}
  {}
)",
                         keys,
                         with,
                         timeline));
}

void expect_no_harm(const Outcome& outcome) {
  EXPECT_EQ(outcome.value("violations(db)"), 0);
  EXPECT_FALSE(outcome.has_value("duplicated(db)"));
}

TEST(Resharding, MovesTheRowsOfEachPlacementUnderLoad) {
  for (const char* const method : {"modulo",
                                   "ring",
                                   "slot_ring",
                                   "jump",
                                   "rendezvous",
                                   "maglev",
                                   "ketama",
                                   "directory",
                                   "range"}) {
    const Outcome outcome = reshard(fmt::format("shards: 2, shard_by: {}", method));
    expect_no_harm(outcome);
    const double moved = outcome.value("moved_share(db)");
    EXPECT_GT(moved, 0.2) << method;
    EXPECT_GE(outcome.value("copied(db)"), 39 * moved) << method;
    EXPECT_GT(outcome.arrived_at("db.shard[2].node[0]", "write"), 200) << method;
    EXPECT_EQ(outcome.failed("write"), 0) << method;
  }
}

// 800 pairs of shards exchange rows. A fetch of each pair every 50 ms, and at each read, would take
// twice as many events.
TEST(Resharding, BetweenManyShardsAsksEachSourceRarely) {
  const Outcome outcome = run(R"(
components:
  readers: {kind: clients, users: 10k, arrivals: {poisson: 1k/s}, calls: db.read,
            retry: {retries: 3}}
  writers: {kind: clients, users: 10k, arrivals: {poisson: 200/s}, calls: db.write,
            retry: {retries: 3}}
  db: {kind: sql, shards: 40, shard_by: jump, rows: 10k}
run: {duration: 10s}
timeline: [{at: 1s, do: db.reshard, with: {shards: 60, step: 1s, keep: 2s}}]
expect: [violations(db) == 0]
)");
  expect_no_harm(outcome);
  EXPECT_GT(outcome.arrived_at("db.shard[59].node[0]", "write"), 0);
  EXPECT_EQ(outcome.failed("read") + outcome.failed("write"), 0);
  EXPECT_LT(outcome.result.events, 250'000U);
}

TEST(Resharding, GoesBackFromEachStage) {
  for (const char* const time : {"1010ms", "1200ms", "1500ms", "1800ms", "2100ms", "2600ms"}) {
    const Outcome outcome =
        reshard("shards: 2", fmt::format("- {{at: {}, do: db.roll_back}}", time));
    expect_no_harm(outcome);
    EXPECT_EQ(outcome.failed("write"), 0) << time;
    EXPECT_LT(outcome.arrived_at("db.shard[2].node[0]", "write"), 200) << time;
  }
}

// Each crash hits another stage. Every old shard also gets rows from the other one.
TEST(Resharding, SurvivesTheCrashOfAnyHostInEachStage) {
  for (const char* const host : {"db.shard[0].primary", "db.control.leader"}) {
    for (int time = 1005; time < 3000; time += 250) {
      const Outcome outcome =
          reshard("shards: 2, replicas: 3, replication: semi_sync, acknowledge_timeout: 100s",
                  fmt::format("- {{at: {}ms, kill: \"{}\", for: 1s}}", time, host));
      expect_no_harm(outcome);
      EXPECT_GT(outcome.arrived_at("db.shard[2].node[0]", "write"), 200) << host << " " << time;
    }
  }
}

// A group elects its leader within 0.6 s, also the group of the new shard.
TEST(Resharding, MovesRowsBetweenRaftGroups) {
  const char* const keys = "shards: 2, replicas: 3, replication: raft";
  for (const char* const fault : {"",
                                  "- {at: 1.7s, kill: \"db.shard[0].primary\", for: 1s}",
                                  "- {at: 2.6s, kill: \"db.shard[2].primary\", for: 1s}",
                                  "- {at: 2.8s, isolate: \"db.shard[1].primary\", for: 1s}"}) {
    const Outcome outcome = reshard(keys, fault);
    expect_no_harm(outcome);
    EXPECT_GT(outcome.value("moved_share(db)"), 0.6) << fault;
    EXPECT_EQ(outcome.value("lost(db)"), 0) << fault;
  }
}

const char* const kCopies =
    "shards: 2, replicas: 3, replication: semi_sync, acknowledge_timeout: 100s";
const char* const kSplitRows = "shards: 4, by: splitting, keep: 1s";

TEST(Splitting, CopiesNoRows) {
  for (const char* const placement : {"modulo", "range"}) {
    const Outcome outcome =
        reshard(fmt::format("{}, shard_by: {}", kCopies, placement), "", kSplitRows);
    expect_no_harm(outcome);
    EXPECT_FALSE(outcome.has_value("copied(db)")) << placement;
    EXPECT_NEAR(outcome.value("moved_share(db)"), 0.5, 0.01) << placement;
    EXPECT_EQ(outcome.failed("write"), 0) << placement;
    EXPECT_GT(outcome.arrived_at("db.shard[2].node[0]", "write"), 200) << placement;
  }
}

TEST(Splitting, SurvivesACrashInEachStageAndGoesBack) {
  for (const char* const event : {"kill: \"db.shard[0].primary\", for: 1s",
                                  "kill: \"db.shard[0].node[1]\", for: 1s",
                                  "do: db.roll_back"}) {
    for (int time = 1005; time < 2300; time += 150) {
      expect_no_harm(reshard(kCopies, fmt::format("- {{at: {}ms, {}}}", time, event), kSplitRows));
    }
  }
}

/// A replica of a Raft group learns from the next message what is committed.
TEST(Splitting, WaitsForTheReplicasOfRaftGroups) {
  for (const char* const shards : {"shards: 1", "shards: 2"}) {
    const Outcome outcome =
        reshard(fmt::format("{}, replicas: 3, replication: raft", shards), "", kSplitRows);
    expect_no_harm(outcome);
    EXPECT_EQ(outcome.operation("read").failures.total(4s, 9s), 0) << shards;
    EXPECT_EQ(outcome.operation("write").failures.total(4s, 9s), 0) << shards;
  }
}

TEST(Splitting, SaysWhenAShardHasNoHalfToGive) {
  for (const char* const with : {"shards: 3, by: splitting", "shards: 1, by: splitting"}) {
    EXPECT_THAT(reshard(kCopies, "", with).result.warnings(),
                testing::Contains(testing::HasSubstr("by: splitting needs")));
  }
}

/// Users move money between accounts, and the accounts move to another shard. All audits after the
/// last payment find the first sum.
TEST(Resharding, KeepsTheSumOfTheRowsThatTransactionsChange) {
  const std::string kill = "- {at: 2.3s, kill: \"rows.shard[0].primary\", for: 1s}";
  for (const auto& [replication, fault] : {std::pair("semi_sync", std::string()),
                                           std::pair("semi_sync", kill),
                                           std::pair("raft", kill)}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, users: 20, arrivals: {{poisson: 400/s}}, calls: bank.pay, timeout: 2s}}
  auditor: {{kind: clients, users: 1, arrivals: {{constant: 1/s}}, calls: bank.audit, timeout: 2s}}
  bank:
    kind: service
    on:
      pay:
        - call: rows.transaction
          changes: [{{key: user, add: -3}}, {{key: 19 - user, add: 3}}]
          ignore_failure: true
      audit:
        - set: {{sum: 0}}
        - for_each: 20
          as: account
          steps: [{{call: rows.read, key: account, as: row}}, {{set: {{sum: sum + row}}}}]
        - branch: [{{when: sum == 2000, steps: [{{publish: right.add}}]}}]
  right: {{kind: counters}}
  rows:
    kind: sql
    shards: 2
    replicas: 3
    replication: {}
    acknowledge_timeout: 100s
    fail_over_after: 300ms
    read: 10us
    write: 100us
    tables: {{accounts: {{rows: 20, start: 100}}}}
run: {{duration: 12s}}
expect: [violations(rows) == 0]
timeline:
  - {{at: 2s, do: rows.reshard, with: {{shards: 3, step: 300ms, keep: 1s}}}}
  - {{at: 7.5s, set: users.rate_factor, to: 0}}
  {}
)",
                                            replication,
                                            fault));
    EXPECT_EQ(outcome.value("violations(rows)"), 0) << replication << fault;
    EXPECT_GE(outcome.value("added(right)"), 4) << replication << fault;
    EXPECT_GE(outcome.value("copied(rows)"), 10) << replication << fault;
  }
}

TEST(Resharding, CallersForSeveralKeysFindTheNewShards) {
  const Outcome outcome = run(R"(
components:
  users:
    {kind: clients, arrivals: {constant: 100/s}, key: {uniform: {low: 0, high: 37}}, calls: api.get}
  api:
    kind: service
    on: {get: [{call: db.read, keys: [key, key + 1, key + 2], retry: {retries: 5}}]}
  db: {kind: sql, rows: 40, shards: 2, read: 1ms, cores: 4}
run: {duration: 4s}
timeline: [{at: 1s, do: db.reshard, with: {shards: 3, step: 300ms, keep: 1s}}]
)");
  EXPECT_EQ(outcome.failed("get"), 0);
  EXPECT_GT(outcome.arrived_at("db.shard[2].node[0]", "read"), 100);
}

TEST(Resharding, TheTimelineNamesTheNewShards) {
  const Outcome outcome = reshard("shards: 2, replicas: 2, replication: semi_sync",
                                  R"(- {at: 2.5s, kill: "db.shard[2].primary", for: 500ms})");
  expect_no_harm(outcome);
  EXPECT_THAT(mistakes_in(R"(
components:
  users: {kind: clients, arrivals: {poisson: 1/s}, calls: db.read}
  db: {kind: sql, rows: 10, shards: 2}
run: {duration: 10s}
timeline:
  - {at: 1s, do: db.reshard, with: {shards: 3}}
  - {at: 2s, kill: "db.shard[3].node[0]"}
)"),
              testing::HasSubstr("db has 3 shards"));
}

TEST(Resharding, SaysThatItNeedsRows) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 1/s}, calls: db.read}
  db: {kind: sql}
run: {duration: 10s}
timeline: [{at: 1s, do: db.reshard, with: {shards: 3}}]
)");
  EXPECT_THAT(outcome.result.warnings(),
              testing::Contains(testing::HasSubstr("add rows or tables to db")));
}

}  // namespace
}  // namespace napkin::components
