// Reads that ask only as many copies as they need. Each copy takes 1 ms.
#include <fmt/format.h>

#include "sim/model/steady_loads.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

Outcome read_few(const std::string& keys, const std::string& timeline = "") {
  return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 200/s}}, calls: kv.get, timeout: 10s}}
  kv: {{kind: key_value, read_from: quorum, read: 1ms, {}}}
run: {{duration: 5.004s}}
timeline: [{}]
)",
                         keys,
                         timeline));
}

TEST(KeyValueReads, CostOnlyTheCopiesThatTheyNeed) {
  for (const int copies : {1, 2}) {
    const Outcome outcome =
        read_few(fmt::format("r: {}, read_repair: before_answer, speculate_after: p99", copies));
    const auto work = static_cast<double>(copies * outcome.completed("get"));
    EXPECT_EQ(outcome.busy_ms("kv", "cores"), work);
    // A third of 1,000 random reads has a standard deviation of 15.
    EXPECT_NEAR(outcome.busy_ms(outcome.instance("kv[2]"), "cores"), work / 3, 60);
  }
}

/// 6,000 reads a second need one core of each of six nodes for each copy that a read asks.
TEST(KeyValueReads, AreKnownToTheForecast) {
  const auto load = [](const std::string& keys) {
    Diagnostics diagnostics;
    const ScenarioPlan plan = plan_of(fmt::format(R"(
regions: {{east: {{}}, west: {{}}}}
links: [{{between: [east, west], latency: 30ms}}]
components:
  users: {{kind: clients, region: east, arrivals: {{constant: 6k/s}}, calls: kv.get}}
  kv: {{kind: key_value, regions: {{east: 3, west: 3}}, copies: {{east: 3, west: 3}},
       cores: 1, read: 1ms, {}}}
)",
                                                  keys),
                                      diagnostics);
    diagnostics.throw_if_any();
    return forecast_overloads(plan).at(0).load;
  };
  EXPECT_NEAR(load("r: 2"), 6, 1e-9);
  EXPECT_NEAR(load("r: local"), 3, 1e-9);
  EXPECT_NEAR(load("r: local, read_from: quorum"), 2, 1e-9);
  EXPECT_NEAR(load("r: 4, read_from: quorum, speculate_after: p90"), 4.1, 1e-9);
}

/// The slow node still coordinates, but its own copy is late.
TEST(KeyValueReads, AskAFurtherCopyAfterTheDelay) {
  const std::string slow = R"({at: 4.5s, slow: "kv[0]", speed: 10%})";
  EXPECT_GE(read_few("r: 2", slow).max_ms("get"), 10);
  EXPECT_NEAR(read_few("r: 2, speculate_after: 5ms", slow).max_ms("get"), kHop + 5 + kHop + 1, 0.1);
  EXPECT_LT(read_few("r: 2, speculate_after: p99", slow).max_ms("get"), 6);
}

TEST(KeyValueReads, WaitForTheirOwnTimeout) {
  const Outcome outcome =
      read_few("r: 2, read_timeout: 3s", R"({at: 1s, pause: "kv[0]", for: 2s})");
  EXPECT_EQ(outcome.failed("get"), 0);
  EXPECT_GT(read_few("r: 2", R"({at: 1s, pause: "kv[0]", for: 2s})").failed("get"), 0);
}

TEST(KeyValueDecisions, NameSuspectedNodesAndNewRings) {
  const Outcome outcome = read_few(
      "rows: 100", R"({at: 1s, kill: "kv[0]", for: 1s}, {at: 3s, add: {to: kv, nodes: 1}})");
  std::string suspected;
  std::int64_t nodes = 0;
  for (const ComponentDecision& decision : outcome.result.decisions) {
    suspected = decision.type == DecisionType::kSuspected ? decision.instance : suspected;
    nodes = decision.type == DecisionType::kRingChanged ? decision.value : nodes;
  }
  EXPECT_EQ(suspected, "kv[0]");
  EXPECT_EQ(nodes, 4);
}

/// Each of four hosts finds the dead server by a failed call of its own.
TEST(CallersOfAStore, DoNotShareWhatTheyKnowOfDeadServers) {
  for (const char* const store : {"cache, replicas: 3", "key_value, r: 1"}) {
    const Outcome outcome = run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 100/s}}, calls: api.get}}
  api: {{kind: service, replicas: 4, on: {{get: [{{call: store.get}}]}}}}
  store: {{kind: {}, eject_for: 60s, client: {{next_server: false}}}}
run: {{duration: 5s}}
timeline: [{{at: 1.005s, kill: "store[0]"}}]
)",
                                            store));
    EXPECT_EQ(outcome.failed("get"), 4) << store;
  }
}

}  // namespace
}  // namespace napkin::components
