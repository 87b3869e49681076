// Resources besides cores, the causes of an overload, and the decisions of components.
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

constexpr const char* kTwoRoutes = R"(
components:
  users:
    kind: clients
    arrivals: {constant: 200/s}
    requests: [{call: api.account, share: 50%}, {call: api.invoice, share: 50%}]
  db: {kind: service, on: {query: [{wait: 9.5ms}]}}
  api:
    kind: service
    on:
      account: [{call: db.query, connections: {name: pool, max: 8}}]
)";

TEST(Resources, RoutesShareANamedPoolAndABlockHoldsOneConnection) {
  const Outcome outcome = run(std::string(kTwoRoutes) + R"(
      invoice: [{steps: [{call: db.query}, {call: db.query}, {wait: 10ms}],
                 connections: {name: pool}}]
run: {duration: 60s, warm_up: 5s}
expect: [utilisation(api.pool) < 60%]
)");
  // Little's law: 100/s x 10 ms + 100/s x 30 ms are 4 of 8 connections.
  EXPECT_NEAR(outcome.result.expectations.at(0).value.value(), 0.5, 0.01);
  EXPECT_NEAR(outcome.result.bottleneck.value().full_at.value(), 400, 8);
}

TEST(Resources, ASharedPoolHasItsSettingsInOnePlace) {
  EXPECT_THAT(mistakes_in(std::string(kTwoRoutes) +
                          "      invoice: [{call: db.query, connections: {name: pool, max: 3}}]\n"),
              HasSubstr("an earlier step has the settings of this pool"));
}

TEST(Resources, AnUnknownNameIsAMistake) {
  EXPECT_THAT(mistakes_in(std::string(kTwoRoutes) +
                          "      invoice: [{work: 1ms}]\nexpect: [utilisation(api.pol) < 60%]\n"),
              HasSubstr("api has no resource \"pol\""));
}

TEST(Resources, ALockIsTheLimitAndMoreCoresAreNoAdvice) {
  const auto limit_at = [](const std::string& rate) {
    return run(R"(
run: {duration: 30s}
components:
  api: {kind: service, cores: 16, on: {get: [{work: 10ms, contention: 40%}]}}
  users: {kind: clients, calls: api.get, arrivals: {poisson: )" +
               rate + "}}\n")
        .result.bottleneck.value();
  };
  // Amdahl's law: 16 cores do the work of 16 / (1 + 0.4 x 15).
  EXPECT_NEAR(limit_at("100/s").full_at.value(), 100 * 16 / 7.0, 3);
  const Bottleneck overloaded = limit_at("350/s");
  EXPECT_EQ(overloaded.resource, "lock");
  EXPECT_EQ(overloaded.advice, "");
}

TEST(Resources, ARetryStormNeedsABudgetAndNoCores) {
  const Bottleneck found = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 300/s}, calls: api.get, timeout: 250ms,
          retry: {retries: 3, backoff: immediate}}
  api: {kind: service, cores: 4, on: {get: [{work: 10ms}]}}
run: {duration: 40s}
timeline: [{at: 10s, pause: api, for: 2s}]
)")
                               .result.bottleneck.value();
  EXPECT_EQ(found.cause, Bottleneck::Cause::kRetries);
  EXPECT_NEAR(found.repeated_share, 0.75, 0.05);  // three retries for each first attempt
  EXPECT_EQ(found.advice, "users.retry.budget=10%");
}

TEST(Resources, AHotKeyGetsNoAdviceToAddHardware) {
  const Bottleneck found = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 800/s}, calls: db.read, key: {zipf: {n: 100k, s: 1.1}}}
  db: {kind: sql, shards: 16, cores: 1, read: 10ms}
run: {duration: 20s}
)")
                               .result.bottleneck.value();
  EXPECT_EQ(found.cause, Bottleneck::Cause::kHotKey);
  EXPECT_EQ(found.advice, "");
}

TEST(Decisions, TellThePromotionAfterAFault) {
  const RunResult result = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 50/s}, calls: db.write}
  db: {kind: sql, replicas: 2, fail_over_after: 2s}
run: {duration: 20s}
timeline: [{at: 10s, kill: "db.shard[0].primary"}]
)")
                               .result;
  ASSERT_EQ(result.decisions.size(), 1U);
  EXPECT_EQ(result.decisions[0].type, DecisionType::kPromoted);
  EXPECT_EQ(result.decisions[0].instance, "db.shard[0].node[1]");
  EXPECT_NEAR(to_seconds(result.decisions[0].time), 12, 0.3);
}

TEST(Decisions, NeedBoundedMemory) {
  DecisionLog log;
  for (std::int64_t second = 0; second < 5000; ++second) {
    log.add({.time = std::chrono::seconds(second), .instance = "web[0]"});
  }
  ASSERT_EQ(log.decisions().size(), 1U);
  EXPECT_EQ(log.decisions()[0].count, 5000);
  for (std::int64_t term = 1; term < 5000; ++term) {
    log.add({.type = DecisionType::kPromoted, .instance = "db", .value = term});
  }
  EXPECT_EQ(log.decisions().size(), 1000U);
  EXPECT_EQ(log.left_out(), 4000);
}

