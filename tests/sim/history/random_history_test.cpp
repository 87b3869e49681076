// Random histories: a few seeds of `napkin swarm` for each of its scenarios. The stores must keep
// their promises, and serve every request again after the last fault, as fast as before.
// tests/museum has histories that once broke a promise.
#include <filesystem>

#include <fmt/format.h>
#include <gtest/gtest-spi.h>

#include "sim/compile/plan_scenario.h"
#include "sim/swarm/trial.h"
#include "sim/yaml/yaml_text.h"
#include "tests/scenario_run.h"
#include "tests/source_folder.h"

namespace napkin::components {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kSeeds = 30;

std::vector<std::string> scenarios_in(std::string_view folder) {
  std::vector<std::string> names;
  for (const auto& entry : fs::directory_iterator(source_folder() / folder)) {
    names.push_back(entry.path().stem());
  }
  std::ranges::sort(names);
  return names;
}

ScenarioTree load(const std::string& file) {
  Diagnostics diagnostics;
  const ScenarioTree scenario = load_scenario(source_folder() / file, {}, diagnostics);
  diagnostics.throw_if_any();
  return scenario;
}

/// Faults can delay the cut-over of a resharding until the latencies count, and writes wait for it.
bool is_explained_by_cut_over(const ExpectationResult& objective, const RunResult& result) {
  for (const ComponentResult& component : result.components) {
    for (const DataMove& move : component.moves) {
      if (move.stopped_at && move.switched_at && *move.switched_at > 9500ms && objective.value &&
          !objective.failed && objective.text.starts_with("max(")) {
        return *objective.value <=
               static_cast<double>((*move.switched_at - *move.stopped_at).count());
      }
    }
  }
  return false;
}

void expect_promises(const ScenarioPlan& plan) {
  const Outcome outcome = run(plan, plan.keys.run.seed);
  for (const ExpectationResult& objective : outcome.result.expectations) {
    const bool is_event = objective.comparison.empty();  // an event whose host did not exist
    const bool was_measured = objective.value || objective.failed;
    EXPECT_TRUE(is_event || !was_measured || objective.verdict == Verdict::kMet ||
                is_explained_by_cut_over(objective, outcome.result))
        << objective.text << " in\n"
        << yaml_text(plan.root);
  }
}

/// "failed(read, after 9000ms) == 0" also stands for "max(read, after 9500ms) < 100ms": a request
/// that only a timeout saves is too slow. Half a second is enough to find the new primaries.
Trial with_latencies(Trial trial) {
  std::vector<std::string> limits;
  for (const std::string& objective : trial.objectives) {
    if (objective.starts_with("failed(")) {
      const std::string operation = objective.substr(7, objective.find(',') - 7);
      limits.push_back(fmt::format("max({}, after 9500ms) < 100ms", operation));
    }
  }
  std::ranges::move(limits, std::back_inserter(trial.objectives));
  return trial;
}

class RandomHistory : public testing::TestWithParam<std::string> {};

TEST_P(RandomHistory, KeepsAllPromises) {
  const ScenarioTree scenario = load("scenarios/swarm/" + GetParam() + ".yaml");
  const TrialSource trials(scenario);
  Diagnostics diagnostics;
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    SCOPED_TRACE(seed);
    expect_promises(
        plan_scenario(trials.scenario_of(with_latencies(trials.draw(seed))), diagnostics));
  }
}

/// A check of the checks above: an asynchronous database loses writes with its primary.
TEST(RandomHistories, NoticeABrokenPromise) {
  Diagnostics diagnostics;
  static const ScenarioPlan plan = plan_of(R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: db.write}
  db: {kind: sql, replicas: 3, replication: async, apply: 100ms}
run: {duration: 20s}
expect: [lost(db) == 0]
timeline:
  - {at: 4s, isolate: "db.shard[0].node[1]", for: 1s}
  - {at: 4s, isolate: "db.shard[0].node[2]", for: 1s}
  - {at: 5s, kill: "db.shard[0].primary"}
)",
                                           diagnostics);
  EXPECT_NONFATAL_FAILURE(expect_promises(plan), "lost(db) == 0");
}

class Museum : public testing::TestWithParam<std::string> {};

TEST_P(Museum, StaysRepaired) {
  Diagnostics diagnostics;
  expect_promises(plan_scenario(load("tests/museum/" + GetParam() + ".yaml"), diagnostics));
}

constexpr auto kName = [](const auto& test) { return test.param; };

INSTANTIATE_TEST_SUITE_P(Stores,
                         RandomHistory,
                         testing::ValuesIn(scenarios_in("scenarios/swarm")),
                         kName);
INSTANTIATE_TEST_SUITE_P(Histories, Museum, testing::ValuesIn(scenarios_in("tests/museum")), kName);

}  // namespace
}  // namespace napkin::components
