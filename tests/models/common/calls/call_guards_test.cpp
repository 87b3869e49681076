#include <string>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::Not;

/// Fifty callers share 10,000 requests, and half of all attempts fail.
Outcome with_budget(const std::string& step, const std::string& keys) {
  return run(R"(
run: {duration: 20s}
components:
  users: {kind: clients, arrivals: {constant: 500/s}, calls: web.page}
  api: {kind: service, on: {get: [{branch: [{share: 50%, steps: [{fail: unavailable}]}, {share: 50%}]}]}}
  web: {kind: service, replicas: 50, on: {page: [{)" +
             step + ", retry: {backoff: immediate, budget: 10%" + keys + "}}]}}\n");
}

TEST(BudgetScope, TheFloorCountsOnceForEachBudget) {
  const auto floor_warning = Contains(HasSubstr("retry.budget_floor"));
  for (const char* const step : {"call: api.get", "steps: [{call: api.get}]"}) {
    SCOPED_TRACE(step);
    const auto attempts = [](const Outcome& outcome) {
      return static_cast<double>(outcome.arrived_at("api[0]", "get"));
    };
    const Outcome usual = with_budget(step, "");
    EXPECT_NEAR(attempts(usual), 18'750, 400);  // 1 + 1/2 + 1/4 + 1/8, as without a budget
    EXPECT_THAT(usual.result.warnings(), floor_warning);
    const Outcome strict = with_budget(step, ", budget_floor: 0/s");
    EXPECT_NEAR(attempts(strict), 11'000, 100);
    EXPECT_THAT(strict.result.warnings(), Not(floor_warning));
    const Outcome shared = with_budget(step, ", budget_scope: component");
    EXPECT_NEAR(attempts(shared), 11'250, 100);
    EXPECT_THAT(shared.result.warnings(), Not(floor_warning));
    // No key comes ten times, so none earns a retry.
    EXPECT_NEAR(attempts(with_budget(step, ", budget_floor: 0/s, budget_scope: key")), 10'000, 2);
  }
}

/// Three callers ask four silent shards for eight keys.
Outcome with_breaker(const std::string& keys, const std::string& silent = "rows") {
  return run(R"(
run: {duration: 110s, warm_up: 10s}
timeline: [{at: 0s, pause: ")" +
             silent + R"("}]
components:
  users: {kind: clients, arrivals: {poisson: 400/s}, calls: web.page, key: {uniform: {low: 0, high: 8}}}
  rows: {kind: sql, shards: 4, rows: 8, shard_by: range}
  web: {kind: service, replicas: 3, on: {page: [{call: rows.read, timeout: 200ms,
        breaker: {failures: 3, open_for: 4800ms, )" +
             keys + "}}]}}\n");
}

TEST(BreakerScope, EachBreakerProbesOnceInItsPeriod) {
  for (const auto& [scope, breakers] : {std::pair("component", 1),
                                        std::pair("instance", 3),
                                        std::pair("key", 8),
                                        std::pair("server", 12)}) {
    EXPECT_NEAR(static_cast<double>(
                    with_breaker(std::string("scope: ") + scope).failed("page", "time_out")),
                20 * breakers,
                breakers)
        << scope;
  }
}

TEST(BreakerScope, OneSilentServerLeavesTheOthersInUse) {
  const Outcome outcome = with_breaker("scope: server", "rows.shard[0]");
  EXPECT_NEAR(static_cast<double>(outcome.completed("page")), 30'000, 600);
  EXPECT_NEAR(static_cast<double>(outcome.failed("page", "time_out")), 60, 3);
}

TEST(BreakerScope, AProbeHasItsOwnTimeout) {
  for (const char* const scope : {"instance", "server"}) {
    const auto outcome = run(fmt::format(R"(
run: {{duration: 30s, warm_up: 10s}}
timeline: [{{at: 0s, pause: rows}}]
components:
  users: {{kind: clients, arrivals: {{poisson: 50/s}}, calls: web.page}}
  rows: {{kind: sql}}
  web: {{kind: service, on: {{page: [{{call: rows.read, timeout: 250ms, ignore_failure: true,
        breaker: {{open_for: 2s, probe_timeout: 50ms, scope: {}}}}}]}}}}
)",
                                         scope));
    EXPECT_NEAR(outcome.max_ms("page"), 50 + kHop, 0.1) << scope;
  }
}

}  // namespace
}  // namespace napkin::components