TEST(Resources, EqualPoolsOfTwoStepsGetAWarning) {
  const auto warnings = [](const std::string& second) {
    Diagnostics diagnostics;
    (void)plan_of(R"(
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: api.get}
  db: {kind: sql}
  api:
    kind: service
    on:
      get: [{call: db.read, connections: {max: 8}}, {call: db.write, connections: )" +
                      second + "}]\nrun: {duration: 1s}\n",
                  diagnostics);
    EXPECT_TRUE(diagnostics.empty()) << render(diagnostics);
    return diagnostics.warnings().size();
  };
  EXPECT_EQ(warnings("{max: 8}"), 1U);
  EXPECT_EQ(warnings("{max: 4}"), 0U);
  EXPECT_EQ(warnings("{name: writes, max: 8}"), 0U);
}

TEST(TimeSpent, CoversAllGroupsOfClientsThatShareAnOperation) {
  const RunResult result = run(R"(
components:
  few: {kind: clients, arrivals: {constant: 5/s}, calls: slow.get}
  many: {kind: clients, arrivals: {constant: 100/s}, calls: fast.get}
  slow: {kind: service, on: {get: [{work: 200ms}]}}
  fast: {kind: service, on: {get: [{work: 2ms}]}}
run: {duration: 20s}
)")
                               .result;
  const std::vector<TimeSpent>& spent = result.operations.at(0).time_spent;
  ASSERT_EQ(spent.size(), 2U);
  EXPECT_EQ(spent[0].parts.at(0).component, "fast");
  EXPECT_NEAR(spent[0].nanoseconds, 2.5e6, 0.2e6);
  EXPECT_EQ(spent[1].parts.at(0).component, "slow");
}

TEST(Resources, AnObjectiveNamesALineBetweenRegions) {
  const Outcome outcome = run(R"(
regions: {near: {}, far: {}}
links: [{between: [near, far], latency: 2ms, bandwidth: 100Mbps}]
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: files.get}
  files: {kind: service, region: far, on: {get: [{return: ok, bytes: 50kB}]}}
run: {duration: 20s}
expect: [utilisation(links.far_to_near) < 50%, utilisation(links.near_to_far.network) < 50%]
)");
  EXPECT_NEAR(outcome.result.expectations.at(0).value.value(), 0.4, 0.01);  // 40 Mbps
  EXPECT_LT(outcome.result.expectations.at(1).value.value(), 0.01);
}

TEST(Resources, TheHotKeyHasAName) {
  const Outcome outcome = run(R"(
components:
  users:
    kind: clients
    arrivals: {poisson: 400/s}
    requests: [{call: db.read, share: 50%, key: 4711}, {call: db.read, share: 50%, as: other}]
  db: {kind: sql, shards: 8, cores: 1, read: 6ms}
run: {duration: 20s}
)");
  EXPECT_EQ(outcome.result.bottleneck.value().hot_key, "4711");
}

TEST(MainSeries, ShowTheBacklogAndTheDeadInstance) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: jobs.publish}
  jobs: {kind: queue, partitions: 1, consumers: [{call: worker.handle, workers: 1}]}
  worker: {kind: service, on: {handle: [{wait: 99.5ms}]}}
  spare: {kind: service, replicas: 3, on: {get: [{work: 1ms}]}}
run: {duration: 20s}
timeline: [{at: 10.1s, kill: "spare[0]"}]
)");
  const auto series = [&](const char* component, const char* name) {
    return find_named(outcome.component(component).series, name, &NamedSeries::name).values;
  };
  // 20 messages arrive in a second, and 10 leave.
  EXPECT_NEAR(series("jobs", "length").back(), 200, 5);
  EXPECT_NEAR(series("jobs", "lag").back(), 10e9, 0.3e9);
  EXPECT_EQ(series("spare", "instances").at(20), 3);
  EXPECT_EQ(series("spare", "instances").at(21), 2);
}

TEST(TimeSpent, TimeInAnotherRegionIsNoNetworkTime) {
  const Outcome outcome = run(R"(
regions: {near: {}, far: {}}
links: [{between: [near, far], latency: 5ms}]
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: api.get}
  api: {kind: service, region: far, on: {get: [{wait: 30ms}]}}
run: {duration: 2s}
)");
  const std::vector<TimePart>& parts = outcome.operation("get").time_spent.at(0).parts;
  ASSERT_GE(parts.size(), 2);
  EXPECT_EQ(parts[0].cause, TimeCause::kDelay);
  EXPECT_NEAR(parts[0].nanoseconds, 30e6, 1e4);
  EXPECT_EQ(parts[1].cause, TimeCause::kNetwork);
  EXPECT_NEAR(parts[1].nanoseconds, 10e6, 1e5);
}

}  // namespace
}  // namespace napkin::components
