#include "models/common/embedded/holds.h"

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

/// The same steps with `ids` in the memory of each replica, or on a server.
std::string scenario(bool is_held) {
  const std::string ids = "ids: {kind: snowflake}";
  return R"(
components:
  users: {kind: clients, users: 100, arrivals: {constant: 1k/s}, calls: web.post}
  web:
    kind: service
    replicas: 2
    cores: 4
)" + (is_held ? "    holds: {" + ids + "}\n" : "") +
         R"(    on:
      post:
        - {call: ids.next, as: post, retry: {retries: 3, base: 10ms}}
        - {call: posts.add, key: user, value: post.value}
  posts: {kind: lists, length: 1M}
)" + (is_held ? "" : "  " + ids + "\n") +
         R"(run: {duration: 5s}
)";
}

TEST(Holds, NeedsNoChangeOfTheSteps) {
  for (const bool is_held : {true, false}) {
    const Outcome outcome = run(scenario(is_held));
    EXPECT_NEAR(static_cast<double>(outcome.completed("post")), 5000, 2);
    EXPECT_NEAR(outcome.value("posts.shard[0]", "items"), 5000, 2) << "each id is new";
  }
}

TEST(Holds, SendsNoMessage) {
  const Outcome held = run(scenario(true));
  const Outcome apart = run(scenario(false));
  EXPECT_LT(held.result.events, apart.result.events * 3 / 4);
  EXPECT_LT(held.max_ms("post"), apart.min_ms("post"));
}

TEST(Holds, NeedsNoEventForACall) {
  const auto events_with = [](const std::string& steps) {
    return run(R"(
components:
  users: {kind: clients, users: 100, arrivals: {constant: 1k/s}, calls: web.get}
  web: {kind: service, holds: {likes: {kind: counters}}, on: {get: [)" +
               steps + R"(]}}
run: {duration: 1s}
)")
        .result.events;
  };
  EXPECT_EQ(events_with("{work: 1ms}, {call: likes.add}, {repeat: 9, steps: [{call: likes.add}]}"),
            events_with("{work: 1ms}"));
}

TEST(Holds, IsEmptyAfterACrash) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, users: 1, arrivals: {constant: 100/s}, calls: web.get}
  web:
    kind: service
    holds: {seen: {kind: members}}
    on:
      get:
        - {call: seen.contains, not_found: [{call: pages.read}, {call: seen.add}]}
  pages: {kind: sql}
run: {duration: 10s}
timeline: [{at: 5s, kill: web, for: 100ms}]
)");
  EXPECT_EQ(outcome.arrived_at("pages.shard[0].node[0]", "read"), 2);
}

TEST(Holds, WaitsForTheNextTryWithoutAServer) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, users: 1, arrivals: {constant: 10/s}, timeout: 5s, calls: web.get}
  web:
    kind: service
    holds: {gate: {kind: limits, limit: 1, per: 1s}}
    on:
      get: [{call: gate.take, key: 1, retry: {retries: 1000, base: 100ms, cap: 100ms}}]
run: {duration: 10s}
)");
  EXPECT_NEAR(static_cast<double>(outcome.completed("get")), 10, 1);
}

TEST(Holds, ReportsMistakes) {
  const std::string mistakes = mistakes_in(R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: web.get}
  web:
    kind: service
    holds:
      likes: {kind: counters, shards: 4}
      rows: {kind: sql}
    on: {get: [{call: likes.add}]}
)");
  EXPECT_THAT(mistakes, testing::HasSubstr("unknown key \"shards\""));
  EXPECT_THAT(mistakes, testing::HasSubstr("\"sql\" is not a structure"));
  EXPECT_THAT(mistakes_in(R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: web.get}
  web: {kind: service, holds: {likes: {kind: counters}}, on: {get: [{call: likes.ad}]}}
)"),
              testing::HasSubstr("did you mean \"add\"?"));
  EXPECT_THAT(mistakes_in(R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: web.get}
  web: {kind: service, holds: {likes: {kind: counters}}, on: {get: [{call: likes.add}]}}
  likes: {kind: counters}
)"),
              testing::HasSubstr("there is also a component \"likes\""));
}

/// A thousand readers a second of one page, on two servers, which may keep it for a second.
Outcome near_cache(const std::string& cache, const std::string& steps) {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 1k/s}, calls: web.get, users: 1}
  web: {kind: service, replicas: 2, )" +
             cache + "on: {get: [" + steps + R"(]}}
  posts: {kind: counters, start: 7}
run: {duration: 10s}
expect: ["rate(posts.read) < 1/s"]
)");
}

