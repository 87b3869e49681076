// Controllers: autoscaling, load ramps and guards, against values that follow from the load.
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::vector<std::string> changes_of(const Outcome& outcome) {
  std::vector<std::string> texts;
  for (const TimelineEvent& event : outcome.result.timeline) {
    texts.push_back(std::to_string(event.since.count() / 1'000'000'000) + "s: " + event.text);
  }
  return texts;
}

/// 400 requests a second of 10 ms each keep 4 servers busy.
Outcome run_fleet(const std::string& controller, const std::string& more = "") {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 400/s}, calls: web.get}
  web: {kind: service, replicas: 2, cores: 1, queue: 2, balance: round_robin,
        on: {get: [{work: 10ms}]}}
  fleet: {kind: controller, watch: utilisation(web), change: web.replicas, )" +
             controller + "}\nrun: {duration: 5min}\n" + more);
}

TEST(Controller, ChoosesTheSizeForTheWantedUtilisation) {
  EXPECT_THAT(
      changes_of(run_fleet("every: 15s, keep: 50%, takes: 45s")),
      ElementsAre("60s: set web.replicas to 4 (fleet)", "120s: set web.replicas to 8 (fleet)"));
}

TEST(Controller, StaysWithinItsLimits) {
  EXPECT_THAT(
      changes_of(run_fleet("keep: 50%, to: 5")),
      ElementsAre("15s: set web.replicas to 4 (fleet)", "30s: set web.replicas to 5 (fleet)"));
}

TEST(Controller, RemovesInstancesOnlyAfterTheCoolDown) {
  EXPECT_THAT(changes_of(run_fleet("every: 10s, keep: 50%, cool_down: 100s",
                                   "timeline: [{at: 55s, set: users.rate, to: 100/s}]")),
              ElementsAre(HasSubstr("users.rate"),
                          "10s: set web.replicas to 4 (fleet)",
                          "20s: set web.replicas to 8 (fleet)",
                          "120s: set web.replicas to 2 (fleet)"));
}

TEST(Controller, MakesItsRegionsEqualAfterTheTimelineHasGrownOne) {
  const Outcome outcome = run(R"(
regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 5ms}]
components:
  users: {kind: clients, arrivals: {constant: 240/s}, calls: web.get}
  web: {kind: service, regions: {east: 2, west: 2}, cores: 1, on: {get: [{work: 10ms}]}}
  fleet: {kind: controller, watch: utilisation(web), keep: 5%, change: web.replicas, from: 2, to: 3}
run: {duration: 2min}
timeline: [{at: 40s, add: {to: web.east, replicas: 6}}]
expect: ["instances(web.east, after 50s) == 3", "instances(web.west, after 50s) == 3"])");
  EXPECT_EQ(outcome.result.expectations.at(0).value, 3);
  EXPECT_EQ(outcome.result.expectations.at(1).value, 3);
}

// After 10 seconds, nearly 1,000 messages wait.
TEST(Controller, DividesALengthByTheNumberOfInstances) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: orders.publish}
  orders: {kind: queue, partitions: 100, consumers: [{call: worker.do, workers: 1}]}
  worker: {kind: service, on: {do: [{work: 1s}]}}
  fleet: {kind: controller, every: 10s, watch: length(orders), keep: 100, change: worker.replicas}
run: {duration: 19s}
)");
  EXPECT_THAT(changes_of(outcome), ElementsAre("10s: set worker.replicas to 10 (fleet)"));
}

// At most 100 requests a second are possible, so a queue grows between 90/s and 110/s.
TEST(Controller, RaisesTheLoadUntilTheLimitIsReached) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 1/s}, calls: web.get}
  web: {kind: service, cores: 1, on: {get: [{work: 10ms}]}}
  ramp:
    kind: controller
    every: 10s
    watch: p99(get)
    below: 50ms
    change: users.rate
    from: 70/s
    add: 20/s
    otherwise: 10/s
run: {duration: 60s}
)");
  EXPECT_THAT(changes_of(outcome),
              ElementsAre("0s: set users.rate to 70/s (ramp)",
                          "10s: set users.rate to 90/s (ramp)",
                          "20s: set users.rate to 110/s (ramp)",
                          "30s: set users.rate to 10/s (ramp)"));
}

TEST(Controller, ChangesNothingByWatching) {
  const auto fingerprint = [](const std::string& controller) {
    return run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.get}
  web: {kind: service, on: {get: [{work: {exponential: 10ms}}]}}
)" + controller +
               "run: {duration: 20s}")
        .result.fingerprint;
  };
  EXPECT_EQ(fingerprint(""),
            fingerprint("  guard: {kind: controller, every: 1s, watch: error_rate(get), below: 99%,"
                        " change: users.rate, otherwise: 0/s}\n"));
}

TEST(Controller, MakesInstancesThatFaultsMayName) {
  const std::string kill = "timeline: [{at: 200s, kill: 'web[7]', for: 5s}]";
  EXPECT_TRUE(run_fleet("keep: 50%", kill).result.expectations.empty());
  EXPECT_EQ(run_fleet("keep: 50%, to: 8, every: 4min", kill).result.expectations.size(), 1U);
}

