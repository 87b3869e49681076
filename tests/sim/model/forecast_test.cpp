#include <set>
#include <string>
#include <vector>

#include "sim/model/steady_loads.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::ElementsAre;

std::vector<std::string> forecast(const std::string& text) {
  Diagnostics diagnostics;
  const ScenarioPlan plan = plan_of(text, diagnostics);
  diagnostics.throw_if_any();
  std::vector<std::string> overloads;
  for (const ResourceForecast& overload : forecast_overloads(plan)) {
    overloads.push_back(overload.in_words());
  }
  return overloads;
}

TEST(Forecast, LoadIsArrivalsTimesWorkOverCores) {
  EXPECT_THAT(forecast(R"(
components:
  users: {kind: clients, arrivals: {poisson: 130/s}, calls: a.get}
  a: {kind: service, cores: 2, on: {get: [{work: {exponential: 10ms}}, {work: 10ms}]}}
)"),
              ElementsAre("load 1.3 at a: 130 requests a second need 2.6 cores, it has 2"));
}

TEST(Forecast, FollowsCallsThroughTheLayers) {
  // 100/s, of which 30 % read twice: 60 reads/s of 20 ms on one core.
  EXPECT_THAT(forecast(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: front.get}
  front: {kind: balancer, to: [a.get]}
  a:
    kind: service
    on:
      get:
        - branch:
            - {share: 30%, steps: [{repeat: 2, steps: [{call: db.read}]}]}
            - {share: 70%, steps: [{work: 1ms}]}
  db: {kind: sql, cores: 1, read: 20ms}
)"),
              ElementsAre("load 1.2 at db: 60 requests a second need 1.2 cores, it has 1"));
}

TEST(Forecast, CountsRequestsThatComeBack) {
  // A fifth of the requests is served again: as if the rate were 1 / 0.8 times as high.
  EXPECT_THAT(forecast(R"(
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: a.get}
  a:
    kind: service
    cores: 1
    on:
      get:
        - work: 16ms
        - branch: [{share: 20%, steps: [{call: a.get}]}, {share: 80%}]
)"),
              ElementsAre("load 2 at a: 125 requests a second need 2 cores, it has 1"));
}

/// A loop between two components, with a server before it and one behind it.
std::vector<std::string> forecast_loop(const std::string& share_that_returns) {
  return forecast(R"(
params: {returns: )" +
                  share_that_returns + R"(}
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: front.get}
  front: {kind: service, on: {get: [{work: 1ms}, {call: a.get}]}}
  a: {kind: service, on: {get: [{repeat: 2, steps: [{call: b.get}]}]}}
  b:
    kind: service
    cores: 100
    on:
      get:
        - work: 1ms
        - branch:
            - {share: "{returns}", steps: [{call: a.get}]}
            - {share: "{1 - returns}", steps: [{call: db.read}]}
  db: {kind: sql, cores: 100, read: 1ms}
)");
}

TEST(Forecast, FindsALoopOfCallsThatGrows) {
  EXPECT_THAT(forecast_loop("49%"), ElementsAre());
  const auto grows =
      ElementsAre("load without limit at b: a loop of calls multiplies the requests",
                  "load without limit at db: a loop of calls multiplies the requests");
  EXPECT_THAT(forecast_loop("50%"), grows);  // the equations have no solution
  EXPECT_THAT(forecast_loop("60%"), grows);
}

TEST(Forecast, SolvesTheLoopsBesideOneThatGrows) {
  // Half of the requests for `again` return to it, so 100/s become 200/s, each with 10 ms.
  EXPECT_THAT(forecast(R"(
components:
  after: {kind: service, cores: 1, on: {get: [{work: 20ms}]}}
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: front.get}
  front: {kind: service, on: {get: [{call: again.get}, {call: grows.get}]}}
  again:
    kind: service
    cores: 1
    on:
      get:
        - work: 10ms
        - branch:
            - {share: 50%, steps: [{call: again.get}]}
            - {share: 50%, steps: [{call: after.get}]}
  grows:
    kind: service
    on:
      get:
        - work: 1ms
        - branch:
            - {share: 60%, steps: [{repeat: 2, steps: [{call: grows.get}]}]}
            - {share: 40%, steps: []}
)"),
              ElementsAre("load 2 at after: 100 requests a second need 2 cores, it has 1",
                          "load 2 at again: 200 requests a second need 2 cores, it has 1",
                          "load without limit at grows: a loop of calls multiplies the requests"));
}

TEST(Forecast, AReplicaAppliesOneWriteAfterTheOther) {
  EXPECT_THAT(
      forecast(R"(
components:
  users: {kind: clients, arrivals: {poisson: 600/s}, calls: db.write}
  db: {kind: sql, replicas: 2, cores: 8, write: 1ms, apply: 2ms}
)"),
      ElementsAre("load 1.2 at the log of db: 600 requests a second need 1.2 cores, it has 1 "
                  "(a server applies one write after the other)"));
}

