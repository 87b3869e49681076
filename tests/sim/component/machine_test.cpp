// Components that share a machine: its vCPUs, disk and network card.
#include "sim/component/price_list.h"
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using ::testing::HasSubstr;

/// Two services, each with more work than a core can do, on a machine with these keys.
Outcome run_two_busy_services(const std::string& machine) {
  return run("machines: {box: " + machine + R"(}
components:
  users: {kind: clients, arrivals: {constant: 2k/s}, calls: web.get, timeout: 1min}
  others: {kind: clients, arrivals: {constant: 2k/s}, calls: api.put, timeout: 1min}
  web: {kind: service, machine: box, cores: 1, queue: 1M, on: {get: [{work: 1ms}]}}
  api: {kind: service, machine: box, cores: 1, queue: 1M, on: {put: [{work: 1ms}]}}
run: {duration: 10s}
)");
}

double per_second(const Outcome& outcome, std::string_view operation) {
  return static_cast<double>(outcome.completed(operation)) / 10;
}

TEST(Machine, RunsEachOfTwoThreadsOfACoreAtSixtyPercent) {
  const Outcome outcome = run_two_busy_services("{vcpus: 2}");
  EXPECT_NEAR(per_second(outcome, "get"), 600, 1);
  EXPECT_NEAR(per_second(outcome, "put"), 600, 1);
}

TEST(Machine, GivesEachThreadACoreWhileThereAreEnough) {
  for (const std::string machine : {"{vcpus: 4}", "{vcpus: 2, vcpu_is: core}"}) {
    const Outcome outcome = run_two_busy_services(machine);
    EXPECT_NEAR(per_second(outcome, "get"), 1000, 1) << machine;
  }
}

TEST(Machine, RunsThreadsAtTheMeasuredSpeeds) {
  const Outcome shared = run_two_busy_services("{vcpus: 2, shared_speed: 45%}");
  EXPECT_NEAR(per_second(shared, "get"), 450, 1);
  // Two of three vCPUs work, so the clock has fallen by half of the 20%.
  const Outcome slow = run_two_busy_services("{vcpus: 3, vcpu_is: core, full_clock: 80%}");
  EXPECT_NEAR(per_second(slow, "get"), 900, 1);
}

TEST(Machine, LetsThreadsTakeTurnsIfThereAreMoreThanVcpus) {
  const Outcome outcome = run_two_busy_services("{vcpus: 1}");
  EXPECT_NEAR(per_second(outcome, "get"), 500, 1);
  EXPECT_NEAR(outcome.instance("box[0]").resources.front().queue_mean, 1, 0.01);
}

// Two requests every 10 ms. They arrive together, so each of 1 ms takes 1 / 0.6 ms; the machine
// does 2 ms of work in 10 ms, of the 12 ms that two threads of a core do in that time.
TEST(Machine, CountsTheWorkThatItDoesAsShareOfItsCapacity) {
  const Outcome outcome = run(R"(
machines: {box: {vcpus: 2}}
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: web.get}
  others: {kind: clients, arrivals: {constant: 100/s}, calls: web.get}
  web: {kind: service, machine: box, on: {get: [{work: 1ms}]}}
run: {duration: 10s}
)");
  EXPECT_NEAR(outcome.mean_ms("get"), 0.5 + 1 / 0.6, 0.001);
  const ResourceResult& vcpus = outcome.instance("box[0]").resources.front();
  EXPECT_NEAR(vcpus.utilisation, 2.0 / 12, 0.001);
  EXPECT_EQ(vcpus.capacity, 2);
  EXPECT_NEAR(vcpus.busy.average(1) / 2, 2.0 / 12, 0.01);
  EXPECT_EQ(outcome.instance("web[0]").resources.front().capacity, 2);
}

TEST(Machine, DistributesTheInstancesOfAComponent) {
  const Outcome outcome = run(R"(
machines: {box: {vcpus: 1, count: 2}}
components:
  users: {kind: clients, population: 10, think_time: 0ms, calls: web.get}
  web: {kind: service, replicas: 2, balance: round_robin, machine: box, on: {get: [{work: 1ms}]}}
run: {duration: 10s}
)");
  EXPECT_NEAR(per_second(outcome, "get"), 2000, 2);
  EXPECT_NEAR(outcome.instance("box[1]").resources.front().utilisation, 1, 0.01);
}

TEST(Machine, DiesWithEverythingOnIt) {
  const Outcome outcome = run(R"(
machines: {box: {vcpus: 4, count: 2}}
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.get}
  others: {kind: clients, arrivals: {constant: 10/s}, calls: api.put}
  web: {kind: service, eject_for: 0s, machine: box, on: {get: [{work: 1ms}]}}
  api: {kind: service, eject_for: 0s, machine: box, on: {put: [{work: 1ms}]}}
run: {duration: 10.05s}
timeline: [{at: 2.05s, kill: "box[0]", for: 1s, power_fails: false},
           {at: 5.05s, kill: "box[1]", for: 1s}]
)");
  EXPECT_EQ(outcome.failed("get"), 10);
  EXPECT_EQ(outcome.failed("put"), 10);
}

TEST(Machine, SlowsDownWithEverythingOnIt) {
  const Outcome outcome = run(R"(
machines: {box: {vcpus: 4}}
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.get}
  web: {kind: service, machine: box, on: {get: [{work: 1ms}]}}
run: {duration: 10.05s}
timeline: [{at: 5.05s, slow: box, speed: 10%, for: 1s}, {at: 7s, pause: box, for: 50ms}]
)");
  EXPECT_NEAR(outcome.min_ms("get"), 0.5 + 1, 0.01);
  EXPECT_NEAR(outcome.mean_ms("get"), 0.5 + 1 + (10 * 9 + 49.75) / 100, 0.01);
}

