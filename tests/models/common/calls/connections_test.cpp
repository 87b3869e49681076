#include <string>

#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::Contains;
using testing::HasSubstr;

std::string pooled_fleet(int servers, int pool, const std::string& rest = "") {
  return fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 50/s}}, calls: web.page}}
  web:
    kind: service
    replicas: {0}
    balance: round_robin
    on: {{page: [{{call: rows.read, connections: {{min: {1}}}}}]}}
  rows: {{kind: sql, max_connections: 100, read: 1ms}}
{2}
run: {{duration: 10s}}
)",
                     servers,
                     pool,
                     rest);
}

TEST(MaxConnections, CountsTheIdleConnectionsOfPools) {
  EXPECT_EQ(run(pooled_fleet(2, 40)).value("open_connections(rows)"), 80);
  const Outcome too_many = run(pooled_fleet(5, 40));
  EXPECT_EQ(too_many.value("open_connections(rows)"), 100);
  EXPECT_EQ(too_many.value("refused_connections(rows)"), 5 * 40 - 100);
  EXPECT_EQ(too_many.decisions(DecisionType::kRefusedConnection), 100);
  const Outcome fitting = run(pooled_fleet(5, 20));
  EXPECT_EQ(fitting.value("open_connections(rows)"), 100);
  EXPECT_FALSE(fitting.has_value("refused_connections(rows)"));
  EXPECT_EQ(fitting.failed("page"), 0);
}

TEST(MaxConnections, WarnsOfTheLargestFleetBeforeARun) {
  EXPECT_EQ(warnings_about(pooled_fleet(5, 20)), "");
  EXPECT_THAT(
      warnings_about(pooled_fleet(2,
                                  40,
                                  "  fleet: {kind: controller, every: 5s, watch: utilisation(web), "
                                  "keep: 50%, change: web.replicas, from: 2, to: 5}")),
      HasSubstr("can open 200 connections (5 x 40 of web), but rows accepts 100"));
}

TEST(MaxConnections, LeavesNoneForALateServerAndAdvisesRoomForAllPools) {
  const Outcome outcome =
      run(pooled_fleet(2, 50, "timeline: [{at: 1s, add: {to: web, replicas: 2}}]"));
  // Half of the 450 requests after the first second go to the new servers.
  EXPECT_NEAR(static_cast<double>(outcome.failed("page", "overloaded")), 225, 2);
  EXPECT_EQ(outcome.result.bottleneck.value().resource, "connections");
  const std::string advice = outcome.result.bottleneck.value().advice;
  ASSERT_THAT(advice, testing::StartsWith("rows.max_connections="));
  EXPECT_GE(std::stoi(advice.substr(advice.find('=') + 1)), 4 * 50 / 0.7);
}

TEST(MaxConnections, FollowsCrashesAndRemovalsOfBothEnds) {
  const auto open_after = [](const std::string& event) {
    return run(pooled_fleet(2, 40, "timeline: [{at: 2s, " + event + "}]"))
        .value("open_connections(rows)");
  };
  EXPECT_EQ(open_after("kill: 'web[0]'"), 40);
  EXPECT_EQ(open_after("kill: 'web[0]', for: 1s"), 80);
  EXPECT_EQ(open_after("remove: {from: web, replicas: 1}"), 40);
  EXPECT_EQ(open_after("kill: rows, for: 2s"), 80);
  EXPECT_EQ(open_after("isolate: 'web[0]', for: 3s"), 80);
}

TEST(MaxConnections, KeepsTheConnectionOfAWaitingCommitAfterItsCallerHasLeft) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: web.save, timeout: 5s}
  web: {kind: service, on: {save: [{call: rows.write, timeout: 100ms, connections: {max: 5}}]}}
  rows: {kind: sql, like: postgresql, replicas: 2, replication: semi_sync, max_connections: 30}
run: {duration: 5.01s}
timeline: [{at: 1.01s, kill: "rows.shard[0].node[1]"}]
)");
  EXPECT_EQ(outcome.value("open_connections(rows)"), 30);
  EXPECT_EQ(outcome.failed("save", "time_out"), 30);
  EXPECT_NEAR(static_cast<double>(outcome.failed("save", "overloaded")), 80 - 30, 1);
}

TEST(MaxConnections, CountsThePoolOfABlockOnceAndAlsoFromAnotherRegion) {
  const std::string scenario = R"(
regions: {east: {}, west: {}}
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: web.save}
  web:
    kind: service
    replicas: 2
    on:
      save:
        - connections: {name: main, min: 8, max: 8}
          steps: [{call: rows.read}, {call: rows.write}]
      show: [{call: rows.read, connections: {name: main}}]
  rows: {kind: sql, region: west, shards: 2, max_connections: 16}
run: {duration: 5s}
)";
  EXPECT_EQ(warnings_about(scenario), "");
  const Outcome outcome = run(scenario);
  EXPECT_EQ(outcome.value("open_connections(rows)"), 2 * 2 * 8);  // servers, shards, pool
  EXPECT_EQ(outcome.failed("save"), 0);
}

Outcome open_with(const std::string& pool) {
  return run(fmt::format(R"(
components:
  users:
    kind: clients
    arrivals: {{constant: 10/s}}
    calls: rows.read
    connections: {{open: 5ms, open_work: 3ms, {}}}
  rows: {{kind: sql, read: 1ms}}
run: {{duration: 10.05s}}
)",
                         pool));
}

