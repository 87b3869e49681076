#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

/// A message every 10 ms, of a hundred users in turn.
Outcome publish(const std::string& keys,
                const std::string& worker,
                const std::string& timeline = "[]",
                const std::string& duration = "10.005s") {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: mail.publish, users: 100}
  mail: {kind: queue, publish: 100us, deliver: 50us, )" +
             keys + R"(}
  worker: {kind: service, cores: 100, on: {handle: )" +
             worker + R"(}}
run: {duration: )" +
             duration + "}\ntimeline: " + timeline + "\n");
}

std::int64_t handled(const Outcome& outcome) {
  return outcome.arrived_at("worker[0]", "handle");
}

TEST(Queue, AnswersWhenAMessageIsStoredAndDeliversItAfterwards) {
  const Outcome outcome =
      publish("consumers: [{call: worker.handle, workers: 4}]", "[{wait: 5ms}]");
  EXPECT_EQ(outcome.completed("publish"), 1000);
  EXPECT_NEAR(outcome.mean_ms("publish"), 0.5 + 0.1, 0.01);
  EXPECT_EQ(outcome.value("mail[0]", "published"), 1000);
  EXPECT_NEAR(outcome.value("mail[0]", "delivered"), 999, 1);
  EXPECT_EQ(outcome.value("lost(mail)"), 0);
  EXPECT_EQ(outcome.value("duplicated(mail)"), 0);
  EXPECT_EQ(outcome.component("mail").layout, "4 partitions on 1 brokers");
}

TEST(Queue, MessagesHaveTheLengthOfAList) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {every: 1s}, calls: web.go}
  web:
    kind: service
    on:
      go:
        - {call: lists.add, key: 1, value: 5}
        - {call: lists.add, key: 1, value: 6}
        - {call: lists.newest, key: 1, as: found}
        - {call: jobs.publish, value: found, first: 9}
      work: [{branch: [{when: value != 2, steps: [{fail: unavailable}]}, {steps: []}]}]
  lists: {kind: lists}
  jobs: {kind: queue, consumers: [{call: web.work}]}
run: {duration: 1.5s}
)");
  EXPECT_EQ(outcome.arrived_at("web[0]", "work"), 1);
}

TEST(Queue, GrowsWhileItsConsumersAreTooSlow) {
  // One worker, 20.55 ms a message: 48.7 a second of 100.
  const Outcome outcome = publish("consumers: [{call: worker.handle}]", "[{wait: 20ms}]");
  EXPECT_NEAR(outcome.value("mail[0]", "delivered"), 486, 2);
  EXPECT_NEAR(outcome.value("mail[0]", "length"), 1000 - 486, 2);
  // Whether or not partitions are served fairly, the oldest message is at least as old as the
  // middle one.
  EXPECT_GT(outcome.value("lag(mail)"), 4e9);
}

TEST(Queue, MoreWorkersHandleMoreAtOnce) {
  const Outcome outcome =
      publish("partitions: 16, consumers: [{call: worker.handle, workers: 8}]", "[{wait: 20ms}]");
  EXPECT_GT(outcome.value("mail[0]", "delivered"), 990);
}

TEST(Queue, APartitionIsHandledInOrderOneByOne) {
  // Many workers, but one partition: still 48.7 a second.
  const Outcome outcome =
      publish("partitions: 1, consumers: [{call: worker.handle, workers: 50}]", "[{wait: 20ms}]");
  EXPECT_NEAR(outcome.value("mail[0]", "delivered"), 486, 2);
  const Outcome any =
      publish("partitions: 1, consumers: [{call: worker.handle, workers: 50, in_order: false}]",
              "[{wait: 20ms}]");
  EXPECT_GT(any.value("mail[0]", "delivered"), 990);
}

TEST(Queue, EveryConsumerGetsEveryMessage) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: mail.publish}
  mail: {kind: queue, brokers: 2, consumers: [{call: a.handle, workers: 4},
                                              {call: b.handle, workers: 4}]}
  a: {kind: service, on: {handle: [{work: 1ms}]}}
  b: {kind: service, on: {handle: [{work: 2ms}]}}
run: {duration: 10.005s}
)");
  EXPECT_NEAR(static_cast<double>(outcome.arrived_at("a[0]", "handle")), 999, 1);
  EXPECT_NEAR(static_cast<double>(outcome.arrived_at("b[0]", "handle")), 999, 1);
  EXPECT_GT(outcome.arrived_at("mail[0]", "publish"), 300);
  EXPECT_GT(outcome.arrived_at("mail[1]", "publish"), 300);
}

