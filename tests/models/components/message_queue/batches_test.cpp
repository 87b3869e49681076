#include <string>

#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::Contains;
using testing::HasSubstr;

/// `count` messages arrive together at 10 s. Each takes `each`.
Outcome consume_burst(int count,
                      const std::string& each,
                      const std::string& consumer,
                      const std::string& duration) {
  return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 0.1/s}}, calls: web.submit}}
  web:
    kind: service
    on:
      submit:
        - branch:
            - when: now < 15s
              steps: [{{for_each: {0}, at_once: {0}, steps: [{{call: jobs.publish}}]}}]
  jobs: {{kind: queue, partitions: 1, publish: 0s, consumers: [{{call: workers.process, {2}}}]}}
  workers: {{kind: service, replicas: 2, on: {{process: [{{wait: {1}}}]}}}}
run: {{duration: {3}}}
)",
                         count,
                         each,
                         consumer,
                         duration));
}

TEST(PollInterval, RepeatsALongerMessageForEver) {
  const Outcome outcome =
      consume_burst(1, "70s", "timeout: 1h, group: {max_poll_interval: 50s}", "280s");
  EXPECT_EQ(outcome.completed("process"), 0);
  EXPECT_EQ(outcome.decisions(DecisionType::kLeftGroup), 5);  // every 50 s, from 60 s on
  EXPECT_EQ(outcome.value("duplicated(jobs)"), 5);
  EXPECT_THAT(outcome.result.warnings(),
              Contains(HasSubstr("longer than max_poll_interval (50s)")));
}

TEST(PollInterval, LetsAShorterMessageEndOnce) {
  const Outcome outcome =
      consume_burst(1, "70s", "timeout: 1h, group: {max_poll_interval: 100s}", "120s");
  EXPECT_EQ(outcome.completed("process"), 1);
  EXPECT_EQ(outcome.value("duplicated(jobs)"), 0);
  EXPECT_EQ(outcome.decisions(DecisionType::kRebalanced), 0);
}

TEST(PollInterval, AppliesToAWholeBatch) {
  const auto with_batches_of = [](int records) {
    return consume_burst(
        200,
        "200ms",
        fmt::format("group: {{max_poll_interval: 25s, commit_every: 1s, max_poll_records: {}}}",
                    records),
        "120s");
  };
  // 150 messages take 30 s, and their member cannot commit them. 100 messages take 20 s.
  const Outcome late = with_batches_of(150);
  EXPECT_GT(late.value("duplicated(jobs)"), 300);
  EXPECT_GT(late.value("lag(jobs)"), 100e9);
  const Outcome in_time = with_batches_of(100);
  EXPECT_EQ(in_time.value("duplicated(jobs)"), 0);
  EXPECT_NEAR(in_time.value("lag(jobs)"), 40e9, 1.2e9);
}

TEST(Batch, ReturnsTheMessagesThatAreUnfinishedAtTheTimeoutOfItsFetch) {
  const auto with_timeout = [](const std::string& timeout) {
    return consume_burst(
        11, "1s", "workers: 1, in_order: false, batch: 10, timeout: " + timeout, "40s");
  };
  // The worker fetches the first message alone, and then ten. Six of them end within 6.5 s.
  const Outcome late = with_timeout("6.5s");
  EXPECT_EQ(late.decisions(DecisionType::kBatchExpired), 1);
  EXPECT_EQ(late.value("duplicated(jobs)"), 0);  // no other worker could fetch them
  EXPECT_EQ(late.completed("process"), 11);
  EXPECT_THAT(late.result.warnings(),
              Contains(HasSubstr("longer than timeout (6.5s); the longest")));
  EXPECT_EQ(with_timeout("10.5s").decisions(DecisionType::kBatchExpired), 0);
}

TEST(Batch, RepeatsOnlyWhatAnotherWorkerFetchesBeforeTheLateAcknowledgement) {
  // Each worker fetches one message alone, and then one of them ten. Four are unfinished at the
  // timeout. The first of these ends 0.5 s later, before the retry_delay of 1 s.
  const Outcome outcome =
      consume_burst(12, "1s", "workers: 2, in_order: false, batch: 10, timeout: 6.5s", "40s");
  EXPECT_EQ(outcome.value("duplicated(jobs)"), 3);
  EXPECT_EQ(outcome.completed("process"), 12);
  EXPECT_EQ(outcome.value("jobs[0]", "delivered"), 12);
  EXPECT_THAT(outcome.result.warnings(), Contains(HasSubstr("so the work was repeated")));
}

// The limits are those of the drills with NATS JetStream in docs/reference/drills.md.
TEST(Batch, HasTheDuplicatesOfARealBroker) {
  const auto duplicates = [](int workers, const std::string& timeout) {
    return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 10/s}}, calls: log.publish}}
  log:
    kind: queue
    partitions: 1
    consumers:
      - {{call: worker.handle, workers: {}, in_order: false, batch: 30, timeout: {},
         retry_delay: 0s}}
  worker: {{kind: service, on: {{handle: [{{wait: {}ms}}]}}}}
run: {{duration: 55s}}
timeline: [{{at: 10s, set: users.rate_factor, to: 3, for: 4s}}]
)",
                           workers,
                           timeout,
                           70 * workers))
        .value("duplicated(log)");
  };
  EXPECT_NEAR(duplicates(1, "1500ms"), 3, 5);
  EXPECT_NEAR(duplicates(2, "2s"), 39, 0.3 * 39);
}

TEST(Batch, NeedsAConsumerWithoutOrderAndGroup) {
  const auto mistakes = [](const std::string& keys) {
    return mistakes_in(
        "components:\n  jobs: {kind: queue, consumers: [{call: jobs.publish, batch: 5" + keys +
        "}]}\n");
  };
  EXPECT_THAT(mistakes(""), HasSubstr("write in_order: false"));
  EXPECT_THAT(mistakes(", group: {}"), HasSubstr("write max_poll_records"));
}

}  // namespace
}  // namespace napkin::components
