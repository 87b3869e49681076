#include <optional>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

const TheoryResult* find_line(const Outcome& outcome, std::string_view what) {
  for (const TheoryResult& line : outcome.result.theory) {
    if (line.what == what) {
      return &line;
    }
  }
  return nullptr;
}

TEST(Theory, PredictsAQueueOfTheTextbooks) {
  const Outcome outcome = run(R"(
regions: {here: {same_zone: {latency: 1ns}}}
components:
  users: {kind: clients, arrivals: {poisson: 800/s}, calls: server.serve, timeout: 100s}
  server: {kind: station, service: {exponential: 1ms}}
run: {duration: 60s, warm_up: 2s}
)");
  const TheoryResult* const time = find_line(outcome, "mean time at server");
  ASSERT_NE(time, nullptr);
  EXPECT_EQ(time->basis, "M/M/1");
  EXPECT_NEAR(time->predicted, 5e6, 1);
  EXPECT_NEAR(time->measured, 5e6, 0.5e6);
  const TheoryResult* const busy = find_line(outcome, "utilisation(server)");
  ASSERT_NE(busy, nullptr);
  EXPECT_NEAR(busy->predicted, 0.8, 1e-12);
  EXPECT_NEAR(busy->measured, 0.8, 0.02);
}

TEST(Theory, FollowsRequestsThroughBranchesAndLoops) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.page}
  web:
    kind: service
    cores: 4
    on:
      page:
        - work: {exponential: 5ms}
        - branch:
            - {share: 30%, steps: [{call: db.query}]}
            - {share: 70%, steps: [{repeat: 2, steps: [{call: db.query}]}]}
  db: {kind: station, discipline: shared, service: 3ms, classes: {query: {}}}
run: {duration: 60s, warm_up: 2s}
)");
  // 0.3 + 0.7 x 2 = 1.7 queries for each page.
  EXPECT_NEAR(find_line(outcome, "utilisation(db)")->predicted, 100 * 1.7 * 0.003, 1e-9);
  EXPECT_NEAR(find_line(outcome, "utilisation(web)")->predicted, 100 * 0.005 / 4, 1e-9);
  EXPECT_NEAR(find_line(outcome, "mean time at db")->predicted, 3e6 / 0.49, 1);
  // Half of the web server's time is spent at the database. Its own queue does not predict that
  // time.
  EXPECT_EQ(find_line(outcome, "mean time at web"), nullptr);
}

TEST(Theory, KnowsTheCostsOfEveryKind) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: front.get}
  front: {kind: balancer, cores: 1, cost: 1ms, to: [web.get]}
  web: {kind: service, replicas: 2, cores: 1, on: {get: [{work: 2ms}, {call: db.read}]}}
  db: {kind: sql, cores: 2, read: 3ms}
run: {duration: 60s}
)");
  ASSERT_EQ(outcome.result.theory.size(), 3U);
  for (const TheoryResult& line : outcome.result.theory) {
    EXPECT_NEAR(line.measured, line.predicted, 0.05 * line.predicted) << line.what;
  }
}

TEST(Theory, FollowsCallsInsideAGroup) {
  const Outcome outcome = run(R"(
groups:
  cell:
    copies: 1
    components:
      web: {kind: service, on: {get: [{call: db.read}]}}
      db: {kind: station, service: 2ms, classes: {read: {}}}
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: "cell[0].web.get"}
run: {duration: 5s}
)");
  ASSERT_NE(find_line(outcome, "utilisation(cell[0].db)"), nullptr);
  EXPECT_NEAR(find_line(outcome, "utilisation(cell[0].db)")->predicted, 0.2, 1e-9);
}

TEST(Theory, SaysWhereItIsAnApproximation) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 300/s}, calls: server.serve}
  server: {kind: station, servers: 2, service: 5ms}
run: {duration: 20s}
)");
  EXPECT_EQ(find_line(outcome, "mean time at server")->basis, "approximation, Allen-Cunneen");
}

TEST(Theory, IsSilentWhereItKnowsNothing) {
  const std::string server = "  server: {kind: station, service: {exponential: 1ms}}\n";
  const std::string users = "components:\n  users: {kind: clients, calls: server.serve, ";
  const auto lines = [&](const std::string& keys, const std::string& rest) {
    return run(users + keys + "}\n" + server + rest).result.theory.size();
  };
  EXPECT_EQ(lines("arrivals: {poisson: 100/s}", "run: {duration: 2s}\n"), 2U);
  EXPECT_EQ(lines("population: 5, think_time: 10ms", "run: {duration: 2s}\n"), 0U);
  EXPECT_EQ(lines("arrivals: {poisson: 100/s}, retry: {retries: 1}", "run: {duration: 2s}\n"), 0U);
  EXPECT_EQ(lines("arrivals: {poisson: 2k/s}", "run: {duration: 2s}\n"), 0U);
  EXPECT_EQ(lines("arrivals: {poisson: 100/s}",
                  "run: {duration: 2s}\ntimeline:\n  - {at: 1s, kill: server, for: 10ms}\n"),
            0U);
}

TEST(Theory, PredictsAConstantTimeAtEveryRate) {
  for (int rate = 10; rate <= 320; rate += 10) {
    const Outcome outcome = run(R"(
components:
  api: {kind: service, cores: 1, on: {get: [{work: 3ms}]}}
  users: {kind: clients, calls: api.get, arrivals: {poisson: )" +
                                std::to_string(rate) + R"(/s}}
run: {duration: 2s}
)");
    const TheoryResult* const time = find_line(outcome, "mean time at api");
    ASSERT_NE(time, nullptr) << rate;
    // M/D/1: the wait is rho * S / (2 * (1 - rho)).
    const double rho = rate * 0.003;
    EXPECT_NEAR(time->predicted, 3e6 + rho * 3e6 / (2 * (1 - rho)), 1) << rate;
  }
}

}  // namespace
}  // namespace napkin::components
