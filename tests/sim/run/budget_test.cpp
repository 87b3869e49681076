// Budgets end a run that costs too much, and have no effect before that.
#include <cstdint>
#include <functional>
#include <string>

#include <fmt/format.h>

#include "sim/run/run_twice.h"
#include "sim/run/study.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using ::testing::HasSubstr;

const std::string kSteady = R"(
components:
  users: {kind: clients, arrivals: {poisson: 10k/s}, calls: a.get}
  a: {kind: service, replicas: 4, on: {get: [{work: 100us}]}}
)";

/// Runs a scenario with `machine` as the source of the reported resource use.
RunResult run_on(const std::string& text, const std::function<MachineUse()>& machine) {
  Diagnostics diagnostics;
  const ScenarioPlan plan = plan_of(text, diagnostics);
  diagnostics.throw_if_any();
  Simulation simulation(plan, {.seed = 1, .go_on = {}, .machine = machine});
  return simulation.run();
}

TEST(Budgets, WallTimeEndsARunWithWhatItHas) {
  int asked = 0;
  const RunResult result =
      run_on(kSteady + "run: {duration: 1h, budget: {wall: 3s}}\n",
             [&asked]() -> MachineUse { return {.wall = ++asked * 100ms, .memory_bytes = 0}; });
  EXPECT_FALSE(result.complete);
  EXPECT_THAT(result.incomplete_reason, HasSubstr("budget of 3s of real time"));
  EXPECT_THAT(result.incomplete_reason, HasSubstr("--max-wall 6s"));
  EXPECT_GT(result.operations.front().tally.completed, 0);
  EXPECT_EQ(asked, 30);
}

TEST(Budgets, TheVerdictStandsIfTheTimeEndsAfterTheWrittenRuns) {
  Diagnostics diagnostics;
  const ScenarioPlan plan = plan_of(kSteady + R"(
timeline: [{at: 100ms, kill: "a[0]"}]
run: {duration: 200ms, replications: 2, budget: {wall: 3s}}
expect: [p50(get) < 1s]
)",
                                    diagnostics);
  const auto until_run = [&plan](std::uint32_t last) {
    Duration wall{0};
    const auto go_on = [&](std::uint32_t run, Time reached) {
      wall = run == last && reached > 50ms ? 1min : wall;
      return true;
    };
    return run_study(plan,
                     {.go_on = go_on, .machine = [&wall] { return MachineUse{wall}; }},
                     {.fault_runs = FaultRuns::kSeveral, .effort = 1'000'000},
                     {.keeps_verdict_at_wall = true});
  };
  const RunResult result = until_run(3);
  EXPECT_TRUE(result.complete);
  EXPECT_EQ(result.replications, 3);
  EXPECT_EQ(result.expectations.at(0).verdict, Verdict::kMet);
  EXPECT_THAT(result.warnings(), ::testing::Contains(HasSubstr("3 runs")));
  EXPECT_FALSE(until_run(1).complete);
}

TEST(Budgets, AStoppedRunMeetsOnlyTheObjectivesWhoseWindowsHaveEnded) {
  const RunResult result = run_on(kSteady + R"(
timeline: [{at: 50s, kill: a}]
run: {duration: 1min, warm_up: 0s, budget: {events: 100k}}
expect:
  - max(get) < 1s
  - completed(get) > 100k
  - completed(get, 0s..1s) > 5k
  - max(get) < 10us
claims:
  - {says: all are served, from: here, measure: rate(get), value: 10k/s, within: 10%}
)",
                                  [] { return MachineUse{}; });
  ASSERT_FALSE(result.complete);
  EXPECT_EQ(result.expectations.at(0).verdict, Verdict::kInconclusive);
  EXPECT_THAT(result.expectations.at(0).reason, HasSubstr("stopped"));
  EXPECT_EQ(result.expectations.at(1).verdict, Verdict::kInconclusive);
  EXPECT_EQ(result.expectations.at(2).verdict, Verdict::kMet);
  EXPECT_EQ(result.expectations.at(3).verdict, Verdict::kMissed);
  EXPECT_EQ(result.claims.at(0).verdict, ClaimVerdict::kInconclusive);
}

