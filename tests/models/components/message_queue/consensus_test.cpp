// A queue whose partitions are Raft groups, and what a broker keeps when it dies.
#include <string>

#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

Outcome queue_in_faults(const std::string& keys,
                        const std::string& timeline,
                        std::uint64_t seed = 1) {
  return run(R"(components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: log.publish, timeout: 2s}
  worker: {kind: service, replicas: 2, on: {handle: [{work: 2ms}]}}
  log: {kind: queue, )" +
                 keys + "}\nrun: {duration: 60s}\ntimeline: [" + timeline +
                 ", {at: 40s, set: users.rate, to: 0/s}]\n",
             seed);
}

Outcome quorum_queue(const std::string& timeline, const std::string& further = "") {
  return queue_in_faults(
      "replication: raft, brokers: 3, replicas: 3, partitions: 1, "
      "fail_over_after: 4s, consumers: [{call: worker.handle}]" +
          further,
      timeline);
}

TEST(QueueConsensus, AMinorityDelaysNoPublisher) {
  for (const std::string verb : {"kill", "pause", "isolate"}) {
    const Outcome outcome = quorum_queue("{at: 10s, for: 10s, " + verb + ": \"log[1]\"}");
    EXPECT_EQ(outcome.failed("publish"), 0) << verb;
    EXPECT_LT(outcome.max_ms("publish"), 5) << verb;
  }
}

TEST(QueueConsensus, ADeadLeaderCostsAnElectionTimeoutUnlessFollowersNoticeTheCrash) {
  const std::string fault = "{at: 10s, kill: log.leader}";
  const auto seconds = [&fault](const std::string& keys) {
    return static_cast<double>(quorum_queue(fault, keys).failed("publish")) / 20;
  };
  EXPECT_NEAR(seconds(", election_jitter: 10%, heartbeat_every: 100ms"), 3.8, 0.4);
  EXPECT_NEAR(seconds(", after_crash: {uniform: {low: 300ms, high: 500ms}}"), 0.4, 0.2);
}

TEST(QueueConsensus, NothingIsAcknowledgedWithoutAMajority) {
  const Outcome outcome = quorum_queue(R"({at: 10s, kill: "log[1]"}, {at: 10s, kill: "log[2]"})");
  EXPECT_NEAR(static_cast<double>(outcome.completed("publish")), 10 * 20, 1);
}

TEST(QueueConsensus, TheLostDisksOfAMajorityAreNamed) {
  const auto names_votes = testing::Contains(testing::HasSubstr("votes of 2 of the 3 copies"));
  const std::string one = R"({at: 10s, kill: "log[0]", disk_lost: true, for: 1s})";
  const std::string two = one + R"(, {at: 10s, kill: "log[1]", disk_lost: true, for: 1s})";
  EXPECT_THAT(quorum_queue(one).result.warnings(), testing::Not(names_votes));
  EXPECT_THAT(quorum_queue(two).result.warnings(), names_votes);
  EXPECT_THAT(quorum_queue("{at: 10s, kill: log, disk_lost: true}").result.warnings(),
              testing::Contains(testing::HasSubstr("lost(log) may be too low")));
}

TEST(QueueConsensus, EachAcknowledgedMessageIsHandled) {
  for (const std::string consumer : {"", ", group: {}", ", in_order: false"}) {
    for (const std::string fault : {"kill: log.leader",
                                    "pause: log.leader",
                                    "isolate: log.leader",
                                    "kill: log.leader, disk_lost: true",
                                    "kill: log, power_fails: true"}) {
      SCOPED_TRACE(fault + consumer);
      const Outcome outcome = queue_in_faults(
          "replication: raft, brokers: 5, replicas: 3, partitions: 6, consumers: [{call: "
          "worker.handle" +
              consumer + "}]",
          fmt::format("{{at: 5s, for: 6s, {0}}}, {{at: 25s, for: 6s, {0}}}", fault));
      EXPECT_EQ(outcome.value("lost(log)"), 0);
      EXPECT_GT(outcome.completed("publish"), 400);
      EXPECT_GE(
          outcome.arrived_at("worker[0]", "handle") + outcome.arrived_at("worker[1]", "handle"),
          outcome.completed("publish"));
    }
  }
}

TEST(QueuePageCache, OutlivesTheProcessButNotThePower) {
  const auto lost = [](const std::string& cache, const std::string& power) {
    return queue_in_faults(
               "flush_every: 1h, consumers: [{call: worker.handle, group: {}}], page_cache: " +
                   cache,
               "{at: 5s, kill: worker, for: 15s}, {at: 10s, kill: log, for: 1s, power_fails: " +
                   power + "}")
        .value("lost(log)");
  };
  EXPECT_EQ(lost("true", "false"), 0);
  EXPECT_NEAR(lost("true", "true"), 5 * 20, 2);
  EXPECT_NEAR(lost("false", "false"), 5 * 20, 2);
}

}  // namespace
}  // namespace napkin::components
