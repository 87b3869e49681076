// Brokers with copies of each partition, without random numbers: the work of their disks, and the
// messages that consumers get after a fault.
#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

const std::string kOneConsumer = "consumers: [{call: fast.handle, workers: 10}], ";
/// The slow one needs 100 ms for a message.
const std::string kTwoConsumers =
    "consumers: [{call: fast.handle, workers: 10}, {call: slow.handle}], ";

/// 100 messages a second until 9 s.
Outcome send_messages(const std::string& keys,
                      const std::string& timeline = "",
                      const std::string& bytes = "200B") {
  return run(fmt::format(R"(
components:
  users:
    kind: clients
    arrivals: {{constant: 100/s}}
    calls: mail.publish
    bytes: {}
    timeout: 500ms
    retry: {{retries: 300, backoff: fixed, base: 20ms, jitter: none}}
  mail: {{kind: queue, brokers: 3, partitions: 3, replicas: 3, fail_over_after: 500ms, lag_max: 1s,
         publish: 100us, deliver: 50us, {}}}
  fast: {{kind: service, cores: 100, on: {{handle: [{{wait: 1ms}}]}}}}
  slow: {{kind: service, cores: 100, on: {{handle: [{{wait: 100ms}}]}}}}
run: {{duration: 15s}}
timeline: [{{at: 9.005s, set: users.rate_factor, to: 0}}, {}]
)",
                         bytes,
                         keys,
                         timeline));
}

/// 100 kB take 100 us on flash, and a flush 10 us. With `flush_every`, messages share flushes.
TEST(Brokers, EachDiskGetsEachMessageOnce) {
  const Outcome outcome =
      send_messages(kTwoConsumers + "disk: flash, flush_every: 0s", "", "100kB");
  EXPECT_EQ(outcome.completed("publish"), 900);
  EXPECT_NEAR(outcome.busy_ms("mail", "disk"), 3 * 900 * 0.11, 0.01);
  const Outcome later =
      send_messages(kTwoConsumers + "disk: flash, flush_every: 300ms", "", "100kB");
  EXPECT_GE(later.busy_ms("mail", "disk"), 3 * 900 * 0.1);
  EXPECT_LT(later.busy_ms("mail", "disk"), 3 * 900 * 0.1 + 3 * 3 * 50 * 0.01);
}

TEST(Brokers, KeepAMessageUntilAllConsumersHaveIt) {
  const Outcome outcome = send_messages(kTwoConsumers + "disk: flash");
  const auto to_slow = static_cast<double>(outcome.arrived_at("slow[0]", "handle"));
  EXPECT_NEAR(outcome.sum("mail", "length"), 900 - to_slow, 3);
}

/// The slow consumer has handled a tenth of the messages, so the logs are long.
TEST(Brokers, RememberAfterAFaultWhatEachConsumerHas) {
  for (const char* const fault : {R"(kill: "mail[0]", for: 3s)",
                                  R"(isolate: "mail[0]", for: 3s)",
                                  R"(pause: "mail[0]", for: 700ms)",
                                  R"(kill: "mail[*]", power_fails: true, for: 1s)"}) {
    const Outcome outcome =
        send_messages(kTwoConsumers + "disk: flash", fmt::format("{{at: 3.003s, {}}}", fault));
    EXPECT_EQ(outcome.completed("publish"), 900) << fault;
    EXPECT_EQ(outcome.value("lost(mail)"), 0) << fault;
    EXPECT_EQ(outcome.value("dead(mail)"), 0) << fault;
    EXPECT_LE(outcome.value("duplicated(mail)"), 6) << fault << ": one for each worker at most";
    EXPECT_GE(outcome.arrived_at("fast[0]", "handle"), 900) << fault;
  }
}

/// The old leader does not learn of the next one until its link to the control host is back.
TEST(Brokers, ALeaderWithoutTheControlHostLosesNothingAndKeepsNothing) {
  for (const char* const keys : {"flush_every: 200ms", "in_sync_min: 2, retention: 2s"}) {
    const Outcome outcome = send_messages(
        kOneConsumer + keys, R"({at: 3.003s, partition: ["mail[0]", mail.control], for: 3s})");
    EXPECT_EQ(outcome.completed("publish"), 900) << keys;
    EXPECT_EQ(outcome.value("lost(mail)"), 0) << keys;
    EXPECT_GE(outcome.arrived_at("fast[0]", "handle"), 900) << keys;
    EXPECT_EQ(outcome.sum("mail", "length"), 0) << keys;
  }
}