TEST(Budgets, MemoryEndsARunWithWhatItHas) {
  std::int64_t used = 0;
  const RunResult result =
      run_on(kSteady + "run: {duration: 1h, budget: {memory: 1GiB}}\n", [&used]() -> MachineUse {
        used += std::int64_t{100} << 20U;
        return {.wall = {}, .memory_bytes = used};
      });
  EXPECT_FALSE(result.complete);
  EXPECT_THAT(result.incomplete_reason, HasSubstr("budget of 1GiB of memory"));
  EXPECT_THAT(result.incomplete_reason, HasSubstr("--max-memory 2GiB"));
}

TEST(Budgets, NoneThatIsNotReachedChangesAnything) {
  const Outcome free = run(kSteady + "run: {duration: 2s}\n");
  const RunResult watched = run_on(
      kSteady +
          "run: {duration: 2s, budget: {events: 1G, pending: 10k, wall: 1h, memory: 64MiB}}\n",
      [] { return MachineUse{}; });
  EXPECT_TRUE(watched.complete);
  EXPECT_EQ(watched.fingerprint, free.result.fingerprint);
  EXPECT_EQ(watched.operations, free.result.operations);
  EXPECT_EQ(watched.components, free.result.components);
}

TEST(Budgets, ARunEndsAtTheSameEventEachTime) {
  const std::string text = kSteady + "run: {duration: 1h, budget: {events: 12345}}\n";
  const Outcome one = run(text);
  const Outcome other = run(text);
  EXPECT_EQ(one.result, other.result);
  EXPECT_FALSE(one.result.complete);
}

TEST(Budgets, ARunEndsWhileRegionsHaveDifferentTimes) {
  for (int events = 1'000; events < 3'000; events += 100) {
    const Outcome outcome = run(fmt::format(R"(
regions: {{east: {{}}, west: {{}}}}
components:
  users: {{kind: clients, regions: [east, west], arrivals: {{poisson: 1k/s}}, calls: kv.get}}
  kv: {{kind: key_value, regions: {{east: 3, west: 3}}}}
  db: {{kind: sql, regions: [east, west], shards: 2, replicas: 2}}
run: {{duration: 1h, budget: {{events: {}}}}}
)",
                                            events));
    EXPECT_FALSE(outcome.result.complete);
  }
}

TEST(Budgets, RunsThatRealTimeEndsAreNotCompared) {
  Diagnostics diagnostics;
  const ScenarioPlan plan =
      plan_of(kSteady + "run: {duration: 1h, budget: {wall: 3s}}\n", diagnostics);
  diagnostics.throw_if_any();
  const auto make = [&](int run) {
    // The second run gets less done in the same time.
    const Duration cost = (run + 1) * 100ms;
    return std::make_unique<Simulation>(
        plan, Simulation::Options{.seed = 1, .go_on = {}, .machine = [cost, asked = 0]() mutable {
                                    return MachineUse{.wall = ++asked * cost};
                                  }});
  };
  RunTwice twice(make);
  EXPECT_FALSE(twice.compare().has_value());
  EXPECT_FALSE(twice.is_compared());
}

TEST(Budgets, WhatWouldNotFitIsRefusedBeforeItIsBuilt) {
  EXPECT_THAT(mistakes_in(R"(
components:
  phones: {kind: clients, arrivals: {poisson: 1/s}, calls: push.push}
  push: {kind: push_service, users: 4G, connected: 4G, deliver: phones.deliver}
)"),
              HasSubstr("test.yaml:6:52: error: connected of push needs about"));
}

TEST(Budgets, ALoopThatTakesNoTimeEndsToo) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 1/s}, calls: a.get}
  a:
    kind: service
    on: {get: [{while: "value >= 0", steps: [{repeat: 1M, steps: [{set: {x: 1}}]}]}]}
run: {duration: 60s, budget: {instant: 5k}}
)");
  EXPECT_FALSE(outcome.result.complete);
  EXPECT_THAT(outcome.result.incomplete_reason, HasSubstr("event storm"));
  EXPECT_THAT(outcome.result.incomplete_reason, HasSubstr("sleep on a"));
}

}  // namespace
}  // namespace napkin::components
