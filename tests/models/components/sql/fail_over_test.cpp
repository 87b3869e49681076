// Fail-over of a relational database: how it notices that a primary is gone, and what happens to
// the writes.
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;

// 100 writes a second, and a heartbeat each 150 ms.
Outcome write_to(const std::string& keys, const std::string& timeline) {
  return run(R"(
regions: {here: {zones: 2}}
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: db.write, timeout: 200ms}
  db: {kind: sql, write: 2ms, apply: 1ms, fail_over_after: 3s, )" +
             keys + R"(}
run: {duration: 30s}
timeline: )" +
             timeline + "\n");
}

std::int64_t failures(const Outcome& outcome, Duration from, Duration to) {
  return outcome.operation("write").failures.total(from, to);
}

const char* const kSafe = "replicas: 2, replication: semi_sync, acknowledge_timeout: 100s";

// After any fault of the primary at 5 s, the replica takes over after 3 s, and the clients find it
// within another second. After 15 s, the old primary is a replica.
TEST(SqlFailOver, ADeadAPausedAndAnIsolatedPrimaryAreReplaced) {
  for (const char* const fault : {R"(kill: "db.shard[0].primary")",
                                  R"(kill: "db.shard[0].primary", power_fails: true)",
                                  R"(pause: "db.shard[0].primary")",
                                  R"(isolate: "db.shard[0].primary")"}) {
    const Outcome outcome = write_to(kSafe, "[{at: 5.005s, " + std::string(fault) + ", for: 10s}]");
    EXPECT_GT(failures(outcome, 5s, 8s), 250) << fault;
    EXPECT_EQ(failures(outcome, 10s, 30s), 0) << fault;
    EXPECT_EQ(outcome.value("lost(db)"), 0) << fault;
    EXPECT_THAT(outcome.instance("db.shard[0].node[1]").notes,
                testing::Contains(HasSubstr("promoted to primary (1 failovers")))
        << fault;
  }
}

TEST(SqlFailOver, AShortSilenceIsNoReason) {
  for (const char* const fault : {"kill", "pause", "isolate"}) {
    const Outcome outcome = write_to(
        kSafe, "[{at: 5.005s, " + std::string(fault) + R"(: "db.shard[0].primary", for: 2.5s}])");
    EXPECT_THAT(outcome.instance("db.shard[0].node[1]").notes, IsEmpty()) << fault;
    EXPECT_EQ(failures(outcome, 9s, 30s), 0) << fault;
  }
}

// Clients still reach the old primary, but neither the replica nor the control group does.
const char* const kSplit =
    R"([{at: 5.005s, partition: ["db.shard[0].node[0]", "db.shard[0].node[1]"], for: 10s},
        {at: 5.005s, partition: ["db.shard[0].node[0]", db.control], for: 10s}])";

TEST(SqlFailOver, AnUnawarePrimaryStopsBeforeAnotherOneBegins) {
  // An asynchronous primary acknowledges writes on its own for 3 s, and none afterwards.
  const Outcome outcome = write_to("replicas: 2", kSplit);
  EXPECT_NEAR(outcome.value("lost(db)"), 300, 16);
  EXPECT_EQ(failures(outcome, 10s, 30s), 0);
}

TEST(SqlFailOver, APausedPrimaryDoesNotAcknowledgeWhatWaitedForIt) {
  const Outcome outcome =
      write_to("replicas: 2", R"([{at: 5.005s, pause: "db.shard[0].primary", for: 10s}])");
  EXPECT_LE(outcome.value("lost(db)"), 1);
}

