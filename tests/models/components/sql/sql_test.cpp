#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

Outcome write_with(const std::string& keys,
                   const std::string& timeline = "[]",
                   const std::string& rate = "100/s",
                   const std::string& duration = "20s") {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: )" +
             rate + R"(}, calls: db.write}
  db: {kind: sql, write: 2ms, read: 1ms, apply: 1ms, fail_over_after: 3s, )" +
             keys + R"(}
run: {duration: )" +
             duration + "}\ntimeline: " + timeline + "\n");
}

TEST(Sql, AWriteAloneTakesItsWork) {
  EXPECT_NEAR(write_with("replicas: 1").mean_ms("write"), kHop + 2, 0.01);
}

TEST(Sql, AnAsynchronousWriteWaitsForNobody) {
  EXPECT_NEAR(write_with("replicas: 3, replication: async").mean_ms("write"), kHop + 2, 0.01);
}

TEST(Sql, ASemiSynchronousWriteWaitsForAReplicaToReceiveIt) {
  const Outcome outcome = write_with("replicas: 2, replication: semi_sync");
  EXPECT_NEAR(outcome.mean_ms("write"), kHop + 2 + kHop, 0.01);
  EXPECT_EQ(outcome.failed("write"), 0);
}

TEST(Sql, ASynchronousWriteWaitsForAllReplicasToApplyIt) {
  for (const double apply_ms : {1.0, 0.09, 0.01}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 100/s}}, calls: db.write}}
  db: {{kind: sql, replicas: 3, replication: sync, write: 2ms, apply: {}ms}}
run: {{duration: 5s}}
)",
                                            apply_ms));
    EXPECT_NEAR(outcome.mean_ms("write"), kHop + 2 + kHop + apply_ms, 0.002) << apply_ms;
    EXPECT_EQ(outcome.failed("write"), 0);
  }
}

TEST(Sql, AReplicaThatFallsBehindIsReported) {
  // Its apply thread does 200 writes a second and gets 300: after 30 s it lacks 3,000 of them, the
  // oldest of which was written at 20 s.
  const auto run_for = [](const std::string& replication) {
    return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 300/s}, calls: db.write}
  db: {kind: sql, replicas: 2, write: 1ms, apply: 5ms, replication: )" +
               replication + "}\nrun: {duration: 30s}\n");
  };
  const Outcome outcome = run_for("async");
  EXPECT_NEAR(outcome.value("lag(db)"), 10e9, 0.1e9);
  ASSERT_EQ(outcome.result.overloads.size(), 1U);
  EXPECT_EQ(outcome.result.overloads[0].address, "db.shard[0].node[1]");
  EXPECT_NEAR(outcome.result.overloads[0].arrivals_per_second, 300, 3);
  EXPECT_EQ(run_for("sync").result.overloads.size(), 1U);
}

TEST(Sql, AReplicaThatKeepsUpHasAShortLag) {
  const Outcome outcome = write_with("replicas: 3");
  EXPECT_LT(outcome.value("lag(db)"), 3e6);
  EXPECT_TRUE(outcome.result.overloads.empty());
}

TEST(Sql, AReplicaReadsThePagesThatItChangesFromItsDisk) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: db.write, users: 1M}
  db: {kind: sql, rows: 100M, shards: 1, replicas: 3, disk: hard_disk,
       engine: {b_tree: {ids: random, pool: 1MiB}}}
run: {duration: 10s}
)");
  EXPECT_GT(outcome.value("lag(db)"), 5e6);  // in ns
}

TEST(Sql, AReplicaAppliesEveryRecordEvenIfItsQueueIsFull) {
  // Its core is busy with reads for half of the time, and no work can wait for it.
  const Outcome outcome = run(R"(
components:
  readers: {kind: clients, arrivals: {poisson: 500/s}, calls: db.read}
  writers: {kind: clients, arrivals: {poisson: 100/s}, calls: db.write}
  db: {kind: sql, replicas: 2, cores: 1, queue: 0, read_from: replicas, read: 1ms, apply: 1ms}
run: {duration: 20s}
)");
  const InstanceResult& replica = outcome.instance("db.shard[0].node[1]");
  const auto done = static_cast<double>(outcome.completed("read") + outcome.completed("write"));
  EXPECT_GT(outcome.failed("read", "overloaded"), 1000);
  EXPECT_NEAR(to_seconds(replica.resources[0].busy_time), done / 1000, 0.005);
  EXPECT_LT(outcome.value("lag(db)"), 50e6);
}