TEST(Forecast, WorkersOfAQueueGetTheMessagesOfTheirRegion) {
  // 400 messages a second, of which a quarter is in east: 100 and 300 times 5 ms.
  EXPECT_THAT(
      forecast(R"(
regions: {east: {}, west: {}}
components:
  users: {kind: clients, region: west, arrivals: {poisson: 400/s}, calls: orders.publish}
  orders:
    kind: queue
    regions: {east: 1, west: 3}
    partitions: 8
    consumers: [{call: workers.ship, workers: 8}]
  workers: {kind: service, regions: [east, west], cores: 1, on: {ship: [{work: 5ms}]}}
)"),
      ElementsAre("load 1.5 at workers.west: 300 requests a second need 1.5 cores, it has 1"));
}

/// A component for the table below: called with each of its operations in turn.
constexpr const char* kLoaded[] = {
    "{kind: balancer, replicas: 2, cores: 1, to: [api.get], cost: 2ms}",
    "{kind: cache, replicas: 3, cores: 1, get: 4ms, put: 2ms}",
    "{kind: channel_service, cores: 1, users: 1000, users_online: 1000, members: 5, lookup: 1ms, "
    "per_member: 200us, push: phones.push}",
    "{kind: codes, cores: 1, work: 4ms}",
    "{kind: counters, shards: 2, cores: 1, work: 6ms}",
    "{kind: auto_increment, cores: 1, work: 4ms}",
    "{kind: block_store, cores: 1, work: 4ms}",
    "{kind: columns, cores: 1, work: 4ms}",
    "{kind: directory, nodes: 4, cores: 1, work: 4ms}",
    "{kind: documents, size: 1kB, cores: 1, work: 4ms}",
    "{kind: frequencies, cores: 1, work: 4ms}",
    "{kind: idempotency_keys, cores: 1, work: 4ms}",
    "{kind: journal, cores: 1, work: 4ms}",
    "{kind: limit_rules, rules: [{limit: 1000}], cores: 1, work: 4ms}",
    "{kind: payments, cores: 1, work: 4ms}",
    "{kind: sorted_sets, cores: 1, work: 4ms}",
    "{kind: tasks, cores: 1, work: 4ms}",
    "{kind: tickets, cores: 1, work: 4ms}",
    "{kind: uuids, cores: 1, work: 4ms}",
    "{kind: files, cores: 1, work: 4ms}",
    "{kind: folder, cores: 1, work: 4ms}",
    "{kind: frontier, cores: 1, work: 4ms}",
    "{kind: graph, users: 1000, cores: 1, work: 4ms}",
    "{kind: key_value, cores: 1, read: 2ms, write: 1ms}",
    "{kind: key_value, nodes: 5, n: 3, r: 1, w: 1, cores: 1, read: 2ms, write: 1ms}",
    "{kind: ledger, cores: 1, work: 4ms}",
    "{kind: limiter, limit: 1000, to: [api.get]}",
    "{kind: limits, limit: 1000, cores: 1, work: 4ms}",
    "{kind: lists, cores: 1, work: 4ms}",
    "{kind: feeds, cores: 1, work: 4ms}",
    "{kind: inboxes, cores: 1, work: 4ms}",
    "{kind: merger, cores: 1, work: 4ms}",
    "{kind: notices, cores: 1, work: 4ms}",
    "{kind: presence, cores: 1, work: 4ms}",
    "{kind: split_counters, cores: 1, work: 4ms}",
    "{kind: unread_posts, cores: 1, work: 4ms}",
    "{kind: members, cores: 1, work: 4ms}",
    "{kind: registry, cores: 1, work: 4ms}",
    "{kind: push_service, replicas: 2, cores: 1, users: 1000, connected: 1000, "
    "deliver: users.deliver, push: 3ms, connect: 2ms}",
    "{kind: queries, cores: 1, work: 4ms}",
    "{kind: queue, brokers: 2, cores: 1, publish: 3ms, deliver: 2ms, "
    "consumers: [{call: api.get, workers: 10}]}",
    "{kind: record, cores: 2, work: 4ms}",
    "{kind: robots, cores: 1, work: 4ms}",
    "{kind: service, replicas: 2, cores: 2, on: {get: [{work: 3ms}, {repeat: 2, steps: [{work: "
    "2ms}]}], put: [{work: 5ms}]}}",
    "{kind: snowflake, shards: 2, cores: 1, work: 6ms}",
    "{kind: sql, cores: 1, read: 3ms, write: 4ms}",
    "{kind: sql, shards: 2, replicas: 3, cores: 1, read: 3ms, write: 4ms, apply: 2ms}",
    "{kind: sql, replicas: 3, read_from: replicas, cores: 1, read: 6ms, write: 4ms, apply: 3ms}",
    "{kind: station, stations: 2, servers: 2, service: 9ms, classes: {small: {service: 4ms}, "
    "large: {}}}",
    "{kind: station, stations: 5, copies: 3, service: 4ms}",
    "{kind: suggestions, cores: 1, work: 4ms, add: 6ms}",
    "{kind: web, size: 1kB, cores: 1, work: 4ms}",
};

