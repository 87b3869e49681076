// Workers take messages; the broker does not push them.
#include <string>

#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {

namespace {

TEST(PullingWorkers, TakeNothingWhileTheyAreGone) {
  for (const char* const fault : {"kill: 'worker[0]', power_fails: true",
                                  "isolate: 'worker[0]'",
                                  "kill: worker, for: 3min"}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{poisson: 2/s}}, calls: jobs.publish}}
  jobs:
    kind: queue
    consumers: [{{call: worker.handle, workers: 6, in_order: false, timeout: 30s}}]
  worker: {{kind: service, replicas: 3, cores: 2, on: {{handle: [{{work: 500ms}}]}}}}
run: {{duration: 8min}}
timeline: [{{at: 60s, {}}}]
expect: ["lag(jobs, after 6min) < 5s", dead(jobs) == 0]
)",
                                            fault));
    EXPECT_LT(outcome.result.expectations[0].value.value_or(1e99), 5e9) << fault;
    EXPECT_EQ(outcome.result.expectations[1].value, 0) << fault;
  }
}

TEST(PullingWorkers, EachTakeOneOfTheMessagesThatAreConfirmedTogether) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {every: 15s}, calls: api.go}
  api: {kind: service, on: {go: [{for_each: 10, at_once: 10, steps: [{call: jobs.publish}]}]}}
  jobs:
    kind: queue
    brokers: 3
    replicas: 3
    disk: flash
    consumers: [{call: worker.handle, workers: 100, in_order: false, timeout: 3s}]
  worker: {kind: service, on: {handle: [{wait: 1s}]}}
run: {duration: 29s}
expect: [max(handle) < 1.5s]
)");
  EXPECT_NEAR(outcome.result.expectations[0].value.value_or(0), 1e9, 0.05e9);
}

TEST(PullingWorkers, MayAcknowledgeLate) {
  for (const char* const batch : {"", ", batch: 1"}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 1/min}}, calls: jobs.publish}}
  jobs:
    kind: queue
    partitions: 1
    consumers: [{{call: worker.handle, workers: 1, in_order: false, timeout: 5s{}}}]
  worker: {{kind: service, on: {{handle: [{{wait: 5500ms}}]}}}}
run: {{duration: 650s}}
expect: [dead(jobs) == 0]
)",
                                            batch));
    EXPECT_EQ(outcome.result.expectations[0].value, 0);
    EXPECT_EQ(outcome.arrived_at("worker[0]", "handle"), 10);
  }
}

TEST(PullingWorkers, GoOnSoonAfterAPartitionHasLostTheirMessage) {
  for (const char* const batch : {"", ", batch: 5"}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 5/s}}, calls: jobs.publish}}
  jobs:
    kind: queue
    consumers: [{{call: worker.handle, workers: 1, in_order: false, timeout: 30min{}}}]
  worker: {{kind: service, on: {{handle: [{{wait: 50ms}}]}}}}
run: {{duration: 3min}}
timeline: [{{at: 5.02s, for: 12s, partition: [jobs, worker]}}]
expect: ["lag(jobs, after 2min) < 1s"]
)",
                                            batch));
    EXPECT_LT(outcome.result.expectations[0].value.value_or(1e99), 1e9) << batch;
  }
}

TEST(PullingWorkers, KeepASlowMessageThatDoesNotFillTheQueue) {
  for (const char* const when_full : {"reject", "drop_oldest"}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 10/s}}, calls: jobs.publish}}
  jobs:
    kind: queue
    partitions: 1
    length: 20
    when_full: {}
    consumers: [{{call: worker.handle, workers: 2, in_order: false, timeout: 30min}}]
  worker:
    kind: service
    on: {{handle: [{{branch: [{{when: now < 150ms, steps: [{{wait: 2min}}]}}, {{steps: []}}]}}]}}
run: {{duration: 3min, warm_up: 0s}}
expect: [failed(publish) == 0, duplicated(jobs) == 0, lost(jobs) == 0, length(jobs) <= 2,
         queue_max(jobs) <= 2]
)",
                                            when_full));
    for (const ExpectationResult& one : outcome.result.expectations) {
      EXPECT_EQ(one.verdict, Verdict::kMet) << one.text << when_full;
    }
  }
}

TEST(PullingWorkers, OfAGroupReadOnceAfterTheyJoinAgain) {
  for (int length = 150; length <= 300; length += 10) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 20/s}}, calls: jobs.publish}}
  jobs:
    kind: queue
    partitions: 4
    consumers: [{{call: worker.handle, group: {{session_timeout: 200ms}}}}]
  worker: {{kind: service, replicas: 3, on: {{handle: [{{work: 100us}}]}}}}
run: {{duration: 20s}}
timeline: [{{at: 5.109s, for: {}ms, slow_link: "worker[0]", by: 100ms}}]
expect: ["duplicated(jobs, after 10s) == 0"]
)",
                                            length));
    EXPECT_EQ(outcome.result.expectations[0].value, 0) << length;
  }
}

}  // namespace

}  // namespace napkin::components
