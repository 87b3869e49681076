// A limit of the simulator never changes a result in silence.
#include <fmt/format.h>

#include "sim/run/study.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

/// One request at 20 s runs `steps`. `further` follows the components `users` and `app`.
Outcome run_one_request(const std::string& steps, const std::string& further = "") {
  return run(fmt::format(R"(
run: {{duration: 39s, budget: {{instant: 10k}}}}
expect: [failed(go) == 0]
components:
  users: {{kind: clients, arrivals: {{every: 20s}}, calls: app.go, timeout: 1min}}
  app: {{kind: service, on: {{go: [{}]}}}}
{})",
                         steps,
                         further));
}

void expect_within_limits(const Outcome& outcome) {
  EXPECT_TRUE(outcome.result.complete) << outcome.result.incomplete_reason;
  EXPECT_EQ(outcome.result.expectations.at(0).verdict, Verdict::kMet);
}

void expect_limit(const Outcome& outcome, const std::string& component, const std::string& limit) {
  const RunResult& result = outcome.result;
  EXPECT_FALSE(result.complete) << limit;
  EXPECT_THAT(result.incomplete_reason, testing::StartsWith(component + " reached a limit"));
  EXPECT_THAT(result.incomplete_reason, HasSubstr(limit));
  EXPECT_EQ(result.expectations.at(0).verdict, Verdict::kInconclusive) << limit;
  EXPECT_EQ(result.expectations.at(0).reason, "the run is incomplete");
}

TEST(SimulatorLimits, ALoopLastsAsLongAsItsCondition) {
  const Outcome outcome =
      run_one_request("{set: {began: now}}, {while: now - began < 15s, steps: [{wait: 10ms}]}");
  expect_within_limits(outcome);
  EXPECT_NEAR(outcome.mean_ms("go"), 15'000 + kHop, 0.1);
}

TEST(SimulatorLimits, AFormulaMayAskForMoreThanAMillionRounds) {
  for (const std::string loop : {"repeat", "for_each"}) {
    const Outcome outcome = run_one_request("{set: {n: 1002000, done: 0}}, {" + loop +
                                            ": n, steps: [{set: {done: done + 1}}]}, "
                                            "{wait: done * 1us}");
    expect_within_limits(outcome);
    EXPECT_NEAR(outcome.mean_ms("go"), 1002 + kHop, 0.1) << loop;
  }
}

TEST(SimulatorLimits, AnEndlessLoopWithoutAWaitIsAnEventStorm) {
  for (const std::string loop : {"while: n > 0", "repeat: n * n", "for_each: n * n"}) {
    const RunResult result =
        run_one_request("{set: {n: 1G}}, {" + loop + ", steps: [{set: {x: 1}}]}").result;
    EXPECT_FALSE(result.complete) << loop;
    EXPECT_THAT(result.incomplete_reason, HasSubstr("event storm"));
  }
}

// The replica lacks 20,000 entries. The first member leads from the start.
TEST(SimulatorLimits, TheLagOfARaftMemberCoversAllEntriesThatItLacks) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 2000/s}, calls: db.write, timeout: 200ms}
  db: {kind: sql, replicas: 3, replication: raft, fail_over_after: 300ms, write: 10us, apply: 10us}
run: {duration: 11s}
timeline: [{at: 1s, isolate: "db.shard[0].node[2]"}]
)");
  EXPECT_NEAR(outcome.value("lag(db)"), 10e9, 0.05e9);
}

TEST(SimulatorLimits, TheSizeOfAMessage) {
  const std::string other = "  other: {kind: service, on: {put: []}}";
  const auto sized = [&other](const std::string& mebibytes, const std::string& step) {
    return run_one_request("{set: {n: " + mebibytes + "}}, {" + step + ", bytes: n * 1MiB}", other);
  };
  for (const char* const step :
       {"call: other.put, timeout: 10s", "publish: other.put", "return: ok"}) {
    expect_within_limits(sized("4095", step));
    expect_limit(sized("4096", step), "app", "at 20s: a message has at most 4095MiB");
  }
  expect_limit(run_one_request("",
                               "  more: {kind: clients, arrivals: {every: 1s}, calls: app.go, "
                               "bytes: {exponential: {mean: 3GiB}}}"),
               "more",
               "4095MiB");
  expect_limit(run_one_request("{for_each: 5, steps: [{call: db.write, value: item}]}, "
                               "{call: db.scan}",
                               "  db: {kind: sql, tables: {rows: {sorted: true, bytes: 1GB}}}"),
               "db",
               "4095MiB");
}

