#include "sim/model/lumps/lumps.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/component/component_kind.h"
#include "sim/model/first_traffic.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

void add_undecided(const DeclarationInfo& map,
                   const std::string& path,
                   std::set<const DeclarationInfo*>& seen,
                   std::string& undecided) {
  if (!seen.insert(&map).second) {
    return;
  }
  for (const KeyInfo& key : map.keys) {
    undecided += lumping_of(key) ? "" : path + "." + key.name + " ";
    if (const DeclarationInfo* const inner = key.value.object()) {
      add_undecided(*inner, path + "." + key.name, seen, undecided);
    }
  }
}

// The other kinds refuse each jump. A kind that begins to allow them belongs in this list.
TEST(Lumps, EachKeyOfAKindThatSkipsTimeHasADecision) {
  std::set<const DeclarationInfo*> seen;
  std::string undecided;
  for (const std::string name : {"balancer",
                                 "cache",
                                 "cdn",
                                 "clients",
                                 "controller",
                                 "dns",
                                 "key_value",
                                 "limiter",
                                 "object_store",
                                 "push_service",
                                 "queue",
                                 "service",
                                 "sql"}) {
    const ComponentKind* const kind = ComponentKinds::find(name);
    ASSERT_NE(kind, nullptr) << name;
    add_undecided(kind->keys(), name, seen, undecided);
  }
  EXPECT_EQ(undecided, "");
}

/// The lumps of a system in which `users` call `api.get` 100 times a second.
std::vector<Lump> lumps_with(const std::string& components) {
  Diagnostics diagnostics;
  const ScenarioPlan plan = plan_of(
      "components:\n  users: {kind: clients, arrivals: {poisson: 100/s}, calls: api.get}\n" +
          components + "\nrun: {duration: 1s}",
      diagnostics);
  diagnostics.throw_if_any();
  const SystemModel model(plan);
  const Traffic traffic = first_traffic(plan);
  const Exposures system(model, traffic);
  return joined(lumps_of_work(system), lumps_of_thresholds(system, {}));
}

TEST(Lumps, OrdinaryTimesLimitsAndBreakersMakeNone) {
  EXPECT_THAT(lumps_with(R"(
  api:
    kind: service
    replicas: 2
    cores: 4
    memory: {limit: 2GB, base: 400MB, per_request: 5MB}
    liveness: {every: 10s}
    on: {get: [{work: {p50: 5ms, p99: 25ms}}, {call: db.read, timeout: 1s, breaker: {failures: 5}}]}
  db: {kind: sql, cores: 4, read: {exponential: 2ms}})"),
              testing::IsEmpty());
}

TEST(Lumps, ARarePauseHoldsUpOneReplicaAndLeavesABacklog) {
  const std::vector<Lump> lumps = lumps_with(R"(
  api:
    kind: service
    replicas: 2
    cores: 1
    gc: {per_request: 1MB, every: 1GB, pause: {discrete: {values: [1ms, 20s], weights: [99, 1]}}}
    on: {get: [{work: 4ms}]})");
  ASSERT_EQ(lumps.size(), 1U);
  EXPECT_NEAR(lumps[0].per_second, 100.0 / 1000 / 100, 1e-9);
  EXPECT_NEAR(lumps[0].harm_seconds, 20.0 / 2 / (1 - 0.2), 0.5);
  EXPECT_TRUE(lumps[0].may_fail);
}

// 3.6 cores are needed and 3 are left, so the backlog of 10s is 6s of work, or a wait of 2s.
TEST(Lumps, WorkOnOneOfSeveralBusyCoresDelaysOthersByLessThanItsLength) {
  const std::vector<Lump> lumps = lumps_with(R"(
  api:
    kind: service
    cores: 4
    on: {get: [{work: {discrete: {values: [36ms, 10s], weights: [999999, 1]}}}]})");
  ASSERT_EQ(lumps.size(), 1U);
  EXPECT_THAT(lumps[0].delay_seconds, testing::AllOf(testing::Ge(2), testing::Le(5)));
  EXPECT_THAT(lumps[0].harm_seconds, testing::AllOf(testing::Ge(10 + 6 / 0.4), testing::Le(50)));
}

