// Single properties of causes; tests/cli/generators/planted_causes.py scores them on drawn systems.
#include <string>
#include <tuple>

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

TEST(LatencyParts, IncludeTheWaitForReplicas) {
  for (const auto& [store, operation, replica] :
       {std::tuple(
            "kind: sql, replicas: 2, replication: semi_sync", "write", "db.shard[0].node[1]"),
        std::tuple("kind: sql, replicas: 2, replication: sync", "write", "db.shard[0].node[1]"),
        std::tuple("kind: queue, partitions: 1, brokers: 2, replicas: 2, acknowledge: all",
                   "publish",
                   "db[1]")}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 5/s}}, calls: db.{1}}}
  db: {{{0}}}
timeline: [{{at: 0s, slow_link: "{2}", by: 50ms}}]
run: {{duration: 20s}}
)",
                                            store,
                                            operation,
                                            replica));
    EXPECT_GT(share_of_time(outcome, operation, "db", TimeCause::kWaiting), 0.95) << store;
  }
}

TEST(Causes, AreNotAFailureThatTheCallerHasHandled) {
  for (const char* const handled : {"{call: extra.get, ignore_failure: true}",
                                    "{call: extra.get, otherwise: [{work: 1ms}]}",
                                    "{call: extra.get, retry: {retries: 2}, ignore_failure: true}",
                                    "{steps: [{call: extra.get}], ignore_failure: true}"}) {
    for (const char* const failing :
         {"{call: rows.get, connections: {max: 1, timeout: 50ms}}", "{fail: unavailable}"}) {
      const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{poisson: 50/s}}, calls: web.get}}
  web: {{kind: service, on: {{get: [{}, {}]}}}}
  extra: {{kind: service, on: {{get: [{{work: 1ms}}]}}}}
  rows: {{kind: service, on: {{get: [{{wait: 40ms}}]}}}}
timeline: [{{at: 0s, kill: extra}}]
run: {{duration: 10s}}
expect: [failed(get) == 0]
)",
                                              handled,
                                              failing));
      EXPECT_EQ(outcome.result.causes.at(0).component, "web") << handled << failing;
    }
  }
}

// `audit` is overloaded by others. Only with a long timeout do the requests of `web` wait for it.
TEST(Causes, FollowTheHoldersOfALimitToWhereTheySpendTheirTime) {
  const auto culprit = [](const char* timeout) {
    return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{poisson: 100/s}}, calls: web.get, timeout: 5s}}
  batch: {{kind: clients, arrivals: {{poisson: 150/s}}, calls: audit.add}}
  web: {{kind: service, requests: 10, on: {{get: [{{call: api.get, timeout: 5s}}]}}}}
  api:
    kind: service
    on: {{get: [{{call: fraud.get}}, {{call: audit.add, timeout: {}, ignore_failure: true}}]}}
  fraud: {{kind: service, on: {{get: [{{wait: 200ms}}]}}}}
  audit: {{kind: service, cores: 1, on: {{add: [{{work: 10ms}}]}}}}
run: {{duration: 20s}}
expect: [error_rate(get) < 1%]
)",
                           timeout))
        .result.causes.at(0)
        .component;
  };
  EXPECT_EQ(culprit("5ms"), "web");
  EXPECT_EQ(culprit("2s"), "audit");
}

// The writes wait for one common flush, and so in no queue of the disk.
TEST(Causes, AreADiskThatCannotTakeTheWrites) {
  for (const auto& [operation, store] :
       {std::pair("write", "sql"),
        {"write", "sql, replicas: 3, replication: raft"},
        {"put", "key_value, nodes: 3"},
        {"publish", "queue, brokers: 1, flush_every: 0s, consumers: [{call: web.get}]"}}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{poisson: 200/s}}, calls: rows.{0}, bytes: 1MB, timeout: 300ms}}
  rows: {{kind: {1}, disk: hard_disk}}
  web: {{kind: service, on: {{get: [{{work: 1us}}]}}}}
run: {{duration: 20s}}
expect: [error_rate({0}) < 1%]
)",
                                            operation,
                                            store));
    EXPECT_EQ(outcome.result.causes.at(0).limit.value_or(Bottleneck{}).resource, "disk") << store;
  }
}

TEST(Causes, AreNeitherATimeoutNorAConsumerIfTheBrokerIsFull) {
  const auto result_with = [](const char* queue, const char* objective) {
    return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{poisson: 100/s}}, calls: q.publish, bytes: 100kB, timeout: 300ms}}
  q: {{kind: queue, {}}}
  w: {{kind: service, on: {{get: [{{wait: 1ms}}]}}}}
