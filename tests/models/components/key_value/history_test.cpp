#include <fmt/format.h>

#include "sim/history/history_text.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

/// Readers and writers of ten keys. `more` is the rest of the scenario.
std::string scenario(const std::string& keys, const std::string& more) {
  return fmt::format(R"(
components:
  users:
    kind: clients
    arrivals: {{poisson: 400/s}}
    requests: [{{call: kv.get, share: 70%}}, {{call: kv.put, share: 30%}}]
    users: 10
    timeout: 200ms
  kv: {{kind: key_value, rows: 10, {}}}
run: {{duration: 8s}}
{})",
                     keys,
                     more);
}

/// Keys that break a promise of the store.
double violations(const std::string& keys, const std::string& timeline = "[]") {
  return run(scenario(keys, "expect: [violations(kv) == 0]\ntimeline: " + timeline + "\n"))
      .value("violations(kv)");
}

TEST(KeyValueHistory, ASingleCopyIsLinearizableUntilItsDiskIsLost) {
  const std::string one = "nodes: 1, n: 1, r: 1, w: 1";
  EXPECT_EQ(violations(one, R"([{at: 3s, kill: "kv[0]", for: 1s}])"), 0);
  EXPECT_GT(violations(one, R"([{at: 3s, kill: "kv[0]", for: 1s, disk_lost: true}])"), 0);
}

TEST(KeyValueHistory, AQuorumReadReturnsTheNewestValueAsLongAsTheClocksAreRight) {
  const std::string quorum = "nodes: 5, n: 3, r: 2, w: 2";
  EXPECT_EQ(violations(quorum, R"([{at: 2s, kill: "kv[0]", for: 1s},
                                   {at: 4s, pause: "kv[1]", for: 1s},
                                   {at: 6s, isolate: "kv[2]", for: 1s}])"),
            0);
  EXPECT_GT(violations(quorum, R"([{at: 2s, step_clock: "kv[0]", by: 1h, for: 2s}])"), 0);
}

// Users reach kv[0], which cannot reach the other nodes for a moment, and so has some writes alone.
// Then reads find them or not.
TEST(KeyValueHistory, ReadsThatRepairFirstMakeAQuorumLinearizable) {
  const std::string alone = R"([{at: 1s, partition: ["kv[0]", "kv[1]"], for: 500ms, every: 2s},
                                {at: 1s, partition: ["kv[0]", "kv[2]"], for: 500ms, every: 2s}])";
  const auto with = [&alone](const std::string& keys) {
    return violations("nodes: 3, n: 3, hint_rate: 1/s, " + keys, alone);
  };
  EXPECT_GT(with("r: 2, w: 2, read_repair: never, promise: linearizable"), 0);
  EXPECT_EQ(with("r: 2, w: 2, read_repair: never"), 0);
  EXPECT_EQ(with("r: 2, w: 2, read_repair: before_answer"), 0);
  EXPECT_EQ(with("r: 1, w: 3, read_repair: before_answer"), 0);
}

/// Each read asks for several keys at once.
double violations_of_lists(const std::string& keys, const std::string& timeline = "[]") {
  return run(fmt::format(R"(
components:
  users:
    kind: clients
    arrivals: {{poisson: 400/s}}
    requests: [{{call: web.list, share: 50%}}, {{call: kv.put, share: 50%}}]
    users: 10
    timeout: 200ms
  web:
    kind: service
    on: {{list: [{{call: kv.get, keys: [key, key + 1, key + 2]}}]}}
  kv: {{kind: key_value, rows: 10, {}}}
run: {{duration: 8s}}
expect: [violations(kv) == 0]
timeline: {}
)",
                         keys,
                         timeline))
      .value("violations(kv)");
}

TEST(KeyValueHistory, ReadsOfSeveralKeysAreCheckedKeyByKey) {
  for (const std::string& versions : {std::string("last_writer"), std::string("vector_clock")}) {
    SCOPED_TRACE(versions);
    EXPECT_EQ(violations_of_lists("nodes: 5, n: 3, versions: " + versions), 0);
    const std::string one = "nodes: 1, n: 1, r: 1, w: 1, versions: " + versions;
    EXPECT_EQ(violations_of_lists(one), 0);
    EXPECT_GT(violations_of_lists(one, "[{at: 3s, kill: kv, for: 1s, disk_lost: true}]"), 0);
  }
}

TEST(KeyValueHistory, SmallerQuorumsPromiseNothing) {
  const Outcome outcome =
      run(scenario("nodes: 5, n: 3, r: 1, w: 1", "expect: [violations(kv) == 0]\n"));
  EXPECT_FALSE(outcome.has_value("violations(kv)"));
  EXPECT_EQ(outcome.result.expectations.at(0).verdict, Verdict::kInconclusive);
}

TEST(KeyValueHistory, IsRecordedOnlyIfAnObjectiveNeedsIt) {
  EXPECT_FALSE(run(scenario("nodes: 3", "")).has_value("violations(kv)"));
}

/// The fingerprint of a run, and its history if it was recorded.
std::pair<std::string, std::string> recorded(bool record) {
  Diagnostics diagnostics;
  const ScenarioPlan plan = plan_of(
      scenario("nodes: 3", R"(timeline: [{at: 2s, pause: "kv[0]", for: 1s}])"), diagnostics);
  diagnostics.throw_if_any();
  HistoryRecorder recorder;
  Simulation simulation(plan, {.seed = 1, .go_on = {}});
  if (record) {
    recorder.observe(simulation.world(), simulation.components());
  }
  const RunResult result = simulation.simulate();
  return {result.fingerprint, history_text(recorder)};
}

TEST(KeyValueHistory, DoesNotChangeTheRun) {
  EXPECT_EQ(recorded(true).first, recorded(false).first);
}

TEST(KeyValueHistory, HasTwoLinesForEachCall) {
  const std::string history = recorded(true).second;
  EXPECT_THAT(history, testing::StartsWith(R"({"index":0,"time":)"));
  EXPECT_THAT(history, HasSubstr(R"("type":"invoke","f":"write","key":"kv/)"));
  EXPECT_THAT(history, HasSubstr(R"("type":"ok","f":"read","key":"kv/)"));
  EXPECT_THAT(history, HasSubstr(R"("type":"info","f":"write")"));
  EXPECT_THAT(history, HasSubstr(R"("error":"time_out")"));
  EXPECT_THAT(history, testing::Not(HasSubstr(R"("type":"fail","f":"write","error":"time_out")")));
}

}  // namespace
}  // namespace napkin::components