TEST(Controller, ReportsMistakes) {
  const auto mistakes = [](const std::string& controller) {
    return mistakes_in(R"(
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, calls: web.get}
  web: {kind: service, on: {get: [{work: 10ms}]}}
  fleet: {kind: controller, )" +
                       controller + "}\n");
  };
  EXPECT_THAT(mistakes("watch: utilisation(web), keep: 50%, change: web.replicsa"),
              HasSubstr("did you mean \"replicas\""));
  EXPECT_THAT(mistakes("watch: utilisation(wep), keep: 50%, change: web.replicas"),
              HasSubstr("no operation, component or region \"wep\""));
  EXPECT_THAT(mistakes("watch: utilisation(web), keep: 5ms, change: web.replicas"),
              HasSubstr("5ms"));
  EXPECT_THAT(mistakes("watch: utilisation(web), change: web.replicas"),
              HasSubstr("expected one of keep, below, above and script"));
  EXPECT_THAT(mistakes("watch: queue_max(web), keep: 5, change: web.replicas"),
              HasSubstr("cannot watch the largest"));
  EXPECT_THAT(mistakes("watch: utilisation(web), keep: 50%, change: users.rate"),
              HasSubstr("keep needs a number of instances"));
  const std::string guard = "watch: p99(get), below: 1s, change: users.rate, otherwise: 1/s, ";
  EXPECT_THAT(mistakes(guard + "scale_up: {window: 1s}"), HasSubstr("scale_up needs keep"));
  EXPECT_THAT(mistakes(guard + "replace_after: 1s"), HasSubstr("needs a number of instances"));
  EXPECT_THAT(mistakes("watch: p99(get), keep: 1s, change: web.replicas, scale_up: {per: 1s}"),
              HasSubstr("per needs a limit"));
}

/// 24 requests a second of 100 ms each keep four servers 60% busy.
Outcome run_with_fault(const std::string& fault, const std::string& web = "cores: 1") {
  return run(R"(
regions: {eu: {zones: 2}}
machines: {box: {count: 8, type: m7i.large}}
components:
  users: {kind: clients, arrivals: {constant: 24/s}, calls: front.get}
  front: {kind: balancer, to: [web.get]}
  web: {kind: service, replicas: 4, queue: 5, on: {get: [{work: 100ms}]}, )" +
             web + R"(}
  fleet: {kind: controller, watch: utilisation(web), keep: 60%, change: web.replicas, takes: 5s}
run: {duration: 200s}
expect: ["failed(get, 100s..200s) == 0", "instances(web) == 4", "instances(web, 0s..25s) < 4"]
timeline: [{at: 20s, )" +
             fault + "}]");
}

void expect_recovery(const Outcome& outcome, const std::string& fault) {
  EXPECT_EQ(outcome.result.expectations.at(0).value, 0) << fault;
  EXPECT_EQ(outcome.result.expectations.at(1).value, 4) << fault;
  EXPECT_LT(outcome.result.expectations.at(2).value, 4) << fault;
}

TEST(Controller, ReplacesInstancesThatAreNotLive) {
  for (const std::string fault : {"kill: 'web[0]'",
                                  "kill: web",
                                  "kill: 'web[0]', power_fails: true",
                                  "pause: 'web[1]'",
                                  "isolate: 'web[1]'",
                                  "kill: 'eu.zone[1]'",
                                  "isolate: 'eu.zone[1]'"}) {
    expect_recovery(run_with_fault(fault), fault);
  }
}

// The next turn would be that of zone 0 and then of zone 1. The second fault finds no host to kill.
TEST(Controller, StartsInstancesInAZoneThatIsUp) {
  const std::string faults = "kill: 'eu.zone[1]'}, {at: 150s, kill: 'eu.zone[1]'";
  expect_recovery(run_with_fault(faults), faults);
  expect_recovery(run_with_fault(faults, "machine: box, cores: 1"), faults);
}

TEST(Controller, StartsNoInstanceInARegionThatIsDown) {
  EXPECT_EQ(run_with_fault("kill: eu").result.expectations.at(1).value, 0);
}

TEST(Controller, KeepsAnInstanceThatReturnsInTime) {
  EXPECT_EQ(run_with_fault("pause: 'web[0]', for: 12s").component("web").instances.size(), 4U);
}

// At least one instance or 50% in 30 s: 2 + 1, 3 + 2, 5 + 3.
TEST(Controller, LimitsItsSteps) {
  EXPECT_THAT(changes_of(run_fleet("keep: 50%, scale_up: {instances: 1, share: 50%, per: 30s}")),
              ElementsAre("15s: set web.replicas to 3 (fleet)",
                          "45s: set web.replicas to 5 (fleet)",
                          "75s: set web.replicas to 8 (fleet)"));
}

// The last recommendation of 8 is that of 60 s.
TEST(Controller, KeepsTheHighestRecommendationOfItsWindow) {
  EXPECT_THAT(
      changes_of(run_fleet("keep: 50%, cool_down: 0s, scale_down: {window: 2min, instances: 4}",
                           "timeline: [{at: 60s, set: users.rate, to: 100/s}]")),
      ElementsAre(HasSubstr("users.rate"),
                  "15s: set web.replicas to 4 (fleet)",
                  "30s: set web.replicas to 8 (fleet)",
                  "180s: set web.replicas to 4 (fleet)",
                  "195s: set web.replicas to 2 (fleet)"));
}

TEST(Controller, WaitsUntilItsWindowAgreesWithGrowth) {
  EXPECT_THAT(changes_of(run_fleet("keep: 50%, to: 4, scale_up: {window: 1min}")),
              ElementsAre("60s: set web.replicas to 4 (fleet)"));
}

}  // namespace
}  // namespace napkin::components