TEST(Holds, ACacheInEachReplicaReadsWhatIsBehindIt) {
  const std::string holds =
      "holds: {near: {kind: cache, warm: empty, ttl: 1s, behind: {call: posts.read}}}, ";
  const std::string check =
      "branch: [{when: post != 7, steps: [{fail: unavailable}]}, {steps: []}]";
  const Outcome with = near_cache(holds, "{call: near.get, as: post}, {" + check + "}");
  const Outcome without = near_cache("", "{call: posts.read, as: post}, {" + check + "}");
  EXPECT_NEAR(*with.result.expectations.at(0).value, 2, 0.2) << "one a second for each replica";
  EXPECT_NEAR(*without.result.expectations.at(0).value, 1000, 1);
  EXPECT_EQ(with.failed("get"), 0);
  EXPECT_EQ(without.failed("get"), 0);
}

TEST(Holds, ACacheMayBeOnTheDeviceOfEachUser) {
  const Outcome outcome = run(R"(
components:
  users:
    kind: clients
    arrivals: {constant: 100/s}
    users: 10
    key: {constant: 1}
    holds: {browser: {kind: cache, behind: {call: web.page}}}
    on: {open: [{call: browser.get}]}
    calls: users.open
  web: {kind: service, on: {page: [{return: ok, bytes: 10kB}]}}
run: {duration: 10s}
)");
  EXPECT_EQ(outcome.arrived_at("web[0]", "page"), 10);
}

TEST(Holds, ACacheIsToldWhatItCannotDo) {
  const auto mistakes = [](const std::string& keys, const std::string& step) {
    return mistakes_in(
        "components:\n  db: {kind: sql}\n  web: {kind: service, holds: {near: {kind: cache, " +
        keys + "}}, on: {get: [" + step + "]}}\n");
  };
  EXPECT_THAT(mistakes("behind: {call: db.read, write: db.write}", "{call: near.get}"),
              testing::HasSubstr("call the store in a step"));
  EXPECT_THAT(mistakes("behind: {call: db.read}", "{call: near.get, keys: [1, 2]}"),
              testing::HasSubstr("write for_each_of"));
  EXPECT_THAT(mistakes("behind: {call: dba.read}", "{call: near.get}"),
              testing::HasSubstr("did you mean"));
  EXPECT_THAT(mistakes("lease: 1s", "{call: near.get}"), testing::HasSubstr("add behind"));
}

/// Each second, a user asks twice for the same page: 100 ms apart, and `steps` may wait longer. The
/// site takes 300 ms.
std::string lease_scenario(const std::string& lease, const std::string& steps) {
  return R"(
components:
  users:
    kind: clients
    arrivals: {constant: 1/s}
    users: 1
    key: {constant: 1}
    holds: {browser: {kind: cache, ttl: 250ms, )" +
         lease + R"(behind: {call: web.page}}}
    on: {open: [{parallel: [{call: browser.get}, {steps: [{wait: 100ms}, )" +
         steps + R"(]}]}]}
    calls: users.open
  web: {kind: service, on: {page: [{wait: 300ms}, {return: ok, bytes: 10kB}]}}
run: {duration: 10.9s}
)";
}

TEST(Holds, WithALeaseASecondRequestWaitsForTheObjectOfTheFirst) {
  const auto pages = [](const std::string& lease) {
    const Outcome outcome = run(lease_scenario(lease, "{call: browser.get}"));
    EXPECT_EQ(outcome.failed("open"), 0);
    return outcome.arrived_at("web[0]", "page");
  };
  EXPECT_EQ(pages(""), 20);
  EXPECT_EQ(pages("lease: 1s, "), 10);
}

TEST(Holds, AnotherRequestTakesOverTheLeaseOfOneThatGaveUp) {
  // The first request ends after 200 ms, before the site has answered.
  const Outcome outcome = run(R"(
components:
  users:
    kind: clients
    arrivals: {constant: 1/s}
    users: 1
    key: {constant: 1}
    holds: {browser: {kind: cache, ttl: 100ms, lease: 1s, behind: {call: web.page}}}
    on:
      open:
        - parallel:
            - {deadline: 200ms, steps: [{call: browser.get}], ignore_failure: true}
            - {steps: [{wait: 100ms}, {call: browser.get}]}
    calls: users.open
  web: {kind: service, on: {page: [{wait: 300ms}, {return: ok, bytes: 10kB}]}}
run: {duration: 10.9s}
)");
  EXPECT_EQ(outcome.arrived_at("web[0]", "page"), 20);
  EXPECT_EQ(outcome.completed("open"), 10);
  EXPECT_NEAR(outcome.mean_ms("open"), 200 + 300, 5);
}

TEST(Holds, WithALeaseAnObjectThatWasReadBeforeAChangeIsNotKept) {
  const auto pages = [](const std::string& steps) {
    return run(lease_scenario("lease: 1s, ", steps)).arrived_at("web[0]", "page");
  };
  EXPECT_EQ(pages("{wait: 300ms}, {call: browser.get}"), 10);
  EXPECT_EQ(pages("{call: browser.delete}, {wait: 300ms}, {call: browser.get}"), 20);
}

}  // namespace
}  // namespace napkin::components
