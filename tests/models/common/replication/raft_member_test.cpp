// Stores whose members agree by Raft and elect their primaries themselves.
#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

// 50 writes and 50 reads a second; a replica starts an election after 150 to 300 ms.
Outcome use(const std::string& timeline,
            const std::string& keys = "replicas: 5",
            const std::string& write = "1ms") {
  return run(fmt::format(R"(
components:
  users:
    kind: clients
    arrivals: {{constant: 100/s}}
    requests: [{{call: db.write, share: 50%}}, {{call: db.read, share: 50%}}]
    timeout: 200ms
  db:
    {{kind: sql, replication: raft, fail_over_after: 300ms, read: 1ms, apply: 1ms, write: {}, {}}}
run: {{duration: 20s}}
expect: [violations(db) == 0]
timeline: [{}]
)",
                         write,
                         keys,
                         timeline));
}

std::int64_t failures(const Outcome& outcome, Duration from, Duration to) {
  return outcome.operation("write").failures.total(from, to) +
         outcome.operation("read").failures.total(from, to);
}

TEST(RaftMember, AMinorityCannotWrite) {
  const Outcome outcome = use(R"({at: 5.005s, kill: "db.shard[0].node[0]", for: 5s},
      {at: 5.005s, kill: "db.shard[0].node[1]", for: 5s})");
  EXPECT_EQ(failures(outcome, 7s, 20s), 0);
  const Outcome minority = use(R"({at: 5.005s, kill: "db.shard[0].node[0]", for: 5s},
      {at: 5.005s, kill: "db.shard[0].node[1]", for: 5s},
      {at: 5.005s, kill: "db.shard[0].node[2]", for: 5s})");
  EXPECT_EQ(failures(minority, 6s, 10s), 400);
  EXPECT_EQ(failures(minority, 12s, 20s), 0);
  EXPECT_EQ(minority.value("lost(db)"), 0);
}

TEST(RaftMember, AWriteIsLostOnlyIfNoDiskHasIt) {
  const auto lost = [](const std::string& timeline) {
    return use(timeline, "replicas: 2").value("lost(db)");
  };
  EXPECT_EQ(lost(R"({at: 5.005s, kill: "db.shard[0].primary", disk_lost: true, for: 1s},
      {at: 8s, kill: db, for: 1s})"),
            0);
  EXPECT_GT(lost("{at: 5.005s, kill: db, disk_lost: true}"), 100);
}

TEST(RaftMember, TheTimeWithoutAPrimaryIsMeasured) {
  const Outcome outcome = use(R"({at: 10s, kill: "db.shard[0].primary", for: 5s})");
  EXPECT_GT(outcome.value("fail_over_time(db)"), 100e6);  // in ns
  EXPECT_LT(outcome.value("fail_over_time(db)"), 600e6);
}

TEST(RaftMember, AMemberThatLostItsDiskGetsTheDataAgain) {
  // At 8 s, no member has a disk that it had at the start.
  const Outcome outcome = use(R"({at: 2s, kill: "db.shard[0].node[0]", disk_lost: true, for: 1s},
      {at: 4s, kill: "db.shard[0].node[1]", disk_lost: true, for: 1s},
      {at: 6s, kill: "db.shard[0].node[2]", disk_lost: true, for: 1s})",
                              "replicas: 3");
  EXPECT_EQ(failures(outcome, 9s, 20s), 0);
  EXPECT_EQ(outcome.value("lost(db)"), 0);
  EXPECT_EQ(outcome.value("violations(db)"), 0);
}

/// No write follows the loss, so the other members stay at the last record of the dead one.
TEST(RaftMember, ALostDiskIsNoCopyThatDiffers) {
  for (const char* const victim : {"primary", "node[1]"}) {
    const Outcome outcome = use(fmt::format(R"({{at: 4s, set: users.rate_factor, to: 0}},
        {{at: 5s, kill: "db.shard[0].{}", disk_lost: true}})",
                                            victim),
                                "replicas: 3, rows: 1000");
    EXPECT_TRUE(
        find_named(outcome.result.audit, "copies of db have the same data", &AuditLine::name).ok)
        << victim;
    EXPECT_EQ(outcome.value("lost(db)"), 0) << victim;
  }
}