TEST(Queue, TriesAgainWhatFailedAndGivesUpAfterTheLastAttempt) {
  for (const std::string order : {"true", "false"}) {
    const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 1/s}, calls: mail.publish}
  mail: {kind: queue, consumers: [{call: worker.handle, workers: 4, attempts: 3,
                                   retry_delay: 100ms, in_order: )" +
                                order + R"(}]}
  worker: {kind: service, on: {handle: [{fail: unavailable}]}}
run: {duration: 10.5s}
)");
    EXPECT_EQ(handled(outcome), 30) << order;
    EXPECT_EQ(outcome.value("mail[0]", "dead"), 10) << order;
    EXPECT_EQ(outcome.value("lost(mail)"), 10) << order;
    EXPECT_EQ(outcome.value("mail[0]", "delivered"), 0) << order;
    EXPECT_EQ(outcome.value("mail[0]", "length"), 0) << order;
    EXPECT_EQ(outcome.value("duplicated(mail)"), 20) << order;
  }
}

TEST(Queue, AMessageThatFailsHoldsUpItsPartitionOnly) {
  // With ordered delivery, the other messages of the partition wait while the worker is down.
  // Nothing is lost.
  const Outcome outcome =
      publish("consumers: [{call: worker.handle, workers: 8, attempts: 100, retry_delay: 100ms}]",
              "[{wait: 1ms}]",
              "[{at: 3s, kill: worker, for: 3s}]");
  EXPECT_GT(outcome.value("mail[0]", "delivered"), 990);
  EXPECT_EQ(outcome.value("mail[0]", "dead"), 0);
  EXPECT_EQ(outcome.value("lost(mail)"), 0);
}

TEST(Queue, ACrashOfTheBrokerKeepsWhatIsOnDisk) {
  const Outcome outcome = publish("consumers: [{call: worker.handle}]",
                                  "[{wait: 20ms}]",
                                  "[{at: 5.001s, kill: \"mail[0]\", for: 1s}]");
  EXPECT_EQ(outcome.value("lost(mail)"), 0);
  // Messages in flight are delivered again.
  EXPECT_EQ(outcome.value("duplicated(mail)"), 1);
  EXPECT_GT(outcome.failed("publish"), 98);
  EXPECT_EQ(outcome.value("mail[0]", "published"),
            static_cast<double>(outcome.completed("publish")));
  EXPECT_NEAR(outcome.value("mail[0]", "delivered") + outcome.value("mail[0]", "length"),
              outcome.value("mail[0]", "published"),
              0);
}

TEST(Queue, MessagesWaitWhileTheirBrokerIsDown) {
  const Outcome outcome = publish("", "[{wait: 1ms}]", "[{at: 5.001s, kill: \"mail[0]\"}]");
  EXPECT_EQ(outcome.value("mail[0]", "length"), 500);
}

TEST(Queue, ACrashLosesWhatWasNotFlushed) {
  // Flushed at 4 s, just before the message of 4.00 s arrives; dead at 4.505 s.
  const Outcome outcome =
      publish("flush_every: 1s", "[{wait: 1ms}]", "[{at: 4.505s, kill: \"mail[0]\", for: 1s}]");
  EXPECT_EQ(outcome.value("lost(mail)"), 51);
}

TEST(Queue, AnswersWhenTheDiskHasTheMessage) {
  const std::string crash = "[{at: 4.505s, kill: \"mail[0]\", for: 1s}]";
  const Outcome each = publish("disk: hard_disk", "[{wait: 1ms}]", crash);
  // Each of the messages every 10 ms has a flush of 10 ms to itself.
  EXPECT_NEAR(each.min_ms("publish"), 0.5 + 0.1 + 10, 0.01);
  EXPECT_EQ(each.value("lost(mail)"), 0);
  const Outcome later = publish("disk: hard_disk, flush_every: 1s", "[{wait: 1ms}]", crash);
  EXPECT_NEAR(later.mean_ms("publish"), 0.5 + 0.1, 0.01);
  EXPECT_GT(later.value("lost(mail)"), 0);
  EXPECT_LE(later.value("lost(mail)"), 100);
}