/// Mean utilisation of the servers that a forecast is about.
double measured_load(const Outcome& outcome, const ForecastLoad& forecast) {
  const std::vector<Profile::Servers>& servers = forecast.part->plan.profile.servers;
  const bool has_replicas = servers.size() > 1 && servers[1].instances > 0;
  const bool of_replicas = forecast.servers->role == "replicas";
  double sum = 0;
  double count = 0;
  for (const InstanceResult& instance : outcome.component(forecast.part->name).instances) {
    const bool is_first = instance.address.ends_with("node[0]");
    if (!has_replicas || is_first != of_replicas) {
      double busiest = 0;
      for (const ResourceResult& resource : instance.resources) {
        busiest =
            std::max(busiest, resource.role == ResourceRole::kHardware ? resource.utilisation : 0);
      }
      sum += busiest;
      ++count;
    }
  }
  return sum / count;
}

TEST(Forecast, IsTheUtilisationThatARunMeasures) {
  std::set<std::string> kinds;
  for (const std::string loaded : kLoaded) {
    const auto scenario = [&loaded](const std::string& operation) {
      return "components:\n  users: {kind: clients, users: 1000, arrivals: {constant: 100/s}, "
             "calls: x." +
             operation + "}\n  x: " + loaded + R"(
  api: {kind: service, cores: 8, on: {get: [{work: 1ms}]}}
  phones: {kind: push_service, cores: 8, users: 1000, connected: 1000, deliver: users.deliver}
run: {duration: 20s}
)";
    };
    Diagnostics ignored;
    const ScenarioPlan any = plan_of(scenario("none"), ignored);
    const ScenarioPlan::Part& part = *any.find_part("x");
    kinds.insert(part.kind);
    for (const Profile::Operation& operation : part.plan.profile.operations) {
      Diagnostics diagnostics;
      const ScenarioPlan plan = plan_of(scenario(operation.name), diagnostics);
      ASSERT_TRUE(diagnostics.empty()) << render(diagnostics);
      const Outcome outcome = run(scenario(operation.name));
      const bool knows_calls = operation.precision != Profile::Precision::kLowerBound;
      for (const ForecastLoad& forecast : forecast_loads(Traffic(plan))) {
        const double measured = measured_load(outcome, forecast);
        const double tolerance = 0.01 * forecast.load + 0.0005;
        EXPECT_GE(measured, forecast.load - tolerance)
            << forecast.name() << " by " << operation.name << " of " << loaded;
        if (knows_calls || forecast.part == plan.find_part("x")) {
          EXPECT_LE(measured, forecast.load + tolerance)
              << forecast.name() << " by " << operation.name << " of " << loaded;
        }
      }
    }
  }
  for (const ComponentKind* const kind : ComponentKinds::all()) {
    Diagnostics ignored;  // of required keys
    const Profile profile = kind->read(Node(), ReadContext(ignored), {}).profile;
    EXPECT_TRUE(kinds.contains(kind->name) || profile.servers.empty())
        << kind->name << " has servers, and no row in the table";
  }
}

TEST(Forecast, ClosedLoopsAdaptAndStableSystemsAreQuiet) {
  EXPECT_TRUE(forecast(R"(
components:
  users: {kind: clients, population: 1000, calls: a.get}
  a: {kind: service, cores: 1, on: {get: [{work: 10ms}]}}
)")
                  .empty());
  EXPECT_TRUE(forecast(R"(
components:
  users: {kind: clients, population: 1000, calls: a.get}
  others: {kind: clients, arrivals: {poisson: 99/s}, calls: a.get}
  a: {kind: service, cores: 1, on: {get: [{work: 10ms}]}}
)")
                  .empty());
}

TEST(Forecast, RequestsThatCauseThemselvesAreRefused) {
  EXPECT_THAT(mistakes_in(R"(
components:
  users: {kind: clients, arrivals: {poisson: 1/s}, calls: a.get}
  a: {kind: service, on: {get: [{work: 1ms}, {call: b.get}]}}
  b: {kind: service, on: {get: [{parallel: [{call: c.get}, {work: 1ms}]}]}}
  c: {kind: service, on: {get: [{publish: a.get}]}}
)"),
              ::testing::HasSubstr("endless loop of calls: a.get -> b.get -> c.get -> a.get"));
}

TEST(Forecast, ACircleThatAnOutcomeEndsIsAllowed) {
  EXPECT_EQ(mistakes_in(R"(
components:
  users: {kind: clients, arrivals: {poisson: 1/s}, calls: a.get}
  a: {kind: service, on: {get: [{branch: [{share: 50%, steps: [{call: b.get}]}, {share: 50%}]}]}}
  b: {kind: service, on: {get: [{call: a.get}]}}
)"),
            "");
}

}  // namespace
}  // namespace napkin::components
