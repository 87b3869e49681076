#include <string>

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

/// Three quarters of the users live near the east.
std::string world(const std::string& rest) {
  return R"(regions: {east: {zones: 2}, west: {}}
places:
  boston: {share: 75%, latency: {east: 10ms, west: 40ms}}
  denver: {latency: {east: 30ms, west: 5ms}}
)" + rest;
}

TEST(Places, ShareTheLoadOfClientsExactly) {
  for (const std::string arrivals : {"constant: 400/s", "each_user: 2.5s"}) {
    const Outcome outcome = run(world(R"(components:
  users: {kind: clients, users: 1k, arrivals: {)" +
                                      arrivals + R"(}, calls: web.page}
  web: {kind: service, region: east, on: {page: []}}
run: {duration: 10.001s}
)"));
    EXPECT_EQ(outcome.arrived("page"), 4000);
    EXPECT_NEAR(static_cast<double>(outcome.component("users.boston").sent.at("page")), 3000, 90);
    EXPECT_NEAR(outcome.min_ms("page"), 20, 0.1);
    EXPECT_NEAR(outcome.max_ms("page"), 60, 0.1);
  }
}

TEST(Places, ShareAClosedLoopAlsoAfterItHasGrown) {
  const Outcome outcome = run(world(R"(components:
  users: {kind: clients, population: 40, calls: web.page, timeout: 1h}
  web: {kind: service, region: east, on: {page: [{wait: 1h}]}}
run: {duration: 2s}
timeline: [{at: 1s, set: users.population, to: 100}]
)"));
  EXPECT_EQ(outcome.arrived("page"), 100);
  EXPECT_NEAR(static_cast<double>(outcome.component("users.denver").sent.at("page")), 25, 2);
}

TEST(Places, GetTheMessagesOfTheirOwnUsers) {
  const Outcome outcome = run(world(R"(components:
  users: {kind: clients, users: 1k, arrivals: {each_user: 1s}, calls: web.ring}
  web: {kind: service, region: west, on: {ring: [{publish: users.deliver}]}}
run: {duration: 1.0001s}
)"));
  EXPECT_NEAR(outcome.min_ms("deliver"), 10, 0.1);  // from denver and back
  EXPECT_NEAR(outcome.max_ms("deliver"), 80, 0.1);
  EXPECT_NEAR(outcome.mean_ms("deliver"), 0.75 * 80 + 0.25 * 10, 1.5);
}

TEST(Places, OutliveARegionOrAZoneWithTheirName) {
  for (const std::string fault : {"kill: east",
                                  "kill: east, power_fails: false",
                                  "isolate: east",
                                  "kill: \"east.zone[0]\""}) {
    const Outcome outcome = run(world(R"(components:
  users: {kind: clients, arrivals: {constant: 100/s},
          requests: [{call: names.get, share: 50%}, {call: names.put, share: 50%}]}
  names: {kind: dns, to: [web], ttl: 4s, check: {every: 1s}}
  web: {kind: service, regions: {east: 2, west: 2}, on: {get: [], put: []}}
run: {duration: 30s}
timeline: [{at: 5s, )" + fault + "}]\n"));
    for (const char* const name : {"get", "put"}) {
      EXPECT_GT(outcome.operation(name).failures.total(5s, 10s), 20) << fault;
      EXPECT_EQ(outcome.operation(name).failures.total(16s, 30s), 0) << fault;
    }
  }
}

TEST(Places, LetEachControllerScaleTheCopyOfItsRegion) {
  const Outcome outcome = run(world(R"(components:
  users: {kind: clients, arrivals: {constant: 400/s}, calls: names.page}
  names: {kind: dns, to: [front]}
  front: {kind: balancer, regions: [east, west], to: [web.page]}
  web: {kind: service, regions: [east, west], cores: 1, on: {page: [{work: 3ms}]}}
  scaler: {kind: controller, regions: [east, west], every: 2s, watch: utilisation(web), keep: 32%,
           change: web.replicas}
run: {duration: 20s}
)"));
  EXPECT_EQ(outcome.component("web.east").instances.size(), 3);
  EXPECT_EQ(outcome.component("web.west").instances.size(), 1);
}

TEST(Places, ReportTheirMistakes) {
  const std::string users =
      "components: {users: {kind: clients, arrivals: {constant: 1/s}, calls: web.a}, web: {kind: "
      "service, on: {a: []}";
  EXPECT_THAT(mistakes_in(world(users + ", region: boston}}")),
              HasSubstr("boston is a place of users"));
  const auto with = [&users](const std::string& places) {
    return mistakes_in("regions: {east: {}}\nplaces: " + places + "\n" + users + "}}");
  };
  EXPECT_THAT(with("{a: {share: 50%}}"), HasSubstr("do not add up to 100%"));
  EXPECT_THAT(with("{a: {share: 100%}, b: {}}"),
              HasSubstr("leave nothing for the places without one"));
  EXPECT_THAT(with("{a: {latency: {eats: 1ms}}}"), HasSubstr("did you mean \"east\"?"));
  EXPECT_THAT(with("{a: {latency: {east: 0ms}}}"), HasSubstr("at least 10us"));
  EXPECT_THAT(with("{east: {}}"), HasSubstr("cannot be the name of a place"));
  EXPECT_EQ(with("{a: {}, b: {share: 0%}}"), "");
}

}  // namespace
}  // namespace napkin::components
