// Checks that the swarm can find defects. The defects are planted in the stores, one at a time.
#include <cstdlib>

#include <fmt/format.h>

#include "models/components/key_value/key_value.h"
#include "models/components/sql/sql.h"
#include "sim/base/ranges.h"
#include "sim/compile/plan_scenario.h"
#include "tests/sim/swarm/swarm_support.h"

namespace napkin::components {
namespace {

constexpr std::uint64_t kSeeds = 10'000;

const char* const kSql = R"(
components:
  users:
    kind: clients
    arrivals: {poisson: 100/s}
    requests: [{call: db.read, share: 60%}, {call: db.write, share: 40%}]
    timeout: 300ms
  db: {kind: sql, read: 1ms, write: 1ms, apply: 1ms}
run: {duration: 10s}
)";

/// Two replicas have confirmed each write, so it survives two faults at a time.
const char* const kSqlWithThreeCopies = R"(
components:
  users:
    kind: clients
    arrivals: {poisson: 100/s}
    requests: [{call: db.read, share: 30%}, {call: db.write, share: 70%}]
    timeout: 300ms
  db:
    kind: sql
    replicas: 5
    replication: semi_sync
    acknowledgements: 2
    acknowledge_timeout: 100s
    fail_over_after: 100ms
    read: 1ms
    write: 1ms
run: {duration: 10s}
)";

/// Its rows move to a third shard.
const char* const kSqlThatMoves = R"(
components:
  users:
    kind: clients
    arrivals: {poisson: 200/s}
    key: {uniform: {low: 0, high: 40}}
    requests: [{call: db.read, share: 60%}, {call: db.write, share: 40%}]
    timeout: 300ms
  db:
    kind: sql
    rows: 1k
    shards: 2
    replicas: 3
    replication: semi_sync
    acknowledge_timeout: 100s
    fail_over_after: 500ms
    read: 1ms
    write: 1ms
run: {duration: 8s}
timeline: [{at: 1s, do: db.reshard, with: {shards: 3, step: 300ms, keep: 1s}}]
)";

const char* const kKeyValue = R"(
components:
  users:
    kind: clients
    arrivals: {poisson: 100/s}
    requests:
      - {call: db.get, share: 60%}
      - {call: db.put, share: 30%}
      - {call: db.delete, share: 10%}
    timeout: 300ms
  db:
    kind: key_value
    rows: 10
    versions: last_writer
    compare_every: 0s
    membership: calls
    topology: control_group
run: {duration: 10s}
)";

/// A read repairs the copies that a deletion did not reach.
const char* const kDeleting = R"(
components:
  users:
    kind: clients
    arrivals: {poisson: 100/s}
    requests:
      - {call: db.get, share: 40%}
      - {call: db.put, share: 30%}
      - {call: db.delete, share: 30%}
    timeout: 300ms
  db:
    kind: key_value
    rows: 10
    nodes: 3
    n: 3
    r: 2
    w: 2
    read_repair: after_answer
    quorum: strict
    versions: last_writer
    compare_every: 0s
    membership: calls
    topology: control_group
run: {duration: 10s}
)";

struct Flaw {
  const char* name;
  const char* scenario;
  TrialSource::Prepare plant;
  std::uint64_t first_seed = 1;  ///< near the one that finds the flaw, to save time
};

/// Ends the program at the first seed that breaks a promise. A failed assertion of a store ends it,
/// too.
void search(const Flaw& flaw) {
  const ScenarioTree tree = tree_of(flaw.scenario);
  const TrialSource trials(tree, flaw.plant);
  for (std::uint64_t seed = flaw.first_seed; seed < flaw.first_seed + kSeeds; ++seed) {
    const TrialOutcome outcome = trials.run(trials.draw(seed));
    // Some flaws need no fault. Without a flaw, these scenarios miss nothing.
    for (const std::string& objective : joined(outcome.broken, outcome.missed_anyway)) {
      fmt::print(stderr, "broken promise: {}\n", objective);
      std::abort();
    }
  }
}

class MuseumDeathTest : public testing::TestWithParam<Flaw> {};

TEST_P(MuseumDeathTest, TheSwarmFindsTheFlaw) {
  EXPECT_DEATH(search(GetParam()), "broken (promise|contract)");
}

/// Two shards compare their rows before the next one becomes the owner.
TEST(Resharding, CopiesRowsAgainThatDigestsShowToDiffer) {
  const ScenarioTree tree = tree_of(kSqlThatMoves);
  Diagnostics diagnostics;
  ScenarioPlan plan = plan_scenario(tree, diagnostics);
  diagnostics.throw_if_any();
  const auto warnings = [&plan] {
    return Simulation(plan, {.seed = 1, .go_on = {}, .trace = false}).simulate().warnings();
  };
  const auto says = testing::Contains(testing::HasSubstr("has copied rows again"));
  EXPECT_THAT(warnings(), testing::Not(says));
  plant<Sql>(StoreFlaw::kForgetsChanges)(plan);
  EXPECT_THAT(warnings(), says);
}

std::vector<Flaw> flaws() {
  return {
      {"AcknowledgesBeforeFlush", kSql, plant<Sql>(StoreFlaw::kAcknowledgesBeforeFlush)},
      {"KeepsOldTail", kSql, plant<Sql>(StoreFlaw::kKeepsOldTail)},
      {"PromotesShorterLog", kSqlWithThreeCopies, plant<Sql>(StoreFlaw::kPromotesShorterLog), 1700},
      {"NeverRenewsView", kSql, plant<Sql>(StoreFlaw::kNeverRenewsView)},
      {"WritesDuringSwitch", kSqlThatMoves, plant<Sql>(StoreFlaw::kWritesDuringSwitch)},
      {"ForgetsChanges", kSqlThatMoves, plant<Sql>(StoreFlaw::kForgetsChanges)},
      {"CountsHints", kKeyValue, plant<KeyValue>(KeyValueFlaw::kCountsHints)},
      {"ReplacesNewerVersions", kKeyValue, plant<KeyValue>(KeyValueFlaw::kReplacesNewerVersions)},
      {"ForgetsDeletions", kDeleting, plant<KeyValue>(KeyValueFlaw::kForgetsDeletions)},
      {"SwitchesTooEarly", kKeyValue, plant<KeyValue>(KeyValueFlaw::kSwitchesTooEarly)},
  };
}

INSTANTIATE_TEST_SUITE_P(Flaws, MuseumDeathTest, testing::ValuesIn(flaws()), [](const auto& test) {
  return std::string(test.param.name);
});

}  // namespace
}  // namespace napkin::components