TEST(Machine, FailsAsAWholeAtRandomTimes) {
  const Outcome outcome = run(R"(
machines: {box: {vcpus: 4, count: 2}}
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.get}
  web: {kind: service, replicas: 4, machine: box, on: {get: [{work: 1ms}]}}
run: {duration: 100s}
timeline: [{kill: box, mtbf: 10s, for: 1s}]
)");
  ASSERT_FALSE(outcome.result.timeline.empty());
  for (const TimelineEvent& event : outcome.result.timeline) {
    EXPECT_THAT(event.text, HasSubstr("box["));
  }
}

// Messages on the machine take 10 us, those of the users 250 us. The network card needs 100 us for
// a reply of 125 KB at 10 Gbps.
TEST(Machine, CarriesMessagesBetweenItsComponents) {
  const Outcome outcome = run(R"(
machines: {box: {vcpus: 4}}
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.get}
  web: {kind: service, machine: box, on: {get: [{work: 1ms}, {call: api.put}]}}
  api: {kind: service, machine: box, on: {put: [{work: 1ms}]}}
run: {duration: 10.05s}
)");
  EXPECT_NEAR(outcome.mean_ms("get"), 2 * 0.25 + 2 + 2 * 0.01, 0.001);
}

// A flush takes 10 ms and serves all writes that wait for it. The CPU works for 1 ms a write.
TEST(Machine, FlushesTheLogsOfAllDatabasesOnItsDisk) {
  const Outcome outcome = run(R"(
machines: {box: {vcpus: 4, vcpu_is: core, flush: 10ms}}
components:
  users: {kind: clients, arrivals: {constant: 500/s}, calls: rows.write}
  others: {kind: clients, arrivals: {constant: 500/s}, calls: more.write}
  rows: {kind: sql, machine: box, write: 1ms}
  more: {kind: sql, machine: box, write: 1ms}
run: {duration: 10s, warm_up: 1s}
)");
  EXPECT_NEAR(outcome.result.per_second(outcome.completed("write")), 1000, 2);
  EXPECT_LT(outcome.max_ms("write"), 0.5 + 1 + 2 * 10.1);
  EXPECT_NEAR(outcome.instance("box[0]").resources.front().utilisation, 0.25, 0.001);
  EXPECT_NEAR(outcome.instance("box[0]").resources.back().utilisation, 1, 0.01);
}

TEST(Machine, HasTheHardwareOfItsType) {
  const PriceItem* const type = find_machine_type("m7i.xlarge");
  ASSERT_NE(type, nullptr);
  EXPECT_EQ(type->machine->vcpus, 4);
  EXPECT_FALSE(type->machine->full_cores);
  EXPECT_GT(type->dollars, 0);
  const Outcome outcome = run(R"(
machines: {box: {type: m7g.large}}
components:
  users: {kind: clients, population: 10, think_time: 0ms, calls: web.get}
  web: {kind: service, machine: box, on: {get: [{work: 1ms}]}}
run: {duration: 10s}
)");
  EXPECT_NEAR(per_second(outcome, "get"), 2000, 2);
}

TEST(Machine, ExistsInEachRegionWhereComponentsUseIt) {
  const Outcome outcome = run(R"(
regions: {east: {}, west: {}}
machines: {box: {vcpus: 2}}
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.get}
  web: {kind: service, regions: [east, west], machine: box, on: {get: [{work: 1ms}]}}
  rows: {kind: key_value, nodes: 3, regions: {east: 2, west: 1}, machine: box}
run: {duration: 1s}
)");
  EXPECT_EQ(outcome.component("box.east").instances.size(), 1U);
  EXPECT_EQ(outcome.component("box.west").instances.size(), 1U);
}

TEST(Machine, ReportsWrongPlaces) {
  const std::string users = "  users: {kind: clients, arrivals: {constant: 1/s}, calls: web.get}\n";
  const std::string web = "  web: {kind: service, machine: bax, on: {get: [{work: 1ms}]}}\n";
  EXPECT_THAT(mistakes_in("machines: {box: {vcpus: 2}}\ncomponents:\n" + users + web),
              HasSubstr("did you mean \"box\"?"));
  EXPECT_THAT(mistakes_in("components:\n" + users + web),
              HasSubstr("write machines: {bax: {vcpus: 4}}"));
  EXPECT_THAT(mistakes_in("machines: {bax: {}}\ncomponents:\n" + users + web),
              HasSubstr("write vcpus: 4, or a machine type such as type: m7i.xlarge"));
  EXPECT_THAT(mistakes_in("machines: {bax: {type: m7i.xlarg}}\ncomponents:\n" + users + web),
              HasSubstr("did you mean \"m7i.xlarge\"?"));
  EXPECT_THAT(mistakes_in("machines: {web: {vcpus: 1}}\ncomponents:\n" + users + web),
              HasSubstr("cannot be the name of a machine"));
  EXPECT_THAT(mistakes_in("machines: {bax: {vcpus: 1}}\ncomponents:\n" + web +
                          "  users: {kind: clients, arrivals: {constant: 1/s}, calls: web.get, "
                          "machine: bax}\n"),
              HasSubstr("has no cores"));
}

}  // namespace
}  // namespace napkin::components