TEST(SqlFailOver, AnOldPrimaryRemovesRecordsThatNoOtherNodeHas) {
  // Node 0 writes 190 records that do not reach node 1, and dies. It returns to node 1 as a
  // replica, and takes over when node 1 dies: the log is that of node 1.
  const Outcome outcome = write_to("replicas: 2",
                                   R"([{at: 5.005s, isolate: "db.shard[0].node[1]", for: 1.895s},
                                       {at: 6.905s, kill: "db.shard[0].node[0]", for: 5s},
                                       {at: 20.005s, kill: "db.shard[0].node[1]"}])");
  EXPECT_NEAR(outcome.value("lost(db)"), 189, 2);
  EXPECT_THAT(outcome.instance("db.shard[0].node[0]").notes,
              testing::Contains(HasSubstr("2 failovers")));
}

TEST(SqlFailOver, AReplicaIsInAnotherZoneThanItsPrimary) {
  const Outcome outcome = write_to(std::string(kSafe) + ", control: provider",
                                   R"([{at: 5.005s, kill: "here.zone[0]", for: 10s}])");
  EXPECT_EQ(failures(outcome, 10s, 30s), 0);
  EXPECT_EQ(outcome.value("lost(db)"), 0);
}

TEST(SqlFailOver, ReadsFromReplicasContinueWithoutTheOldPrimary) {
  for (const char* const fault : {"kill", "isolate"}) {
    const Outcome outcome =
        run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: db.read, timeout: 100ms}
  db: {kind: sql, read: 1ms, fail_over_after: 1s, replicas: 2, read_from: replicas}
run: {duration: 20s}
timeline: [{at: 5.005s, )" +
            std::string(fault) +
            R"(: "db.shard[0].node[0]"}, {at: 10.005s, kill: "db.shard[0].node[1]", for: 1s}]
)");
    // Reads go to the replica, then to the primary that it has become. Once a second, one of them
    // finds out whether the old node is back.
    EXPECT_EQ(outcome.operation("read").failures.total(1s, 10s), 0) << fault;
    EXPECT_LE(outcome.operation("read").failures.total(13s, 20s), 8) << fault;
  }
}

TEST(SqlFailOver, AfterAPowerFailureRareCallersBeginWithTheOldPrimary) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {every: 3s}, calls: db.write, timeout: 200ms}
  db: {kind: sql, replicas: 2, write: 1ms}
run: {duration: 30s}
timeline: [{at: 5s, kill: db, power_fails: true, for: 2s}]
)");
  EXPECT_EQ(outcome.failed("write"), 1);  // at 6 s
}

TEST(SqlFailOver, APowerFailureLosesNoAcknowledgedWrite) {
  for (const char* const disk : {"", ", disk: flash", ", disk: hard_disk"}) {
    for (const char* const replicas : {"replicas: 1", "replicas: 2"}) {
      const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 2k/s}, calls: db.write, timeout: 200ms}
  db: {kind: sql, cores: 100, write: 1ms, apply: 100us, )" +
                                  std::string(replicas) + disk + R"(}
run: {duration: 10s}
timeline: [{at: 3s, kill: db, power_fails: true, for: 1s}]
)");
      EXPECT_EQ(outcome.value("lost(db)"), 0) << replicas << disk;
      EXPECT_EQ(failures(outcome, 5s, 10s), 0) << replicas << disk;
    }
  }
}

TEST(SqlDisk, OneFlushServesAllWritesThatWaitForIt) {
  const auto write = [](const std::string& rate) {
    return run(R"(
components:
  users: {kind: clients, arrivals: {constant: )" +
               rate + R"(}, calls: db.write}
  db: {kind: sql, cores: 100, write: 1ms, disk: hard_disk}
run: {duration: 10s}
)");
  };
  const Outcome alone = write("10/s");
  EXPECT_NEAR(alone.mean_ms("write"), 0.5 + 1 + 10, 0.1);
  // 100 accesses a second, 2,000 writes: each waits for the end of one flush and for the next.
  const Outcome many = write("2k/s");
  EXPECT_EQ(many.failed("write"), 0);
  EXPECT_NEAR(many.mean_ms("write"), 0.5 + 1 + 15, 0.6);
}

}  // namespace
}  // namespace napkin::components
