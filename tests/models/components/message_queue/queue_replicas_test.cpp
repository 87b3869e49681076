// Queues whose partitions have copies on several brokers, or brokers in several regions.
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

/// Three brokers with a copy of each partition. Publishers try again until a broker has the
/// message.
Outcome replicate(const std::string& keys,
                  const std::string& timeline,
                  const std::string& duration = "20s") {
  return run(R"(
components:
  users:
    kind: clients
    arrivals: {poisson: 1k/s, spikes: [{at: 10s, for: 100s, times: 0}]}
    calls: mail.publish
    timeout: 500ms
    retry: {retries: 30, cap: 500ms}
  mail: {kind: queue, brokers: 3, partitions: 6, replicas: 3, fail_over_after: 500ms, disk: flash,
         consumers: [{call: worker.handle, workers: 100, attempts: 1000}], )" +
             keys + R"(}
  worker: {kind: service, cores: 100, on: {handle: [{wait: 1ms}]}}
run: {duration: )" +
             duration + "}\ntimeline: " + timeline + "\n");
}

TEST(QueueWithReplicas, AnotherBrokerLeadsThePartitionsOfADeadOne) {
  for (const char* const flush_every : {"0s", "500ms"}) {
    const Outcome outcome = replicate(std::string("acknowledge: all, flush_every: ") + flush_every,
                                      "[{at: 5s, kill: \"mail[0]\", for: 3s}]");
    EXPECT_EQ(outcome.failed("publish"), 0) << flush_every;
    EXPECT_EQ(outcome.value("lost(mail)"), 0) << flush_every;
    EXPECT_GE(outcome.arrived_at("worker[0]", "handle"), outcome.completed("publish"))
        << flush_every;
    EXPECT_EQ(outcome.component("mail").layout, "6 partitions x 3 on 3 brokers");
  }
}

TEST(QueueWithReplicas, AMessageThatOnlyADeadLeaderHadIsLost) {
  // Followers fetch from the leader, so they are about a millisecond behind it.
  const std::string faults = "[{every: 2s, until: 9s, kill: \"mail[*]\", for: 10ms}]";
  EXPECT_GT(replicate("acknowledge: leader, flush_every: 500ms", faults).value("lost(mail)"), 0);
  EXPECT_GT(replicate("acknowledge: none, publish: 5ms", faults).value("lost(mail)"), 0);
  EXPECT_EQ(replicate("acknowledge: all", faults).value("lost(mail)"), 0);
}

TEST(QueueWithReplicas, APowerFailureOfAllBrokersLosesWhatNobodyHasFlushed) {
  const auto lost = [](const std::string& flush_every) {
    return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: mail.publish}
  mail: {kind: queue, brokers: 3, partitions: 6, replicas: 3, acknowledge: all, flush_every: )" +
               flush_every + R"(}
run: {duration: 10s}
timeline: [{at: 4.8s, kill: mail, power_fails: true, for: 1s}]
)")
        .value("lost(mail)");
  };
  EXPECT_NEAR(lost("500ms"), 300, 10);  // 1,000 per second since 4.5 s
  EXPECT_EQ(lost("0s"), 0);
}

TEST(QueueWithReplicas, APublisherWaitsForAllReplicasInSync) {
  // A message reaches a follower with the reply to its fetch, and the next fetch confirms it.
  const std::string quiet = "[]";
  const Outcome leader = replicate("acknowledge: leader, publish: 100us", quiet);
  const Outcome all = replicate("acknowledge: all, publish: 100us", quiet);
  EXPECT_NEAR(leader.min_ms("publish"), 0.5 + 0.1 + 0.01, 0.01);
  EXPECT_NEAR(all.min_ms("publish") - leader.min_ms("publish"), 0.5 + 0.01 + 0.02, 0.03);
}

TEST(QueueWithReplicas, ASlowReplicaLeavesTheInSyncSet) {
  // From 2 s on, one follower receives nothing. Publishers wait for it until the others go on.
  const std::string cut = "[{at: 2s, isolate: \"mail[1]\", for: 30s}]";
  const Outcome two = replicate("acknowledge: all, in_sync_min: 2", cut);
  EXPECT_EQ(two.failed("publish"), 0);
  const Outcome three = replicate("acknowledge: all, in_sync_min: 3", cut);
  EXPECT_GT(three.failed("publish"), 5000);
}

