#include <string>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

/// Senders in the west write to all users, whose phones ask for their inbox after a push.
Outcome chat(const std::string& keys, const std::string& timeline) {
  return run(R"(regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 30ms}]
places: {boston: {latency: {east: 5ms}}, denver: {latency: {west: 5ms}}}
components:
  senders: {kind: clients, region: west, arrivals: {constant: 50/s}, calls: api.send,
            key: {uniform: {low: 0, high: 200}}}
  api:
    kind: service
    region: west
    on: {send: [{call: inboxes.add},
                {call: push.push, user: key, ignore_failure: true, timeout: 200ms}]}
  inboxes: {kind: lists, region: west}
  phones: {kind: clients,
           on: {wake: [{call: inboxes.take, key: user, as: new}, {return: ok, value: new}]}}
  names: {kind: dns, to: [push], ttl: 2s, check: {every: 1s}}
  push: {kind: push_service, regions: {east: 2, west: 2}, users: 200, connected: 200,
         deliver: phones.wake,
         on_connect: phones.wake, reconnect_after: 1s)" +
             keys + R"(}
  screens: {kind: checker, promise: once, stale_for: 12s, writes: [senders.send],
            reads: [phones.wake],
            read_key: user}
run: {duration: 40s}
timeline: )" +
             timeline + "\n");
}

TEST(PushRegions, HoldTheUsersOfTheNearestPlaceAndPassPushesOn) {
  const Outcome outcome = chat("", "[]");
  EXPECT_NEAR(outcome.sum("push.east", "connections"), 100, 2);
  EXPECT_EQ(outcome.sum("push.east", "connections") + outcome.sum("push.west", "connections"), 200);
  EXPECT_EQ(outcome.sum("push.west", "wasted") + outcome.sum("push.east", "wasted"), 0);
  EXPECT_GT(outcome.value("checked_answers(screens)"), 1980);
  EXPECT_EQ(outcome.value("wrong_answers(screens)"), 0);
}

TEST(PushRegions, TakeTheUsersOfADeadRegionWithTheirMissedMessages) {
  for (const std::string keys : {"", ", protocol: long_polling"}) {
    for (const std::string fault : {", power_fails: false", "", ", power_fails: false, for: 15s"}) {
      // Only heartbeats show a power failure. The default ones need more than the checker allows.
      const Outcome outcome =
          chat(keys + ", client: {check: {every: 1s}}", "[{at: 5s, kill: east" + fault + "}]");
      const double connected =
          outcome.sum("push.east", "connections") + outcome.sum("push.west", "connections");
      EXPECT_NEAR(connected, 200, keys.empty() ? 0 : 6) << keys << fault;
      EXPECT_GT(outcome.value("checked_answers(screens)"), 1900) << keys << fault;
      EXPECT_EQ(outcome.value("wrong_answers(screens)"), 0) << keys << fault;
    }
  }
}

TEST(PushDevices, OutliveTheServerThatStandsForThem) {
  const Outcome outcome = run(R"(components:
  senders: {kind: clients, arrivals: {constant: 50/s}, calls: push.push, users: 100}
  phones: {kind: service, replicas: 2, on: {deliver: [{work: 1ms}]}}
  push: {kind: push_service, replicas: 2, users: 100, connected: 100, deliver: phones.deliver,
         reconnect_after: 1s, client: {check: {every: 1s}}}
run: {duration: 40s, warm_up: 30s}
timeline: [{at: 1s, kill: "phones[0]"}, {at: 2s, kill: "push[0]"}]
)");
  EXPECT_EQ(outcome.sum("push", "connections"), 100);
}

TEST(PushDevices, StopDiallingASilentServer) {
  const Outcome outcome = run(R"(components:
  phones: {kind: clients, arrivals: {constant: 20/s}, calls: push.connect, users: 100, timeout: 200ms}
  push: {kind: push_service, replicas: 2, users: 100, connected: 0, deliver: phones.deliver}
run: {duration: 40s, warm_up: 20s}
timeline: [{at: 0s, kill: "push[0]", power_fails: true}]
)");
  EXPECT_LT(outcome.operation("connect").tally.error_ratio(), 0.25);  // half would go there
}

TEST(PushRegions, KnowThatAUserOfADeadRegionWasOffline) {
  const Outcome outcome = run(R"(regions: {east: {}, west: {}}
places: {boston: {latency: {east: 5ms}}}
components:
  phones: {kind: clients, on: {deliver: []}}
  senders: {kind: clients, region: west, arrivals: {constant: 100/s}, calls: push.push, users: 100}
  names: {kind: dns, to: [push]}
  push: {kind: push_service, regions: [east, west], users: 100, connected: 25,
         deliver: phones.deliver,
         reconnect_after: 1h}
run: {duration: 20s}
timeline: [{at: 0s, kill: east, power_fails: false}]
)");
  EXPECT_NEAR(outcome.operation("push").tally.error_ratio(), 0.25, 0.03);
}

TEST(PushRegions, WarnIfTheirUsersDiffer) {
  const Outcome outcome = run(R"(regions: {east: {}, west: {}}
components:
  phones: {kind: clients, regions: [east, west], arrivals: {constant: 10/s}, calls: push.push}
  names: {kind: dns, regions: [east, west], to: [push]}
  push: {kind: push_service, regions: [east, west], deliver: phones.deliver}
run: {duration: 1s}
)");
  EXPECT_THAT(outcome.result.warnings(),
              testing::Contains(testing::HasSubstr("have different users")));
}

}  // namespace
}  // namespace napkin::components
