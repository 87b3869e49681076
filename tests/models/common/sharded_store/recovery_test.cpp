// A database after faults, without random numbers: the work of its servers, the latency of writes,
// and the time of its disks.
#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

/// 100 writes a second. Work takes 1 ms, a message 0.25 ms, a flush about 10 us.
Outcome write_rows(const std::string& keys, const std::string& timeline) {
  return run(fmt::format(R"(
components:
  users:
    kind: clients
    arrivals: {{constant: 100/s}}
    calls: db.write
    users: 40
    timeout: 500ms
    retry: {{retries: 10, backoff: fixed, base: 10ms, jitter: none}}
  db: {{kind: sql, rows: 100, replicas: 3, write: 1ms, apply: 1ms, fail_over_after: 500ms, {}}}
run: {{duration: 10.005s}}
expect: [violations(db) == 0]
timeline: [{}]
)",
                         keys,
                         timeline));
}

TEST(StoreRecovery, ASynchronousPrimaryAcknowledgesNoWriteWithoutADeadReplica) {
  const Outcome outcome =
      write_rows("replication: sync", R"({at: 3.003s, kill: "db.shard[0].node[1]"})");
  EXPECT_EQ(outcome.completed("write"), 300);
  EXPECT_NEAR(outcome.max_ms("write"), 3, 0.01);
  EXPECT_EQ(outcome.busy_ms(outcome.instance("db.shard[0].node[1]"), "cores"), 300);
}

/// Without power, the replica does not refuse requests. It does not answer at all.
TEST(StoreRecovery, ASynchronousWriteIsInDoubtWhileAReplicaIsSilent) {
  const Outcome outcome =
      write_rows("replication: sync",
                 R"({at: 3.003s, kill: "db.shard[0].node[1]", power_fails: true, for: 2s})");
  EXPECT_EQ(outcome.completed("write"), 1000);
  EXPECT_GT(outcome.max_ms("write"), 2000);
  EXPECT_EQ(outcome.value("violations(db)"), 0);
}

/// The replica missed the writes of 1.5 s. It gets them as records, not as a copy of all data.
TEST(StoreRecovery, ASynchronousWriteWaitsForAReplicaThatCatchesUp) {
  const Outcome outcome =
      write_rows("replication: sync", R"({at: 5.003s, kill: "db.shard[0].primary", for: 2s})");
  EXPECT_NEAR(outcome.max_ms("write"), 173, 5) << "1 ms for each record";
  EXPECT_EQ(outcome.busy_ms("db", "cores"), 3 * static_cast<double>(outcome.completed("write")));
}

/// The first request goes to a replica, which names the leader.
TEST(StoreRecovery, ClientsFindALeaderOfRaftWithOneRequest) {
  const Outcome outcome = run(R"(
components:
  users:
    kind: clients
    arrivals: {constant: 100/s}
    requests: [{call: db.write, share: 50%}, {call: db.read, share: 50%}]
  db: {kind: sql, replicas: 3, replication: raft, rows: 100, read: 1ms, write: 1ms}
run: {duration: 20.005s}
timeline: [{at: 0s, set: users.rate_factor, to: 0}, {at: 10s, set: users.rate_factor, to: 1}]
)");
  EXPECT_LE(outcome.failed("write") + outcome.failed("read"), 1);
  EXPECT_NEAR(outcome.min_ms("read"), 2 * kHop + 1, 0.01) << "the leader asks whether it leads";
}

TEST(StoreRecovery, TheFailOverTimeBeginsWithTheEndOfThePrimary) {
  const std::string replica_first = R"({at: 1.003s, kill: "db.shard[0].node[1]", for: 100ms},
                                       {at: 5.003s, kill: "db.shard[0].primary", for: 2s})";
  for (const char* const mode : {"async", "semi_sync", "sync", "raft"}) {
    const Outcome outcome = write_rows(fmt::format("replication: {}", mode), replica_first);
    EXPECT_GT(outcome.value("fail_over_time(db)"), 0.25e9) << mode;
    EXPECT_LT(outcome.value("fail_over_time(db)"), 0.6e9) << mode;
  }
}

/// The replica misses 200 records, of which the primary has 50.
TEST(StoreRecovery, ACopyOfTheDataGoesToTheDiskOfTheReplica) {
  const Outcome outcome = write_rows("replication: semi_sync, disk: flash, log_length: 50",
                                     R"({at: 3.003s, kill: "db.shard[0].node[1]", for: 2s})");
  const InstanceResult& replica = outcome.instance("db.shard[0].node[1]");
  const double flushes = 0.0103 * outcome.busy_ms(replica, "cores");  // 1 ms for each record
  EXPECT_GT(outcome.busy_ms(replica, "disk"), flushes + 0.1) << "500 records of 300 B";
  const InstanceResult& primary = outcome.instance("db.shard[0].node[0]");
  EXPECT_NEAR(outcome.busy_ms(primary, "disk"), 10.3, 0.01) << "it has the data in memory";
}

/// Changes of rows that are not in memory need pages of the disk, on each server.
TEST(StoreRecovery, WithRaftReplicasReadPagesToo) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: db.write, users: 100k, retry: {}}
  db: {kind: sql, replicas: 3, replication: raft, rows: 100k, disk: flash,
       engine: {b_tree: {pool: 1MiB, ids: random}}}
run: {duration: 10s}
)");
  for (const InstanceResult& server : outcome.component("db").instances) {
    EXPECT_NEAR(outcome.busy_ms(server, "disk"), outcome.busy_ms("db", "disk") / 3, 10)
        << server.address;
  }
}

/// The first image has 50 entries, the last one all. Each is written once on each server.
TEST(StoreRecovery, WithRaftADiskGetsAnImageAfterEachFiftyEntries) {
  const auto disk_ms = [](const std::string& keys) {
    return write_rows("replication: raft, disk: flash, " + keys, "").busy_ms("db", "disk");
  };
  const double whole_log = disk_ms("log_length: 100k");
  EXPECT_GT(disk_ms("log_length: 50"), whole_log + 3 * 1000 / 50 * 0.1);
  EXPECT_LT(disk_ms("log_length: 50"), whole_log + 3 * 1000 / 50 * 0.4);
}

}  // namespace
}  // namespace napkin::components