TEST(QueueWithReplicas, OnlyPartitionsWithANewLeaderDeliverMessagesTwice) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 200/s}, calls: mail.publish}
  mail: {kind: queue, brokers: 3, partitions: 3, replicas: 3, fail_over_after: 500ms,
         consumers: [{call: worker.handle, workers: 20, in_order: false}]}
  worker: {kind: service, cores: 100, on: {handle: [{wait: 300ms}]}}
run: {duration: 20s}
timeline: [{at: 5s, isolate: "mail[2]", for: 5s}]
)");
  // mail[2] led one partition, and sent 20 messages at a time.
  EXPECT_GT(outcome.value("duplicated(mail)"), 0);
  EXPECT_LT(outcome.value("duplicated(mail)"), 100);
}

TEST(QueueWithReplicas, ARepeatedMessageIsStoredOnce) {
  // Replies are lost, so publishers send their messages again.
  const std::string lossy = "[{at: 0s, degrade: [users], loss: 20%}]";
  const Outcome twice = replicate("idempotent: false", lossy);
  // All retries of the last message fit into this run.
  const Outcome once = replicate("idempotent: true", lossy, "41s");
  EXPECT_GT(twice.value("duplicated(mail)"), 500);
  EXPECT_GT(twice.value("mail[0]", "published") + twice.value("mail[1]", "published") +
                twice.value("mail[2]", "published"),
            static_cast<double>(twice.completed("publish") + 500));
  EXPECT_EQ(once.value("duplicated(mail)"), 0);
  EXPECT_EQ(once.value("mail[0]", "published") + once.value("mail[1]", "published") +
                once.value("mail[2]", "published"),
            static_cast<double>(once.completed("publish")));
}

/// A queue with a broker in each of two regions, 30 ms apart, and a worker in each.
Outcome queue_in_two_regions(const std::string& keys,
                             const std::string& group,
                             const std::string& timeline = "[]") {
  return run(R"(
regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 30ms}]
components:
  users: {kind: clients, region: west, arrivals: {constant: 100/s}, calls: mail.publish, users: 100}
  mail: {kind: queue, regions: {east: 1, west: 1}, publish: 100us, deliver: 50us, )" +
             keys + ", consumers: [{call: workers.handle, workers: 50" + group + R"(}]}
  workers: {kind: service, regions: [east, west], on: {handle: [{work: 1ms}]}}
run: {duration: 20.005s}
timeline: )" +
             timeline + "\n");
}

TEST(QueueWithReplicas, HasBrokersInSeveralRegions) {
  const Outcome outcome = queue_in_two_regions("partitions: 2", "");
  // The partition of the key decides which region stores the message, and a worker there gets it.
  EXPECT_NEAR(outcome.min_ms("publish"), 0.5 + 0.1, 0.01);
  EXPECT_NEAR(outcome.max_ms("publish"), 2 * 30 + 0.1, 0.5);
  EXPECT_NEAR(outcome.max_ms("handle"), 30 + 0.1 + 0.05 + 0.5 + 1, 0.5);
  EXPECT_GT(outcome.arrived_at("workers.east[0]", "handle"), 500);
  EXPECT_GT(outcome.arrived_at("workers.west[0]", "handle"), 500);
}

TEST(QueueWithReplicas, StayInSyncWhileTheyWaitForAMessage) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: log.publish}
  log: {kind: queue, partitions: 6, brokers: 2, replicas: 2, in_sync_min: 2, acknowledge: all,
        lag_max: 200ms, fail_over_after: 200ms}
run: {duration: 5min}
)");
  EXPECT_EQ(outcome.operation("publish").tally.failed_total(), 0);
}

TEST(QueueWithReplicas, LosesNoMessageWithARegion) {
  const std::string copies = "partitions: 2, replicas: 2, fail_over_after: 1s, control: provider";
  const std::string timeline = "[{at: 5s, kill: east, for: 5s, power_fails: false}]";
  for (const std::string group : {"", ", group: {session_timeout: 1s, commit_every: 200ms}"}) {
    const Outcome outcome = queue_in_two_regions(copies, group, timeline);
    EXPECT_EQ(outcome.value("lost(mail)"), 0);
    EXPECT_GT(outcome.completed("publish"), 1700);
    EXPECT_LT(outcome.value("mail[0]", "length") + outcome.value("mail[1]", "length"), 50);
  }
}

}  // namespace
}  // namespace napkin::components
