#include <string>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::Not;

/// Sixty users call three replicas without a pause, with five keys.
std::string holding(const std::string& resources, const std::string& steps) {
  return R"(
run: {duration: 10s}
components:
  users: {kind: clients, population: 60, think_time: 0s, calls: web.get, timeout: 1min,
          key: {uniform: {low: 0, high: 5}}}
  web: {kind: service, replicas: 3, resources: )" +
         resources + ", on: {get: [" + steps + "]}}\n";
}

double holds_at_once(const std::string& resource, const std::string& arguments = "") {
  const Outcome outcome =
      run(holding("{a: " + resource + "}", "{hold: a, " + arguments + "steps: [{wait: 10ms}]}"));
  return static_cast<double>(outcome.completed("get")) / 1000;
}

TEST(Hold, HasItsCapacityOnceInEachScope) {
  EXPECT_NEAR(holds_at_once("{scope: component}"), 1, 0.01);
  EXPECT_NEAR(holds_at_once("{scope: component, capacity: 7}"), 7, 0.01);
  EXPECT_NEAR(holds_at_once("{scope: component, capacity: 7}", "amount: 2, "), 3, 0.01);
  EXPECT_NEAR(holds_at_once("{scope: key}", "key: 7, "), 1, 0.01);
  // By chance, one of several queues is empty now and then.
  EXPECT_NEAR(holds_at_once("{}"), 2.9, 0.1);
  EXPECT_NEAR(holds_at_once("{scope: key}"), 4.8, 0.2);
  EXPECT_NEAR(holds_at_once("{scope: component}", "mode: shared, "), 600 / (10 + kHop), 0.2);
}

/// A report reads from 20 s to 29 s, and a migration asks for the table at 25 s.
Outcome with_migration(const std::string& patience) {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: db.query, timeout: 1min}
  analyst: {kind: clients, arrivals: {every: 20s}, calls: db.report, timeout: 1min}
  deploy: {kind: clients, arrivals: {every: 25s}, calls: db.alter, timeout: 1min}
  db:
    kind: service
    resources: {table: {}}
    on:
      query: [{hold: table, mode: shared, timeout: 1min, steps: [{wait: 1ms}]}]
      report: [{hold: table, mode: shared, steps: [{wait: 9s}]}]
      alter: [{hold: table, steps: [{wait: 10ms}], )" +
             patience + "}]\nrun: {duration: 39s}\n");
}

TEST(Hold, ReadersWaitBehindAWriterUntilItGivesUp) {
  EXPECT_NEAR(with_migration("timeout: 1h").max_ms("query"), 4010, 15);
  const Outcome impatient = with_migration("timeout: 500ms");
  EXPECT_NEAR(impatient.max_ms("query"), 500, 15);
  EXPECT_EQ(impatient.failed("alter", "time_out"), 1);
  const Outcome again = with_migration("timeout: 500ms, retry: {retries: 20}");
  EXPECT_NEAR(again.max_ms("query"), 500, 15);
  EXPECT_EQ(again.completed("alter"), 1);
}

std::string nested(const std::string& outer, const std::string& inner) {
  return "{hold: " + outer + ", steps: [{wait: {exponential: 1ms}}, {hold: " + inner +
         ", steps: [{wait: 1ms}]}]}";
}

std::string either(const std::string& one, const std::string& other) {
  return "{branch: [{share: 50%, steps: [" + one + "]}, {share: 50%, steps: [" + other + "]}]}";
}

auto warnings_of_holds(const std::string& resources, const std::string& steps) {
  return run(holding(resources, steps)).result.warnings();
}

TEST(Hold, ReportsADeadlock) {
  EXPECT_THAT(warnings_of_holds("{a: {}, b: {}}", either(nested("a", "b"), nested("b", "a"))),
              Contains(HasSubstr("hold a and wait for b, while others hold b and wait for a")));
  EXPECT_THAT(
      warnings_of_holds("{a: {scope: key}}", nested("a, key: key + 10", "a, key: 15 - key")),
      Contains(HasSubstr("hold a and wait for another key of a")));
  // The second one lasts to the end of the run.
  for (const std::string hold : {"a", "a, timeout: 1h"}) {
    EXPECT_THAT(warnings_of_holds("{a: {scope: component, capacity: 60}}", nested(hold, hold)),
                Contains(HasSubstr("hold a and wait for more of a")));
  }
  const std::string reader = nested("a, mode: shared", "a, mode: shared");
  EXPECT_THAT(warnings_of_holds("{a: {}}", either(reader, "{hold: a, steps: [{wait: 1ms}]}")),
              Contains(HasSubstr("deadlock")));
}

