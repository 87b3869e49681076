// Single properties of causes; tests/cli/generators/planted_causes.py scores them on drawn systems.
#include <string>

#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {

namespace {

/// The share of the median latency that has this cause at this component.
double share_of_time(const Outcome& outcome,
                     const char* operation,
                     const char* component,
                     TimeCause cause) {
  const TimeSpent& spent = outcome.operation(operation).time_spent.at(0);
  for (const TimePart& part : spent.parts) {
    if (part.component == component && part.cause == cause) {
      return part.nanoseconds / spent.nanoseconds;
    }
  }
  return 0;
}

TEST(LatencyParts, AreThePlantedTimesFromAMillisecondToAnHourInEachRegion) {
  for (const char* const region : {"east", "west"}) {
    for (const double ms : {1.0, 1e3, 1e5, 3.6e6}) {
      const Outcome outcome = run(fmt::format(R"(
regions: {{east: {{}}, west: {{}}}}
links: [{{between: [east, west], latency: 1ms}}]
components:
  users: {{kind: clients, arrivals: {{every: 5h}}, calls: web.get, timeout: 5h}}
  web:
    {{kind: service, region: {0}, on: {{get: [{{wait: {1}ms}}, {{call: rows.get, timeout: 5h}}]}}}}
  rows: {{kind: service, on: {{get: [{{work: {2}ms}}]}}}}
run: {{duration: 24h}}
)",
                                              region,
                                              ms,
                                              2 * ms));
      const double all = outcome.mean_ms("get");
      EXPECT_NEAR(share_of_time(outcome, "get", "web", TimeCause::kDelay), ms / all, 0.002)
          << region << ms;
      EXPECT_NEAR(share_of_time(outcome, "get", "rows", TimeCause::kWork), 2 * ms / all, 0.002)
          << region << ms;
    }
  }
}

TEST(LatencyParts, OfAConsumerIncludeTheTimeInItsQueue) {
  for (const char* const group : {"", ", group: {}"}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{every: 10s}}, calls: web.go}}
  web: {{kind: service, on: {{go: [{{repeat: 5, steps: [{{call: jobs.publish}}]}}]}}}}
  jobs: {{kind: queue, partitions: 1, consumers: [{{call: worker.job, timeout: 5s{}}}]}}
  worker: {{kind: service, on: {{job: [{{work: 1s}}]}}}}
run: {{duration: 99s}}
)",
                                            group));
    // The third of five messages waits for two others.
    EXPECT_NEAR(share_of_time(outcome, "job", "jobs", TimeCause::kWaiting), 2.0 / 3, 0.01);
    EXPECT_NEAR(share_of_time(outcome, "job", "worker", TimeCause::kWork), 1.0 / 3, 0.01);
  }
}

TEST(Causes, NameTheSenderAndThePhaseOfAFullResource) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: db.read, timeout: 60s}
  copier: {kind: clients, arrivals: {constant: 1/s}, calls: db.write, timeout: 60s}
  db: {kind: sql, cores: 1, read: 5ms, write: 5ms}
timeline: [{at: 20s, for: 10s, set: copier.rate, to: 270/s}]
run: {duration: 60s}
expect: [max(read) < 500ms]
)");
  const Cause& cause = outcome.result.causes.at(0);
  EXPECT_EQ(cause.kind, CauseKind::kResource);
  EXPECT_EQ(cause.since, 20s);
  EXPECT_NEAR(to_seconds(cause.until), 35, 1);  // 900 wait at 30 s, and 180 fewer each second
  EXPECT_EQ(cause.senders.at(0).component, "copier");
  EXPECT_EQ(cause.advice, "db.cores=3");
}

TEST(Causes, AreTheSameOnAnyNumberOfThreads) {
  Diagnostics diagnostics;
  const ScenarioPlan plan = plan_of(R"(
regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 80ms}]
components:
  users: {kind: clients, arrivals: {poisson: 20k/s}, calls: web.get, timeout: 200ms}
  web: {kind: service, region: west, on: {get: [{wait: {exponential: 50ms}}, {call: rows.read}]}}
  rows: {kind: sql, region: west, read: 10us}
run: {duration: 2s}
expect: [failed(get) == 0]
)",
                                    diagnostics);
  const RunResult one = Simulation(plan, {.go_on = {}}).run();
  const RunResult two = Simulation(plan, {.go_on = {}, .threads = 2, .replay = true}).run();
  EXPECT_EQ(one.causes.at(0).kind, CauseKind::kTimeout);
  EXPECT_TRUE(one.causes == two.causes);
  EXPECT_TRUE(one.traces == two.traces);
  EXPECT_EQ(one.fingerprint, Simulation(plan, {.go_on = {}, .trace = false}).run().fingerprint);
}

TEST(Causes, CountWholeRequestsOfAServiceWithSeveralSteps) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 400/s}, calls: web.page}
  web: {kind: service, cores: 1, on: {page: [{work: 2ms}, {work: 3ms}, {work: 5ms}]}}
run: {duration: 20s}
expect: [p99(page) < 500ms]
)");
  EXPECT_NEAR(outcome.result.overloads.at(0).capacity_per_second, 100, 1);
  EXPECT_EQ(outcome.result.causes.at(0).advice, "web.cores=6");
}

TEST(WholeWindows, IncludeTheTimeBeforeTheFirstRequestAndRequestsThatOutlastThem) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.get, timeout: 60s}
  web:
    kind: service
    on: {get: [{branch: [{when: now > 8s, steps: [{call: rows.read}]}, {steps: []}]}]}
  rows: {kind: sql}
timeline: [{at: 12s, for: 15s, pause: web}]
run: {duration: 30s}
expect: ["rate(rows.read, 0s..10s) > 0/s", "max(get, 10s..20s) < 2s"]
)");
  EXPECT_NEAR(outcome.result.expectations[0].value.value_or(0), 2, 0.11);
  EXPECT_NE(outcome.result.expectations[1].verdict, Verdict::kMet);
}

}  // namespace

}  // namespace napkin::components