TEST(Sql, ReadsGoToThePrimaryOrAreSpreadOverTheReplicas) {
  const auto read = [](const std::string& from) {
    return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: db.read}
  db: {kind: sql, replicas: 3, read: 1ms, read_from: )" +
               from + R"(}
run: {duration: 10.05s}
)");
  };
  EXPECT_EQ(read("primary").arrived_at("db.shard[0].node[0]", "read"), 1004);
  const Outcome spread = read("replicas");
  EXPECT_EQ(spread.arrived_at("db.shard[0].node[0]", "read"), 0);
  EXPECT_NEAR(static_cast<double>(spread.arrived_at("db.shard[0].node[1]", "read")), 502, 53);
}

TEST(Sql, RowsAreSpreadOverTheShards) {
  const Outcome outcome = write_with("shards: 4");
  for (int shard = 0; shard < 4; ++shard) {
    const std::string address = "db.shard[" + std::to_string(shard) + "].node[0]";
    EXPECT_NEAR(static_cast<double>(outcome.arrived_at(address, "write")), 500, 65) << address;
  }
  EXPECT_EQ(outcome.component("db").layout, "4 x 1");
}

TEST(Sql, AReplicaIsPromotedWhenThePrimaryIsDead) {
  const Outcome outcome = write_with("replicas: 2, replication: semi_sync",
                                     "[{at: 5.005s, kill: \"db.shard[0].primary\", for: 8s}]");
  // Refused from 5.01 s until 8.10 s: 3 s after the first missing heartbeat.
  EXPECT_NEAR(static_cast<double>(outcome.failed("write")), 310, 2);
  EXPECT_EQ(outcome.value("lost(db)"), 0);
  EXPECT_THAT(outcome.instance("db.shard[0].node[1]").notes,
              testing::Contains(HasSubstr("promoted to primary")));
  EXPECT_EQ(outcome.operation("write").failures.total(9s, 20s), 0);
}

TEST(Sql, WithoutReplicasItWaitsForTheRestart) {
  const Outcome outcome = write_with("replicas: 1", "[{at: 5.005s, kill: db, for: 8s}]");
  EXPECT_NEAR(static_cast<double>(outcome.failed("write")), 800, 2);
  EXPECT_EQ(outcome.value("lost(db)"), 0);
}

TEST(Sql, WithoutReplicasALostDiskLosesAllWrites) {
  const Outcome outcome =
      write_with("replicas: 1", "[{at: 5.005s, kill: db, disk_lost: true, for: 8s}]");
  EXPECT_EQ(outcome.value("lost(db)"), 500);  // at 10 ms, 20 ms ... 5.00 s
}

TEST(Sql, AReplicaTakesOverAtOnceFromAPrimaryThatComesBackWithoutItsDisk) {
  const Outcome outcome =
      write_with("replicas: 2, replication: semi_sync",
                 "[{at: 5.005s, kill: \"db.shard[0].primary\", disk_lost: true, for: 1s}]");
  EXPECT_NEAR(static_cast<double>(outcome.failed("write")), 100, 2);
  EXPECT_EQ(outcome.value("lost(db)"), 0);
}

// The replica is cut off for two seconds before the primary dies: the writes acknowledged in that
// time are only on the primary.
const char* const kCutOffThenKill =
    "[{at: 5.005s, isolate: \"db.shard[0].node[1]\"}, {at: 6.9s, heal: true}, "
    "{at: 6.905s, kill: \"db.shard[0].primary\"}]";

TEST(Sql, AsynchronousReplicationLosesAcknowledgedWrites) {
  const Outcome outcome = write_with("replicas: 2, replication: async", kCutOffThenKill);
  // 5.01 s to 6.90 s: 190 writes, of which the last one or two may have got through.
  EXPECT_NEAR(outcome.value("lost(db)"), 189, 2);
}

TEST(Sql, WithoutACutAsynchronousReplicationLosesHardlyAnything) {
  const Outcome outcome = write_with("replicas: 3, replication: async",
                                     "[{at: 6.905s, kill: \"db.shard[0].primary\"}]");
  EXPECT_LE(outcome.value("lost(db)"), 1);
}

TEST(Sql, SemiSynchronousReplicationLosesWhatItAcknowledgedAlone) {
  // The primary waits a second, and continues alone. Writes acknowledged from then on are lost.
  const Outcome outcome = write_with("replicas: 2, replication: semi_sync", kCutOffThenKill);
  EXPECT_NEAR(outcome.value("lost(db)"), 189, 2);
  const Outcome patient = write_with(
      "replicas: 2, replication: semi_sync, acknowledge_timeout: 1000s", kCutOffThenKill);
  EXPECT_EQ(patient.value("lost(db)"), 0);
}

TEST(Sql, SynchronousReplicationLosesNothingAndFailsMeanwhile) {
  const Outcome outcome = write_with("replicas: 2, replication: sync", kCutOffThenKill);
  EXPECT_EQ(outcome.value("lost(db)"), 0);
  EXPECT_GT(outcome.failed("write", "time_out"), 80);
}