TEST(Hold, AWaitThatCanEndIsNoDeadlock) {
  const std::string brief = "{hold: a, timeout: 1ms, steps: [{wait: 2ms}]}";
  for (const auto& [resources, steps] :
       {std::pair("{a: {scope: component, capacity: 61}}", nested("a", "a, timeout: 1ms")),
        std::pair("{a: {capacity: 9}, b: {}}", nested("a", "b, timeout: 1ms")),
        std::pair("{a: {}}", fmt::format("{{parallel: [{0}, {0}]}}", brief))}) {
    const Outcome outcome = run(holding(resources, steps));
    EXPECT_GT(outcome.failed("get", "time_out"), 0) << steps;
    EXPECT_THAT(outcome.result.warnings(), Not(Contains(HasSubstr("deadlock")))) << steps;
  }
}

TEST(Hold, ACrashReleasesItAndAPauseDoesNot) {
  const std::string system = holding("{a: {scope: component}}", "{hold: a, steps: [{wait: 10ms}]}");
  EXPECT_NEAR(
      static_cast<double>(run(system + "timeline: [{at: 5s, kill: \"web[0]\"}]").completed("get")),
      1000,
      3);
  EXPECT_NEAR(
      static_cast<double>(run(system + "timeline: [{at: 5s, pause: \"web[0]\"}]").completed("get")),
      505,
      10);
}

TEST(Hold, ADeadlineOfItsBlockReleasesIt) {
  const Outcome outcome = run(holding("{a: {scope: component}}",
                                      either("{hold: a, deadline: 500ms, steps: [{wait: 1h}]}",
                                             "{hold: a, timeout: 1min, steps: [{wait: 1ms}]}")));
  EXPECT_GT(outcome.completed("get"), 200);
  EXPECT_LT(outcome.max_ms("get"), 600);
}

TEST(Hold, AnAmountBeyondTheCapacityFailsAtOnce) {
  const Outcome outcome =
      run(holding("{a: {capacity: 3}}", "{hold: a, amount: key, steps: [{wait: 10ms}]}"));
  EXPECT_GT(outcome.failed("get", "overloaded"), 500);
  EXPECT_THAT(outcome.result.warnings(), Contains(HasSubstr("exceeds the whole capacity of a")));
}

TEST(Hold, TheBusiestKeyIsTheBottleneck) {
  const Outcome outcome = run(R"(
run: {duration: 60s}
components:
  crowd: {kind: clients, arrivals: {poisson: 500/s}, calls: web.get}
  fans: {kind: clients, arrivals: {poisson: 60/s}, calls: web.get, key: 7}
  web: {kind: service, replicas: 4, resources: {row: {scope: key}}, on: {get: [{hold: row, steps: [{wait: 10ms}]}]}}
)");
  const Bottleneck found = outcome.result.bottleneck.value_or(Bottleneck{});
  EXPECT_EQ(found.resource, "row");
  EXPECT_NEAR(found.level, 0.6, 0.03);
}

TEST(Hold, IsTheCauseAtEveryReplicaAlsoBehindAFullPool) {
  for (const std::string pool : {"", "connections: {max: 10}, "}) {
    const Outcome outcome = run(R"(
run: {duration: 20s}
expect: [p99(get) < 100ms]
components:
  users: {kind: clients, arrivals: {poisson: 500/s}, calls: web.get}
  web: {kind: service, replicas: 4, resources: {slots: {capacity: 4, scope: component}},
        on: {get: [{)" + pool + "hold: slots, steps: [{wait: 10ms}]}]}}\n");
    EXPECT_EQ(outcome.result.causes.at(0).advice, "web.resources.slots.capacity=8") << pool;
  }
}

TEST(Hold, NamesItsMistakes) {
  for (const auto& [step, words] :
       {std::pair("{hold: b, steps: [{wait: 1ms}]}", "there is no resource"),
        std::pair("{wait: 1ms}", "no step holds"),
        std::pair("{hold: a, wait: 1ms}", "expected the steps that hold"),
        std::pair("{hold: a, key: 1, steps: [{wait: 1ms}]}", "all keys share this resource"),
        std::pair("{hold: a, mode: shared, amount: 2, steps: [{wait: 1ms}]}", "mode: exclusive"),
        std::pair("{mode: shared, wait: 1ms}", "only allowed with hold")}) {
    EXPECT_THAT(mistakes_in(holding("{a: {}}", step)), HasSubstr(words));
  }
}

}  // namespace
}  // namespace napkin::components