TEST(Connections, CostTimeAndWorkOfTheServerEachTimeTheyOpen) {
  const Outcome fresh = open_with("min: 0");
  EXPECT_NEAR(fresh.mean_ms("read"), (kHop + 3 + 5) + (kHop + 1), 0.01);
  EXPECT_NEAR(fresh.busy_ms("rows", "cores"), 100 * (3 + 1), 0.01);
  EXPECT_NEAR(open_with("min: 1").busy_ms("rows", "cores"), 3 + 100, 0.01);
  EXPECT_NEAR(open_with("idle_timeout: 150ms").busy_ms("rows", "cores"), 3 + 100, 0.01);
  EXPECT_NEAR(open_with("idle_timeout: 50ms").busy_ms("rows", "cores"), 100 * (3 + 1), 0.01);
}

/// Measures from 70 s on, when each connection of the start has reached an age of 66 s.
Outcome multiplexed(const std::string& pool, const std::string& event) {
  return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 100/s}}, calls: web.page}}
  web:
    kind: service
    replicas: 100
    on: {{page: [{{call: api.get, connections: {{max: 1, multiplex: true{}}}}}]}}
  api: {{kind: service, replicas: 2, on: {{get: [{{wait: 900ms}}]}}}}
run: {{duration: 80s, warm_up: 70s}}
timeline: [{{at: 2s, {}}}]
)",
                         pool,
                         event));
}

TEST(Connections, StayWithTheirInstancesUntilTheirMaximumAge) {
  const std::string growth = "add: {to: api, replicas: 2}";
  const Outcome stuck = multiplexed("", growth);
  EXPECT_EQ(stuck.arrived_at("api[2]", "get") + stuck.arrived_at("api[3]", "get"), 0);
  EXPECT_THAT(stuck.result.warnings(),
              Contains(HasSubstr("2 of the 4 instances of api get no calls from web")));
  const Outcome renewed = multiplexed(", max_age: 60s", growth);
  // Each of the 100 callers chooses by itself: 25 connections, with a standard deviation of 4.3.
  for (const char* const instance : {"api[0]", "api[1]", "api[2]", "api[3]"}) {
    EXPECT_NEAR(static_cast<double>(renewed.arrived_at(instance, "get")) / 10.9, 25, 3 * 4.3);
  }
  EXPECT_EQ(renewed.decisions(DecisionType::kRetiredConnection), 100);
  EXPECT_EQ(renewed.failed("page"), 0);
}

TEST(Connections, LeaveAnInstanceThatDiesOrIsRemovedAndDoNotReturn) {
  for (const char* const event : {"kill: 'api[1]', for: 10s", "remove: {from: api, replicas: 1}"}) {
    const Outcome outcome = multiplexed("", event);
    EXPECT_EQ(outcome.arrived_at("api[1]", "get"), 0) << event;
    EXPECT_EQ(outcome.failed("page"), 0) << event;
  }
}

TEST(Connections, CarryManyCallsAtOnceWithMultiplex) {
  const Outcome outcome = run(R"(
components:
  users:
    kind: clients
    arrivals: {constant: 100/s}
    calls: api.get
    connections: {max: 1, multiplex: true}
  api: {kind: service, on: {get: [{wait: 500ms}]}}
run: {duration: 5s}
)");
  EXPECT_NEAR(outcome.max_ms("get"), 500 + kHop, 0.5);
}

TEST(Connections, OfANamedPoolHaveItsTimeoutInEachStep) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 1/s}, calls: web.page}
  web:
    kind: service
    on:
      page:
        - parallel:
            - {call: rows.read, connections: {name: main, max: 1, timeout: 5ms}}
            - {call: rows.read, connections: {name: main}}
  rows: {kind: sql, read: 10ms}
run: {duration: 5.5s}
)");
  EXPECT_EQ(outcome.failed("page", "time_out"), 5);
}

TEST(Connections, ReportKeysThatCannotAct) {
  const auto mistakes = [](const std::string& step) {
    return mistakes_in("components:\n  web: {kind: service, on: {page: [" + step +
                       "]}}\n  rows: {kind: sql}\n");
  };
  EXPECT_THAT(mistakes("{call: rows.read, hedge_after: 1ms, connections: {max_age: 1s}}"),
              HasSubstr("do not use the connections"));
  EXPECT_THAT(mistakes("{steps: [{call: rows.read}], connections: {multiplex: true}}"),
              HasSubstr("a block holds a connection alone"));
  EXPECT_THAT(mistakes("{steps: [{work: 1ms}], connections: {max_age: 1s}}"),
              HasSubstr("this block makes no call"));
  EXPECT_THAT(mistakes("{call: web.page, shards: all}"), HasSubstr("takes no call to all shards"));
  EXPECT_THAT(mistakes("{call: rows.read, shards: all, keys: [1, 2]}"),
              HasSubstr("either shards or keys"));
}

Outcome scatter(const std::string& store, const std::string& timeline = "[]") {
  return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 10/s}}, calls: web.page}}
  web: {{kind: service, on: {{page: [{{call: rows.read, shards: all}}]}}}}
  rows: {{kind: sql, shards: 8, read: 5ms, {}}}
run: {{duration: 5.05s}}
timeline: {}
)",
                         store,
                         timeline));
}

TEST(CallToAllShards, ReachesEachShardOnceAndAtTheSameTime) {
  for (const char* const store :
       {"shard_by: modulo", "shard_by: ring", "shard_by: range, rows: 8"}) {
    const Outcome outcome = scatter(store);
    for (int shard = 0; shard < 8; ++shard) {
      EXPECT_EQ(outcome.arrived_at(fmt::format("rows.shard[{}].node[0]", shard), "read"), 50)
          << store;
    }
    EXPECT_NEAR(outcome.mean_ms("page"), 2 * kHop + 5, 0.02) << store;
  }
}

TEST(CallToAllShards, FailsWithOneShard) {
  EXPECT_EQ(scatter("cores: 1", "[{at: 0s, kill: 'rows.shard[5]'}]").failed("page"), 50);
}

}  // namespace
}  // namespace napkin::components