TEST(Lumps, ALoopHarmsOthersOnlyIfItTakesTheirCores) {
  const auto with_at_once = [](const std::string& at_once) {
    return lumps_with(R"(
  db: {kind: service, cores: 8, on: {put: [{work: 10ms}]}}
  api:
    kind: service
    on:
      get:
        - call: db.put
        - branch:
            - {share: 99.999%}
            - {share: 0.001%, steps: [{for_each: 8000, steps: [{call: db.put}], at_once: )" +
                      at_once + "}]}");
  };
  EXPECT_THAT(with_at_once("2"), testing::IsEmpty());
  const std::vector<Lump> lumps = with_at_once("64");
  ASSERT_EQ(lumps.size(), 1U);
  EXPECT_NEAR(lumps[0].per_second, 1e-3, 1e-9);
  EXPECT_NEAR(lumps[0].harm_seconds, 80.0 / 8 / (1 - 1.08 / 8), 0.01);
}

TEST(Lumps, AConsumerHarmsThePublishersOnlyIfItsQueueFillsUp) {
  const auto spares_users = [](const std::string& length) {
    const std::vector<Lump> lumps = lumps_with(R"(
  api: {kind: service, on: {get: [{call: jobs.publish}]}}
  worker:
    kind: service
    cores: 1
    on: {run: [{work: {discrete: {values: [1ms, 30s], weights: [99999, 1]}}}]}
  jobs: {kind: queue, consumers: [{call: worker.run}], length: )" +
                                               length + "}");
    EXPECT_EQ(lumps.size(), 2U);  // of the partition, and of the core
    return std::ranges::count(lumps, std::vector<std::string>{"get"}, &Lump::spared);
  };
  EXPECT_EQ(spares_users("1M"), 2);
  EXPECT_EQ(spares_users("1000"), 0);
}

TEST(Lumps, JobsTakeAllCoresTogetherOnlyIfTheyDriftApart) {
  const auto with_period = [](const std::string& period) {
    return lumps_with(R"(
  api: {kind: service, cores: 2, on: {get: [{work: 1ms}], a: [{work: 30s}], b: [{work: 30s}]}}
  one: {kind: clients, calls: api.a, timeout: 1min, arrivals: {every: 10min}}
  other: {kind: clients, calls: api.b, timeout: 1min, arrivals: {every: )" +
                      period + "}}");
  };
  EXPECT_THAT(with_period("30min"), testing::IsEmpty());
  const std::vector<Lump> lumps = with_period("11min");
  ASSERT_EQ(lumps.size(), 2U);  // either may begin while the other runs
  EXPECT_NEAR(lumps[0].per_second * 600 * 660 / 30, 1, 0.1);
  EXPECT_TRUE(lumps[0].may_be_rarer);
}

TEST(Lumps, ALoopHarmsALimiterOnlyIfItDrainsTheAllowance) {
  const auto with_repeats = [](const std::string& repeats) {
    return lumps_with(R"(
  quota: {kind: limiter, algorithm: fixed_window, limit: 10000, per: 1min}
  api:
    kind: service
    on:
      get:
        - call: quota.pass
        - branch: [{share: 99.999%}, {share: 0.001%, steps: [{steps: [{call: quota.pass}], repeat: )" +
                      repeats + "}]}]");
  };
  EXPECT_THAT(with_repeats("3000"), testing::IsEmpty());  // the others need 6000
  const std::vector<Lump> lumps = with_repeats("5000");
  ASSERT_EQ(lumps.size(), 1U);
  EXPECT_NEAR(lumps[0].harm_seconds, 60, 1e-6);
  EXPECT_TRUE(lumps[0].may_fail);
}

TEST(Lumps, ABreakerOpensAsOftenAsItsFailuresComeInARow) {
  const std::vector<Lump> lumps = lumps_with(R"(
  api: {kind: service, on: {get: [{call: far.get, breaker: {failures: 4, open_for: 1min}}]}}
  far: {kind: service, on: {get: [{branch: [{share: 10%, steps: [{fail: overloaded}]}, {share: 90%}]}]}})");
  ASSERT_EQ(lumps.size(), 1U);
  EXPECT_NEAR(lumps[0].per_second, 100 * 1e-4, 1e-9);
  EXPECT_GE(lumps[0].harm_seconds, 60);
}

TEST(Lumps, AServerStaysOutUntilEnoughChecksSucceed) {
  const std::vector<Lump> lumps = lumps_with(R"(
  api: {kind: balancer, to: [web.get], check: {call: web.health, every: 2s, failures: 2, successes: 30}}
  web:
    kind: service
    on: {get: [{work: 1ms}], health: [{branch: [{share: 3%, steps: [{fail: unavailable}]}, {share: 97%}]}]})");
  ASSERT_EQ(lumps.size(), 1U);
  EXPECT_GT(lumps[0].harm_seconds, 2 * 49.8);  // (0.97^-30 - 1) / 0.03 checks
}

// An arrival finds 30 requests in progress with a chance of 1.71e-7, and 30 or more with 2.5e-7.
TEST(Lumps, ARejectedCrowdOpensABreaker) {
  const std::vector<Lump> lumps = lumps_with(R"(
  api: {kind: service, on: {get: [{call: far.get, breaker: {failures: 1, open_for: 1min}}]}}
  far: {kind: service, requests: 30, on: {get: [{wait: 100ms}]}})");
  ASSERT_EQ(lumps.size(), 1U);
  EXPECT_NEAR(lumps[0].per_second, 100 * 2.5e-7, 2e-6);
}

// 10 requests are in progress on average, and an arrival finds 30 with a chance of 1.71e-7.
TEST(Lumps, ACrowdFillsTheMemoryAsThePoissonLawSays) {
  const std::vector<Lump> lumps = lumps_with(R"(
  api: {kind: service, memory: {limit: 400MB, base: 100MB, per_request: 10MB}, on: {get: [{wait: 100ms}]}})");
  ASSERT_EQ(lumps.size(), 1U);
  EXPECT_NEAR(lumps[0].per_second, 100 * 1.71e-7, 2e-7);
}

}  // namespace
}  // namespace napkin::components