run: {{duration: 15s}}
expect: [{}]
)",
                           queue,
                           objective))
        .result;
  };
  const RunResult copied =
      result_with("brokers: 3, replicas: 3, bandwidth: 50Mbps", "error_rate(publish) < 1%");
  EXPECT_NE(copied.causes.at(0).kind, CauseKind::kTimeout);
  const RunResult fetched = result_with(
      "bandwidth: 50Mbps, consumers: [{call: w.get, workers: 8, group: {}}]", "p99(get) < 500ms");
  EXPECT_NE(fetched.causes.at(0).stop.resource, "partition");
  const RunResult pushed = result_with(
      "cores: 1, deliver: 15ms, consumers: [{call: w.get, workers: 8, in_order: false}]",
      "p99(get) < 500ms");
  EXPECT_EQ(pushed.causes.at(0).stop.resource, "cores");
  EXPECT_EQ(pushed.bottleneck.value_or(Bottleneck{}).resource, "cores");
}

// The other consumer is at least as busy.
TEST(Causes, OfALateMessageAreTheResourceThatItHasRecorded) {
  for (const auto& [keys, resource] :
       {std::pair("workers: 2, in_order: false", "workers_2"),
        {"workers: 1", "workers_2"},
        {"workers: 20", "partition_2"},
        {"workers: 20, group: {}", "partition_2"},
        {"workers: 1, group: {max_poll_records: 5}", "workers_2"},
        {"workers: 8, group: {max_poll_records: 5}", "max_poll_records"}}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{poisson: 100/s}}, calls: jobs.publish}}
  jobs:
    kind: queue
    partitions: 2
    consumers: [{{call: mail.send, workers: 1}}, {{call: index.add, {}}}]
  mail: {{kind: service, on: {{send: [{{wait: 90ms}}]}}}}
  index: {{kind: service, on: {{add: [{{wait: 30ms}}]}}}}
run: {{duration: 40s}}
expect: [p99(add) < 1s]
)",
                                            keys));
    const Cause& cause = outcome.result.causes.at(0);
    EXPECT_EQ(cause.stop.resource, resource) << keys;
    EXPECT_EQ(cause.limit.value_or(Bottleneck{.resource = "max_poll_records"}).resource, resource)
        << keys;
  }
}

TEST(Causes, AreASlowLinkOnlyIfItCostsAsMuchAsADeadServerBehindIt) {
  const auto culprit = [](const char* delay, bool is_silent) {
    return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{poisson: 50/s}}, calls: web.get, timeout: 2s}}
  web: {{kind: service, on: {{get: [{{work: 1ms}}, {{call: extra.get, ignore_failure: true}}]}}}}
  extra: {{kind: service, replicas: 2, on: {{get: [{{work: 1ms}}]}}}}
timeline: [{{at: 5s, slow_link: web, by: {}}}, {{at: 5.2s, kill: extra, power_fails: {}}}]
run: {{duration: 15s}}
expect: [p90(get) < 400ms]
)",
                           delay,
                           is_silent))
        .result.causes.at(0)
        .component;
  };
  EXPECT_EQ(culprit("450ms", false), "web");
  EXPECT_EQ(culprit("5ms", true), "extra");
}

TEST(Causes, AdviseNoRetryBudgetWhoseMinimumWouldKeepTheStormAlive) {
  const auto with = [](const std::string& retry) {
    return run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: web.get, timeout: 2s}
  rows: {kind: service, cores: 1, on: {get: [{work: 8ms}]}}
  web:
    {kind: service, replicas: 8, on: {get: [{call: rows.get, timeout: 250ms, retry: {)" +
               retry + R"(}}]}}
timeline: [{at: 5s, for: 2s, pause: rows}]
run: {duration: 30s}
expect: ["failed(get, after 20s) == 0"]
)")
        .result;
  };
  EXPECT_EQ(with("retries: 4").causes.at(0).advice, "web.on.get[0].retry.retries=0");
  EXPECT_EQ(with("retries: 4, budget: 10%").expectations[0].verdict, Verdict::kMissed);
  EXPECT_EQ(with("retries: 0").expectations[0].verdict, Verdict::kMet);
}

TEST(Causes, OfAnOverloadAreNoLaterThanItsStart) {
  const auto overloaded_at = [](const std::string& rate) {
    return run(R"(
components:
  web: {kind: service, replicas: 2, cores: 1, on: {get: [{work: 10ms}]}}
  users: {kind: clients, calls: web.get, timeout: 60s, arrivals: {poisson: )" +
               rate + R"(}}
timeline: [{at: 5s, slow: web, speed: 80%}]
run: {duration: 30s, warm_up: 5s}
expect: [p50(get) < 100ms]
)")
        .result;
  };
  for (const auto& [rate, is_by_fault] : {std::pair("185/s", true), std::pair("400/s", false)}) {
    const RunResult result = overloaded_at(rate);
    EXPECT_EQ(result.overloads.at(0).cause.has_value(), is_by_fault) << rate;
    EXPECT_EQ(result.causes.at(0).event.has_value(), is_by_fault) << rate;
  }
}

}  // namespace napkin::components