TEST(Sql, TheReplicaThatHasReceivedTheMostIsPromoted) {
  // The first of the two replicas is behind when the primary dies.
  const Outcome outcome =
      write_with("replicas: 3, replication: async",
                 "[{at: 5.005s, isolate: \"db.shard[0].node[1]\"}, {at: 6.9s, heal: true}, "
                 "{at: 6.905s, kill: \"db.shard[0].primary\"}]");
  EXPECT_EQ(outcome.instance("db.shard[0].node[1]").notes.size(), 0U);
  EXPECT_EQ(outcome.instance("db.shard[0].node[2]").notes.size(), 1U);
  EXPECT_LE(outcome.value("lost(db)"), 1);
}

TEST(Sql, AReplicaCatchesUpAfterItsRestart) {
  // Down from 5 s to 10 s, it misses 500 writes; when the primary dies at 15 s it has them all.
  const Outcome outcome = write_with("replicas: 2, replication: async",
                                     "[{at: 5s, kill: \"db.shard[0].node[1]\", for: 5s}, "
                                     "{at: 15.007s, kill: \"db.shard[0].primary\"}]");
  EXPECT_LE(outcome.value("lost(db)"), 1);
  EXPECT_GT(outcome.failed("write"), 290);
}

TEST(Sql, AnOldPrimaryComesBackAsAReplicaWithItsLog) {
  // Node 0 dies, node 1 takes over, node 0 comes back, node 1 dies: nothing is lost, and node 0
  // need not apply its own writes again.
  const Outcome outcome = write_with("replicas: 2, replication: semi_sync",
                                     "[{at: 4.005s, kill: \"db.shard[0].node[0]\", for: 5s}, "
                                     "{at: 12.005s, kill: \"db.shard[0].node[1]\"}]");
  EXPECT_EQ(outcome.value("lost(db)"), 0);
  EXPECT_THAT(outcome.instance("db.shard[0].node[0]").notes,
              testing::Contains(HasSubstr("2 failovers")));
  EXPECT_EQ(outcome.operation("write").failures.total(16s, 20s), 0);
}

TEST(Sql, TurnsAwayWhatItsQueueHasNoRoomFor) {
  // 2 ms of work on one core: 500 a second.
  const Outcome outcome = write_with("cores: 1, queue: 10", "[]", "1k/s", "10s");
  EXPECT_NEAR(static_cast<double>(outcome.completed("write")), 5000, 50);
  EXPECT_GT(outcome.failed("write", "overloaded"), 4900);
}

TEST(Sql, ALogThatTravelsUnevenlyIsNotTakenForALostReplica) {
  const Outcome outcome = run(R"(
regions: {here: {same_zone: {latency: {exponential: 1ms}}}}
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: db.write}
  db: {kind: sql, replicas: 2, replication: semi_sync, write: 1ms, fail_over_after: 1s}
run: {duration: 10s}
timeline: [{at: 5s, kill: "db.shard[0].primary"}]
)");
  EXPECT_EQ(outcome.value("lost(db)"), 0);
}

TEST(Sql, WarnsIfThePrimaryIsBusyWhileItsReplicasAreIdle) {
  const auto warnings = [](const std::string& rate, const std::string& read_from) {
    return run("\ncomponents:\n  users: {kind: clients, arrivals: {poisson: " + rate +
               "}, calls: db.read}\n  db: {kind: sql, cores: 1, replicas: 3, read: 1ms, "
               "read_from: " +
               read_from + "}\nrun: {duration: 10s}\n")
        .result.warnings();
  };
  EXPECT_THAT(warnings("900/s", "primary"),
              testing::ElementsAre(HasSubstr("write read_from: replicas")));
  EXPECT_THAT(warnings("500/s", "primary"), testing::IsEmpty());
  EXPECT_THAT(warnings("900/s", "replicas"), testing::IsEmpty());
}

// Each write is the next record of the log; a read returns how many records it sees.
TEST(Sql, APrimaryReadsWhatWasWrittenToIt) {
  for (const std::string keys : {"", "replicas: 3, ", "replicas: 3, replication: semi_sync, "}) {
    const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: api.rw}
  api:
    kind: service
    on:
      rw:
        - {call: db.write, as: w}
        - {call: db.read, as: r}
        - branch: [{when: r.value < w.value, steps: [{fail: unavailable}]}, {steps: []}]
  db: {)" + keys + R"(kind: sql}
run: {duration: 5s}
)");
    EXPECT_GT(outcome.completed("rw"), 40) << keys;
    EXPECT_EQ(outcome.failed("rw"), 0) << keys;
  }
}

}  // namespace
}  // namespace napkin::components