/// Old messages are dropped, because the partitions are full or the messages too old. The others
/// are delivered once, except those that a worker had.
TEST(Brokers, DeliverWhatIsLeftAfterManyFaults) {
  for (const char* const fault : {"kill", "isolate", "pause"}) {
    for (const char* const keys :
         {"in_sync_min: 2, retention: 2s", "length: 50, when_full: drop_oldest"}) {
      const std::string words = fmt::format("{}, {}", fault, keys);
      const Outcome outcome = send_messages(
          kTwoConsumers + keys,
          fmt::format("{{every: 2s, until: 8s, {}: \"mail[*]\", for: 600ms}}", fault));
      EXPECT_EQ(outcome.completed("publish"), 900) << words;
      EXPECT_LE(outcome.value("duplicated(mail)"), 5) << words;
      // 150 wait at 9 s. At 100.55 ms each, 59 or 60 of them are done in the last 6 s.
      EXPECT_LE(outcome.sum("mail", "length"), 150 - 59) << words << ": the slow consumer has some";
      EXPECT_GT(outcome.min_ms("publish"), 2 * kHop) << words << ": the other brokers confirm it";
    }
  }
}

/// A message takes 100 us of work, and 50 us for each copy and consumer. Some are sent again.
TEST(Brokers, OnlyALeaderWorksOnMessages) {
  const Outcome outcome = send_messages(kOneConsumer + "idempotent: true",
                                        R"({at: 2s, degrade: ["mail[1]"], loss: 10%, for: 5s})");
  EXPECT_EQ(outcome.completed("publish"), 900);
  EXPECT_LT(outcome.busy_ms("mail", "cores"), 900 * (0.1 + 4 * 0.05));
}

/// A message goes to the leader, is fetched by the others, and confirmed with their next fetch.
TEST(Brokers, AreInSyncAgainAfterAPowerFailure) {
  const Outcome outcome =
      send_messages(kTwoConsumers + "disk: flash",
                    R"({at: 3.003s, kill: "mail[*]", power_fails: true, for: 1s})");
  EXPECT_GT(outcome.min_ms("publish"), 2 * kHop);
}

/// A consumer asks for 10 MB with each message, which take 8 ms at 10 Gbit/s.
TEST(Brokers, SendTheBytesThatAConsumerWants) {
  const auto latency = [](const std::string& bytes) {
    return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 10/s}}, calls: mail.publish}}
  mail: {{kind: queue, deliver: 1ms, consumers: [{{call: worker.handle, bytes: {}}}]}}
  worker: {{kind: service, on: {{handle: [{{wait: 1ms}}]}}}}
run: {{duration: 2s}}
)",
                           bytes))
        .min_ms("handle");
  };
  EXPECT_NEAR(latency("10MB") - latency("0B"), 8, 0.1);
}

/// Each message fails three times in one second. Those that wait for more than three are too old,
/// although no further message arrives.
TEST(Queue, AMessageThatFailsHoldsUpTheNextOnes) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: mail.publish}
  mail:
    kind: queue
    partitions: 1
    retention: 3s
    consumers: [{call: worker.handle, workers: 4, attempts: 3, retry_delay: 500ms}]
  worker: {kind: service, on: {handle: [{fail: unavailable}]}}
run: {duration: 10.05s}
timeline: [{at: 2.05s, set: users.rate_factor, to: 0}]
)");
  EXPECT_EQ(outcome.completed("publish"), 20);
  EXPECT_EQ(outcome.value("dead(mail)"), 5);
  EXPECT_EQ(outcome.value("lost(mail)"), 5 + 15);  // given up, and too old
  EXPECT_EQ(outcome.value("mail[0]", "length"), 0);
}

}  // namespace
}  // namespace napkin::components
