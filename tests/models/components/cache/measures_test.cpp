// The measures of caches with servers of their own, and of caches that components hold.
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

/// A hundred pages of 1 kB, read in turn, in a cache for ten of them or for all.
Outcome read_pages(const std::string& keys, const std::string& expect, bool is_held) {
  const std::string cache =
      "near: {kind: cache, warm: empty, " + keys + ", behind: {call: db.read}}";
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, users: 100, calls: web.page}
  web: {kind: service, on: {page: [{call: near.get}]})" +
             (is_held ? ", holds: {" + cache + "}}\n" : "}\n  " + cache + "\n") +
             R"(  db: {kind: service, on: {read: [{return: ok, bytes: 1kB}]}}
run: {duration: 5.005s, warm_up: 1.5s}
expect: [)" + expect +
             "]\n");
}

TEST(CacheMeasures, AreTheSameForHeldCaches) {
  for (const std::string keys : {"capacity: 200", "memory: 10kB", "memory: 1MB"}) {
    const Outcome held = read_pages(keys, "hit_ratio(web.near) > 0%", true);
    const Outcome apart = read_pages(keys, "hit_ratio(near) > 0%", false);
    EXPECT_EQ(held.value("hit_ratio(web.near)"), apart.value("hit_ratio(near)")) << keys;
    for (const std::string measure : {"hit_ratio", "objects", "evicted"}) {
      EXPECT_EQ(held.value("web[0]", "near." + measure), apart.value("near[0]", measure)) << keys;
    }
    EXPECT_EQ(held.result.expectations.at(0).value, apart.result.expectations.at(0).value) << keys;
  }
}

TEST(CacheMeasures, CountEvictionsAndBytes) {
  const std::string expect = "evicted(near) > 0, stored(near) > 0B";
  const Outcome outcome = read_pages("memory: 10kB", expect, false);
  EXPECT_EQ(outcome.value("near[0]", "objects"), 10);
  EXPECT_EQ(outcome.value("near[0]", "stored"), 10000);
  // 350 reads, of which 10% find their page: a standard deviation of 5.6.
  EXPECT_NEAR(*outcome.result.expectations.at(0).value, 315, 20) << "one for each miss";
}

TEST(CacheMeasures, OfTheDevicesOfUsersAreAddedUp) {
  // Ten users read ten pages each, twice.
  const Outcome outcome = run(R"(
components:
  users:
    kind: clients
    arrivals: {constant: 100/s}
    users: 10
    key: {uniform: {low: 0, high: 10}}
    holds: {browser: {kind: cache, behind: {call: web.page}}}
    on: {open: [{call: browser.get}]}
    calls: users.open
  web: {kind: service, on: {page: [{return: ok}]}}
run: {duration: 20.005s}
)");
  EXPECT_NEAR(outcome.value("users", "browser.objects"), 100, 0.1);
  EXPECT_NEAR(outcome.value("hit_ratio(users.browser)"), 1 - 100.0 / 2000, 1e-4);
}

TEST(CacheMeasures, OutliveACrash) {
  const std::string cache =
      "holds: {near: {kind: cache, warm: empty, capacity: 10, behind: {call: db.read}}}";
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, users: 100, calls: web.page}
  web: {kind: service, )" + cache +
                              R"(, on: {page: [{call: near.get}]}}
  db: {kind: sql}
run: {duration: 10s}
timeline: [{at: 9.9s, kill: web, for: 1ms}]
expect: [evicted(near) > 900, "hit_ratio(web[0].near, 1s..5s) < 20%"]
)");
  EXPECT_GT(*outcome.result.expectations.at(0).value, 850);
  EXPECT_NEAR(*outcome.result.expectations.at(1).value, 0.1, 0.05);
}

TEST(CacheMeasures, NeedACache) {
  const std::string text = R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: web.page}
  web:
    kind: service
    holds: {seen: {kind: members}, near: {kind: cache}}
    on: {page: [{call: near.get}]}
expect: [hit_ratio()";
  EXPECT_THAT(mistakes_in(text + "web.seen) > 1%]\n"), HasSubstr("has no operation \"seen\""));
  EXPECT_THAT(mistakes_in(text + "seen) > 1%]\n"), HasSubstr("there is no operation"));
  EXPECT_THAT(mistakes_in(text + "web) > 1%]\n"), HasSubstr("write hit_ratio(web.near)"));
  EXPECT_EQ(mistakes_in(text + "near) > 1%]\n"), "");
}

}  // namespace
}  // namespace napkin::components
