#include <string>
#include <vector>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "sim/model/steady_loads.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::Contains;
using testing::DoubleNear;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

/// 500 writes a second for 10 s, each with 5 ms of work.
Outcome writing(const std::string& users,
                const std::string& step,
                const std::string& store = "",
                const std::string& timeline = "[]") {
  return run(R"(
run: {duration: 10s}
components:
  users: {kind: clients, arrivals: {constant: 500/s}, calls: door.buy, timeout: 1min, )" +
             users + R"(}
  door: {kind: balancer, to: [web.buy], timeout: 1min}
  web: {kind: service, replicas: 2, on: {buy: [{timeout: 1min, )" +
             step + R"(}]}}
  db: {kind: sql, cores: 16, write: 5ms, )" +
             store + "}\ntimeline: " + timeline + "\n");
}

constexpr const char* kTwoTables = "tables: {stock: {rows: 1M}, orders: {sorted: true}}";

TEST(RowLocks, ANamedRowTakesOneWriteAfterTheOther) {
  for (const Outcome& outcome :
       {writing("key: 7", "call: db.write"),
        writing("", "call: db.write, key: 7", "shards: 4"),
        writing("key: 7", "call: db.write", "max_connections: 100"),
        writing("users: 1", "call: db.write", "locks: all"),
        writing("users: 1", "call: db.write", "rows: 10"),
        writing("",
                "call: db.transaction, changes: [{key: user, add: 1}, {key: 7, add: 1}]",
                kTwoTables)}) {
    EXPECT_NEAR(static_cast<double>(outcome.completed("buy")), 2000, 3);
    const Bottleneck found = outcome.result.bottleneck.value_or(Bottleneck{});
    EXPECT_EQ(found.resource, "row_lock");
    EXPECT_EQ(found.advice, "");
    EXPECT_NEAR(found.overload.value_or(Overload{}).capacity_per_second, 200, 2);
  }
}

TEST(RowLocks, ArithmeticKnowsAConstantKey) {
  Diagnostics diagnostics;
  const ScenarioPlan plan = plan_of(R"(
components:
  fans: {kind: clients, arrivals: {poisson: 50/s}, calls: web.buy, key: 7}
  crowd: {kind: clients, arrivals: {poisson: 500/s}, calls: web.buy}
  web: {kind: service, on: {buy: [{call: db.read}, {repeat: 2, steps: [{call: db.write}]}]}}
  db: {kind: sql, cores: 16, write: 5ms, flush: 1ms}
run: {duration: 1s}
)",
                                    diagnostics);
  diagnostics.throw_if_any();
  const ResourceForecasts forecasts = steady_loads(Traffic(plan));
  EXPECT_NEAR(find_named(forecasts.known, "db.row_lock", &ResourceForecast::name).load, 0.6, 1e-9);
}

// Each of four rows gets a quarter of 400 writes a second, which take 5 ms.
TEST(RowLocks, ArithmeticKnowsTheStatedRows) {
  const auto loads = [](const std::string& keys) {
    Diagnostics diagnostics;
    const ScenarioPlan plan = plan_of(R"(
components:
  users: {kind: clients, arrivals: {poisson: 400/s}, calls: db.write, key: )" +
                                          keys + R"(}
  db: {kind: sql, cores: 16, write: 5ms, rows: 100}
run: {duration: 1s}
)",
                                      diagnostics);
    diagnostics.throw_if_any();
    std::vector<double> found;
    for (const ResourceForecast& one : steady_loads(Traffic(plan)).known) {
      if (one.name == "db.row_lock") {
        found.push_back(one.load);
      }
    }
    return found;
  };
  EXPECT_THAT(loads("{zipf: {n: 4, s: 0.001}}"), ElementsAre(DoubleNear(0.5, 0.01)));
  EXPECT_THAT(loads("7"), ElementsAre(DoubleNear(2, 0.01)));
  EXPECT_THAT(loads("{uniform: {low: 200, high: 203}}"), ElementsAre());  // inserts
}

TEST(RowLocks, NoAdviceWidensAPoolInFrontOfOne) {
  const auto advice = [](const std::string& locks) {
    return run(R"(
run: {duration: 10s}
components:
  users: {kind: clients, arrivals: {poisson: 300/s}, calls: web.buy}
  web: {kind: service, on: {buy: [{call: db.write, key: 7, connections: {max: 1}}]}}
  db: {kind: sql, cores: 16, write: 5ms, locks: )" +
               locks + "}\n")
        .result.bottleneck.value_or(Bottleneck{})
        .advice;
  };
  EXPECT_THAT(advice("none"), HasSubstr("connections.max"));
  EXPECT_EQ(advice("named"), "");
}

TEST(RowLocks, LastUntilTheCommit) {
  EXPECT_NEAR(
      static_cast<double>(writing("key: 7", "call: db.write", "flush: 5ms").completed("buy")),
      1000,
      3);
  EXPECT_NEAR(
      static_cast<double>(writing("key: 7", "call: db.write", "replicas: 2, replication: semi_sync")
                              .completed("buy")),
      10'000 / (5 + kHop),
      5);
}

TEST(RowLocks, OtherWritesDoNotWait) {
  for (const Outcome& outcome : {writing("", "call: db.write", "locks: all"),
                                 writing("", "call: db.write", "rows: 1M"),
                                 writing("key: 7", "call: db.write, key: user"),
                                 writing("key: 7", "call: db.write", "locks: none"),
                                 writing("key: 7", "call: db.write", "like: etcd"),
                                 writing("key: 7", "call: db.write_orders", kTwoTables)}) {
    EXPECT_NEAR(static_cast<double>(outcome.completed("buy")), 5000, 10);
    EXPECT_THAT(outcome.result.warnings(), Not(Contains(HasSubstr("row lock"))));
  }
}

TEST(RowLocks, APopularKeyWithoutALockIsNamedAsAGap) {
  const auto gap = Contains(HasSubstr("took no row lock"));
  const Outcome hot = writing("users: 2", "call: db.write");  // 125% for each key
  EXPECT_NEAR(static_cast<double>(hot.completed("buy")), 5000, 10);
  EXPECT_THAT(hot.result.warnings(), gap);
  EXPECT_THAT(writing("users: 32", "call: db.write").result.warnings(), Not(gap));  // 8%
}

TEST(RowLocks, TransfersInBothDirectionsDoNotDeadlock) {
  const Outcome outcome =
      writing("users: 2",
              "call: db.transaction, changes: [{key: user, add: 1}, {key: 1 - user, add: 1}]",
              kTwoTables);
  EXPECT_NEAR(static_cast<double>(outcome.completed("buy")), 2000, 3);
}

TEST(RowLocks, EndWithTheirServer) {
  const Outcome outcome = writing(
      "key: 7", "call: db.write", "client: {eject_for: 0s}", "[{at: 4s, kill: db, for: 1s}]");
  EXPECT_NEAR(static_cast<double>(outcome.completed("buy")), 1800, 10);
}

}  // namespace
}  // namespace napkin::components
