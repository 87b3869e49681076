// Consumers whose instances die, hang or are replaced.
#include <string>

#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

struct Consumers {
  std::string consumer;
  std::string workers;
  std::string timeline;
  int partitions = 8;
};

/// 50 messages a second for a minute. No message can fail.
Outcome outcome_of(const Consumers& keys) {
  return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{poisson: 50/s}}, calls: jobs.publish}}
  jobs: {{kind: queue, partitions: {}, consumers: [{{call: workers.handle, {}}}]}}
  workers: {{kind: service, on: {{handle: [{{work: 1ms}}, {{wait: 9ms}}]}}, {}}}
run: {{duration: 60s}}
timeline: [{}]
)",
                         keys.partitions,
                         keys.consumer,
                         keys.workers,
                         keys.timeline));
}

const std::vector<std::string> kDeliveries{
    "workers: 8", "workers: 8, in_order: false", "workers: 8, in_order: false, batch: 5"};

TEST(ConsumerFaults, ADeadInstanceDelaysNoMessageForLong) {
  for (const std::string& consumer : kDeliveries) {
    for (const int partitions : {1, 8}) {
      for (const char* const ejection : {"1s", "0s"}) {
        SCOPED_TRACE(fmt::format("{}; {} partitions; {}", consumer, partitions, ejection));
        const Outcome outcome =
            outcome_of({.consumer = consumer,
                        .workers = fmt::format("replicas: 2, eject_for: {}", ejection),
                        .timeline = R"({at: 3s, kill: "workers[0]"})",
                        .partitions = partitions});
        EXPECT_EQ(outcome.value("dead(jobs)"), 0);
        EXPECT_LT(outcome.value("lag(jobs)"), 1.5e9);  // retry_delay, for a message in progress
        EXPECT_LE(outcome.value("duplicated(jobs)"), 2);
      }
    }
  }
}

TEST(ConsumerFaults, ARedeliveryAvoidsTheInstanceThatFailedIt) {
  for (const char* const order : {"true", "false"}) {
    const Outcome outcome = outcome_of(
        {.consumer = fmt::format(
             "workers: 8, in_order: {}, attempts: 2, timeout: 50ms, retry_delay: 10ms", order),
         .workers = "replicas: 2, balance: random",
         .timeline = R"({at: 3s, kill: "workers[0]", power_fails: true})"});
    EXPECT_GT(outcome.value("duplicated(jobs)"), 1000) << order;  // half of the first attempts
    EXPECT_EQ(outcome.value("dead(jobs)"), 0) << order;
  }
}

TEST(ConsumerFaults, MembersThatStopFinishCommitAndLeave) {
  for (const char* const group :
       {"", ", commit_every: 5s", ", commit_every: 5s, max_poll_records: 50"}) {
    for (const char* const stop : {"grace: 30s", "grace: 500ms", "pre_stop: 1s"}) {
      for (const char* const change :
           {"do: workers.roll", "remove: {from: workers, replicas: 2}"}) {
        SCOPED_TRACE(fmt::format("{}; {}; {}", group, stop, change));
        const Outcome outcome = outcome_of(
            {.consumer = fmt::format("attempts: 1, group: {{session_timeout: 45s{}}}", group),
             .workers = fmt::format("replicas: 4, start_up: 5s, {}", stop),
             .timeline = fmt::format("{{at: 10.5s, {}}}", change)});
        EXPECT_EQ(outcome.value("dead(jobs)"), 0);
        EXPECT_EQ(outcome.value("duplicated(jobs)"), 0);
        EXPECT_LT(outcome.value("lag(jobs)"), 10e9);  // no rebalance waits for the session timeout
        EXPECT_GT(outcome.completed("handle"), outcome.completed("publish") - 5);
      }
    }
  }
}

TEST(ConsumerFaults, ADeploymentBehindBrokersMakesNoDeadLetter) {
  for (const std::string& consumer : kDeliveries) {
    for (const char* const workers : {"replicas: 4, start_up: 5s",
                                      "replicas: 4, start_up: 5s, learns_after: 2s",
                                      "replicas: 8, start_up: 100ms, on_demand: {}"}) {
      SCOPED_TRACE(fmt::format("{}; {}", consumer, workers));
      const Outcome outcome = outcome_of({.consumer = consumer + ", attempts: 1",
                                          .workers = workers,
                                          .timeline = "{at: 10s, do: workers.roll}"});
      EXPECT_EQ(outcome.decisions(DecisionType::kRolledOut), 1);
      EXPECT_EQ(outcome.value("dead(jobs)"), 0);
    }
  }
}

}  // namespace
}  // namespace napkin::components