TEST(SimulatorLimits, TheReplicationsBelowALimitGiveNoVerdict) {
  Diagnostics diagnostics;
  const ScenarioPlan plan = plan_of(R"(
components:
  users: {kind: clients, arrivals: {poisson: 10/s}, calls: app.go, bytes: {exponential: 1GiB}}
  app: {kind: service, on: {go: []}}
run: {duration: 4s, replications: 20}
expect: [failed(go) == 0]
)",
                                    diagnostics);
  diagnostics.throw_if_any();
  // All 40 requests of a replication stay below 4 GiB with a probability of 48%.
  const Outcome outcome{run_study(plan, {.seed = 1, .threads = 1})};
  expect_limit(outcome, "users", "of 20 replications are complete");
}

TEST(SimulatorLimits, TheNumberOfInstancesAndUsers) {
  const auto cache_with = [](const std::string& added) {
    return run_one_request("",
                           "  it: {kind: cache, replicas: 2}\n"
                           "timeline: [{at: 38s, add: {to: it, replicas: " +
                               added + "}}]");
  };
  expect_within_limits(cache_with("998"));
  expect_limit(cache_with("999"), "it", "1,000 servers");
  expect_limit(run_one_request("", "timeline: [{at: 38s, add: {to: app, replicas: 10000}}]"),
               "app",
               "10,000 replicas");
  expect_limit(run_one_request("", "timeline: [{at: 1s, set: users.rate_factor, to: 2T}]"),
               "users",
               "at most 1T");
}

TEST(SimulatorLimits, TheSizesThatTheTimelineChanges) {
  const auto changed = [](const std::string& keys, const std::string& event) {
    return run_one_request("", "  it: {" + keys + "}\ntimeline: [{at: 38999ms, " + event + "}]");
  };
  expect_limit(
      changed("kind: key_value, nodes: 3", "add: {to: it, nodes: 998}"), "it", "1,000 nodes");
  expect_limit(changed("kind: limiter, to: [app.go], limit: 5", "set: it.limit, to: 2G"),
               "it",
               "at most 1G");
}

TEST(SimulatorLimits, ThoseOfStructuresOnServersAndInAHost) {
  const std::string graph = "{kind: graph, users: 3M, followers: 2.5M}";
  expect_limit(run_one_request("{call: it.count, key: 0}", "  it: " + graph), "it", "2M followers");
  expect_within_limits(
      run_one_request("{call: it.count, key: 0}", "  it: {kind: graph, users: 3M, followers: 2M}"));
  expect_limit(run_one_request("{call: it.go}",
                               "  it: {kind: service, holds: {own: " + graph +
                                   "}, on: {go: [{call: own.count, key: 0}]}}"),
               "it",
               "2M followers");
  const std::string group =
      "  it: {kind: graph, users: 3M, followers: 2.5M, replicas: 3, replication: raft}";
  expect_limit(run_one_request("{call: it.count, key: 0}", group), "it", "2M followers");
}

TEST(SimulatorLimits, TheAccountsThatAUserFollows) {
  for (const std::string operation : {"following", "celebrities"}) {
    const std::string step = "{call: it." + operation + ", key: 2999999}";
    const std::string graph = "  it: {kind: graph, users: 3M, followers: ";
    expect_limit(run_one_request(step, graph + "{mean: 200, cv: 100}}"), "it", "2M followers");
    expect_within_limits(run_one_request(step, graph + "{mean: 200, cv: 1}}"));
  }
}

}  // namespace
}  // namespace napkin::components
