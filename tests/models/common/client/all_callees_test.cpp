// The client of names, functions and distant servers, and one that keeps a demoted primary.
#include <string>

#include <fmt/format.h>

#include "tests/scenario_run.h"

namespace napkin::components {

namespace {

TEST(AllCallees, ConnectingTakesARoundTrip) {
  const auto with = [](const char* timeout) {
    return run(fmt::format(R"(
regions: {{east: {{}}, west: {{}}}}
links: [{{between: [east, west], latency: 45ms}}]
components:
  users: {{kind: clients, arrivals: {{constant: 20/s}}, calls: api.get}}
  api: {{kind: service, region: west, client: {{connect_timeout: {}}}, on: {{get: [{{work: 1ms}}]}}}}
run: {{duration: 5s}}
)",
                           timeout));
  };
  EXPECT_EQ(with("10ms").completed("get"), 0);
  EXPECT_NEAR(with("100ms").mean_ms("get"), 181, 1);
}

TEST(AllCallees, APoolKeepsADemotedPrimaryUntilItsConnectionsEnd) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 20/s}, calls: app.save, timeout: 5s}
  app:
    kind: service
    replicas: 4
    on: {save: [{call: db.write, connections: {min: 5, max: 5, max_age: 2min}}]}
  db:
    {kind: sql, replicas: 2, fail_over_after: 5s, discovery_takes: 5s,
     client: {next_server: false, eject_for: 0s, timeouts: 0}}
run: {duration: 4min}
timeline: [{at: 30s, kill: "db.shard[0].primary", for: 7s}]
)");
  EXPECT_GT(outcome.operation("save").failures.total(60s, 120s), 600);
  EXPECT_EQ(outcome.operation("save").failures.total(180s, 240s), 0);
}

TEST(AllCallees, AFunctionOutlivesEachSilentZone) {
  for (int zone = 0; zone < 3; ++zone) {
    const Outcome outcome = run(fmt::format(R"(
regions: {{east: {{zones: 3}}}}
components:
  users: {{kind: clients, arrivals: {{poisson: 10/s}}, calls: fn.get}}
  fn: {{kind: service, replicas: 3, on_demand: {{concurrency: 20}}, on: {{get: [{{work: 1ms}}]}}}}
timeline: [{{at: 3s, isolate: "east.zone[{}]"}}]
run: {{duration: 60s}}
)",
                                            zone));
    EXPECT_EQ(outcome.operation("get").failures.total(20s, 60s), 0) << zone;
    EXPECT_GT(outcome.operation("get").completions.total(20s, 60s), 350) << zone;
  }
}

Outcome behind_names(const std::string& outer, const std::string& inner) {
  return run(fmt::format(R"(
components:
  users: {{kind: clients, arrivals: {{constant: 10/s}}, calls: outer.get}}
  outer: {{kind: dns, ttl: 5s, {}}}
  inner: {{kind: dns, ttl: 5s, check: {{every: 1s}}, to: [{}]}}
  web: {{kind: service, on: {{get: [{{work: 1ms}}]}}}}
  spare: {{kind: service, on: {{get: [{{work: 1ms}}]}}}}
timeline: [{{at: 20s, kill: web}}]
run: {{duration: 60s}}
)",
                         outer,
                         inner));
}

TEST(AllCallees, ANameMayLeadToAName) {
  const Outcome outcome = behind_names("to: [inner.get, spare.get]", "web.get");
  EXPECT_GT(outcome.arrived_at("web[0]", "get"), 70);
  EXPECT_EQ(outcome.operation("get").failures.total(0s, 20s), 0);
  EXPECT_EQ(outcome.operation("get").failures.total(35s, 60s), 0);
  EXPECT_THAT(behind_names("to: [inner.get]", "outer.get").result.warnings(),
              testing::Contains(testing::HasSubstr("lead to each other")));
}

TEST(AllCallees, ANameLeadsToANameFromEachRegion) {
  for (const char* const keys : {"", "region: west,"}) {
    const Outcome outcome = run(fmt::format(R"(
regions: {{east: {{}}, west: {{}}}}
links: [{{between: [east, west], latency: 5ms}}]
components:
  near: {{kind: clients, region: east, arrivals: {{constant: 10/s}}, calls: outer.get}}
  far: {{kind: clients, region: west, arrivals: {{constant: 10/s}}, calls: outer.get}}
  outer: {{kind: dns, {0} to: [inner.get]}}
  inner: {{kind: dns, {0} to: [web.get]}}
  web: {{kind: service, on: {{get: [{{work: 1ms}}]}}}}
run: {{duration: 10s}}
)",
                                            keys));
    EXPECT_GT(outcome.arrived_at("web[0]", "get"), 195) << keys;
  }
}

TEST(AllCallees, TheCallerOfANameMayTryItsNextAddress) {
  const std::string both = "to: [web.get, spare.get]";
  EXPECT_GT(behind_names(both, "web.get").failed("get"), 10);
  EXPECT_EQ(behind_names(both + ", client: {next_server: true}", "web.get").failed("get"), 0);
}

}  // namespace

}  // namespace napkin::components