/// The server loses its disk twice. The messages with which it asked for admission after the first
/// loss arrive late.
TEST(RaftMember, ALateRequestForAdmissionChangesNothing) {
  const Outcome outcome = use(R"({at: 2s, kill: "db.shard[0].node[1]", disk_lost: true, for: 100ms},
      {at: 2s, slow_link: "db.shard[0].node[1]", by: 3s, for: 1s},
      {at: 4s, kill: "db.shard[0].node[1]", disk_lost: true, for: 100ms},
      {at: 8s, kill: "db.shard[0].node[2]"})",
                              "replicas: 3");
  EXPECT_EQ(failures(outcome, 10s, 20s), 0);
}

TEST(RaftMember, AMemberThatIsCutOffLagsBehind) {
  const Outcome outcome = use(R"({at: 15s, isolate: "db.shard[0].node[0]"})", "replicas: 3");
  EXPECT_NEAR(outcome.value("lag(db)"), 5e9, 0.5e9);  // without the time of an election
}

TEST(RaftMember, AWriteWaitsForTheDisksOfMostMembers) {
  const Outcome outcome = use("", "replicas: 3, disk: hard_disk");
  // 0.5 ms to the leader and back, 1 ms work, its flush of 10 ms, 0.5 ms to a replica and back, and
  // the flush there. A flush that has begun before delays some writes.
  EXPECT_GE(outcome.mean_ms("write"), 22);
  EXPECT_LT(outcome.mean_ms("write"), 30);
}

TEST(RaftMember, ReplicasAnswerReadsWhileThereIsNoLeader) {
  const Outcome outcome = use(R"({at: 5.005s, kill: "db.shard[0].node[0]", for: 5s},
      {at: 5.005s, kill: "db.shard[0].node[1]", for: 5s})",
                              "replicas: 3, read_from: replicas");
  EXPECT_GT(outcome.operation("write").failures.total(6s, 10s), 180);
  EXPECT_LT(outcome.operation("read").failures.total(6s, 10s), 40);
  EXPECT_FALSE(outcome.has_value("violations(db)"));  // replicas promise no order
}

TEST(RaftMember, RejectsWritesWithoutAFreeCore) {
  const Outcome outcome = use("", "replicas: 3, cores: 1, queue: 0", "21ms");
  EXPECT_GT(outcome.failed("write", "overloaded"), 100);
  EXPECT_GT(outcome.completed("write"), 400);
  EXPECT_EQ(outcome.value("lost(db)"), 0);
}

// The old primary reaches neither the control group nor its replicas. Callers lose contact with one
// primary after the other.
Outcome split(const std::string& keys) {
  return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 100/s}}, calls: db.write, timeout: 200ms}}
  db:
    {{kind: sql, replicas: 2, replication: semi_sync, fail_over_after: 1s, write: 1ms, {}}}
run: {{duration: 20s}}
timeline:
  - {{at: 3.005s, partition: ["db.shard[0].node[0]", "db.shard[0].node[1]"], for: 12s}}
  - {{at: 3.005s, partition: ["db.shard[0].node[0]", db.control], for: 12s}}
  - {{at: 7s, partition: ["db.shard[0].node[0]", users], for: 2s}}
  - {{at: 11s, partition: ["db.shard[0].node[1]", users], for: 2s}}
)",
                         keys));
}

TEST(Fencing, WithoutItTwoPrimariesAcknowledgeWritesAndOneLosesThem) {
  const Outcome fenced = split("acknowledge_timeout: 500ms");
  EXPECT_LE(fenced.value("lost(db)"), 100);  // of one second, until its lease ended
  const Outcome outcome = split("acknowledge_timeout: 500ms, fencing: false");
  EXPECT_GT(outcome.value("lost(db)"), 500);
  EXPECT_THAT(
      outcome.instance("db.shard[0].node[0]").notes,
      testing::ElementsAre(HasSubstr("without a replica for 11."), HasSubstr("split brain")));
}

TEST(Fencing, NeedsAControlGroup) {
  EXPECT_THAT(mistakes_in("components:\n  db: {kind: sql, replicas: 3, replication: raft, fencing: "
                          "false}\n"),
              HasSubstr("no control group"));
}

}  // namespace
}  // namespace napkin::components