TEST(Queue, ACrashDuringAFlushLosesWhatTheDiskDoesNotHave) {
  // The flush of 4.6 s takes 10 ms for each partition.
  const Outcome outcome = publish("disk: hard_disk, flush_every: 200ms",
                                  "[{wait: 1ms}]",
                                  "[{at: 4.6055s, kill: \"mail[0]\", for: 1s}]");
  EXPECT_EQ(outcome.value("lost(mail)"), 7);
}

TEST(Queue, ALostDiskLosesEverythingThatWaits) {
  const Outcome outcome = publish("partitions: 1",
                                  "[{wait: 1ms}]",
                                  "[{at: 4.505s, kill: \"mail[0]\", disk_lost: true, for: 1s}]");
  EXPECT_EQ(outcome.value("lost(mail)"), 450);
}

TEST(Queue, AFullPartitionRejects) {
  const Outcome outcome = publish("partitions: 1, length: 50", "[{wait: 1ms}]");
  EXPECT_EQ(outcome.completed("publish"), 50);
  EXPECT_EQ(outcome.failed("publish", "overloaded"), 950);
  EXPECT_EQ(outcome.value("lost(mail)"), 0);
  const Outcome early = publish("partitions: 1, length: 50, acknowledge: none", "[{wait: 1ms}]");
  EXPECT_EQ(early.completed("publish"), 1000);
  EXPECT_EQ(early.value("lost(mail)"), 950);
}

TEST(Queue, AFullPartitionMayDropTheOldestInstead) {
  const Outcome outcome =
      publish("partitions: 1, length: 50, when_full: drop_oldest", "[{wait: 1ms}]");
  EXPECT_EQ(outcome.completed("publish"), 1000);
  EXPECT_EQ(outcome.value("lost(mail)"), 950);
  EXPECT_EQ(outcome.value("mail[0]", "length"), 50);
  EXPECT_NEAR(outcome.value("lag(mail)"), 0.5e9, 0.02e9);
}

/// With unordered delivery, dropped messages leave gaps between the others. The last messages still
/// wait.
TEST(Queue, DropsNoMessageThatAWorkerHas) {
  const Outcome outcome = publish(
      "partitions: 1, length: 2, when_full: drop_oldest, "
      "consumers: [{call: worker.handle, workers: 2, in_order: false}]",
      "[{wait: {exponential: 50ms}}]");
  EXPECT_GT(outcome.value("lost(mail)"), 500);
  EXPECT_NEAR(outcome.value("lost(mail)") + static_cast<double>(handled(outcome)), 998, 2);
}

TEST(Queue, WhatWaitsTooLongIsGone) {
  const Outcome outcome = publish("partitions: 1, retention: 2s", "[{wait: 1ms}]");
  EXPECT_NEAR(outcome.value("lost(mail)"), 800, 2);
  EXPECT_NEAR(outcome.value("lag(mail)"), 2e9, 0.02e9);
}

TEST(Queue, AMessageThatWaitsForItsNextAttemptCanBecomeTooOld) {
  const Outcome outcome = publish(
      "partitions: 1, retention: 1s, consumers: [{call: worker.handle, workers: 50, "
      "in_order: false, attempts: 100, retry_delay: 100s}]",
      "[{wait: 1ms}]",
      "[{at: 5.005s, kill: worker}]");
  EXPECT_NEAR(outcome.value("lost(mail)"), 400, 2);
}

TEST(Queue, DeliversLaterWhatItsCoresHaveNoRoomFor) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 1k/s}, calls: mail.publish}
  mail: {kind: queue, publish: 2ms, cores: 1, queue: 1, consumers: [{call: worker.handle}]}
  worker: {kind: service, on: {handle: [{wait: 1ms}]}}
run: {duration: 4s}
timeline: [{at: 1s, set: users.rate_factor, to: 0}]
)");
  EXPECT_GT(outcome.failed("publish", "overloaded"), 400);
  EXPECT_EQ(handled(outcome), outcome.completed("publish"));
}

TEST(Queue, TurnsAwayWhatItsCoresHaveNoRoomFor) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: mail.publish}
  mail: {kind: queue, publish: 2ms, cores: 1, queue: 5}
run: {duration: 10s}
)");
  EXPECT_NEAR(static_cast<double>(outcome.completed("publish")), 5000, 20);
  EXPECT_GT(outcome.failed("publish", "overloaded"), 4900);
}

}  // namespace
}  // namespace napkin::components
