// A cache returns the reply that it stored: a value, a list, a version and a size.
#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

/// Reads three friends ten times and looks at each of them. The cache `near` is in the memory of
/// the service, or a component.
Outcome read_friends(const std::string& holds, const std::string& components) {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.friends, users: 1}
  web:
    kind: service
    )" + holds +
             R"(
    on:
      friends:
        - {call: near.get, as: friends}
        - {for_each_of: friends, steps: [{call: looks.add, key: item}]}
        - {return: ok, value: friends, bytes: friends.bytes}
      read:
        - {call: lists.add, value: 5}
        - {call: lists.add, value: 6}
        - {call: lists.add, value: 7}
        - {call: lists.newest, as: friends}
        - {return: ok, value: friends, bytes: 1kB}
  lists: {kind: lists}
  looks: {kind: counters}
)" + components +
             "run: {duration: 1.05s}\nexpect: [completed(looks.add) == 30]\n");
}

TEST(CacheReplies, AreTheListsThatTheStoreReturned) {
  const std::string cache = "near: {kind: cache, warm: empty, behind: {call: web.read}}";
  const std::string copies =
      "near: {kind: cache, warm: empty, copies: 2, replicas: 3, behind: {call: web.read}}";
  for (const Outcome& outcome : {read_friends("holds: {" + cache + "}", ""),
                                 read_friends("", "  " + cache + "\n"),
                                 read_friends("", "  " + copies + "\n")}) {
    EXPECT_EQ(outcome.completed("friends"), 10);
    EXPECT_EQ(outcome.result.expectations.at(0).value, 30) << "each friend each time";
    EXPECT_LE(outcome.arrived_at("web[0]", "read"), 1);
  }
}

TEST(CacheReplies, AreTheListsAndVersionsThatCallersPut) {
  for (const bool is_held : {false, true}) {
    const std::string cache = "near: {kind: cache, warm: empty}";
    const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.go, users: 1}
  web:
    kind: service
    )" + (is_held ? "holds: {" + cache + "}" : std::string()) +
                                R"(
    on:
      go:
        - {call: rows.write, key: 1}
        - {call: rows.read, key: 1, as: row}
        - {call: near.put, key: 1, value: row}
        - {call: near.get, key: 1, as: cached}
        - branch:
            - {when: row.version < 1, steps: [{fail: unavailable}]}
            - {when: cached.version != row.version, steps: [{fail: unavailable}]}
            - steps: []
        - {call: lists.add, key: 2, value: 5}
        - {call: lists.add, key: 2, value: 6}
        - {call: lists.newest, key: 2, as: list}
        - {call: near.put, key: 2, value: list}
        - {call: near.get, key: 2, as: found}
        - {for_each_of: found, steps: [{call: looks.add, key: item}]}
  rows: {kind: sql, rows: 10}
  lists: {kind: lists}
  looks: {kind: counters}
)" + (is_held ? "" : "  " + cache + "\n") +
                                "run: {duration: 1.05s}\nexpect: [completed(looks.add) == 20]\n");
    EXPECT_EQ(outcome.completed("go"), 10);
    EXPECT_EQ(outcome.result.expectations.at(0).value, 20);
  }
}

TEST(CacheReplies, OfLostLeasesReachTheCallerOfACopy) {
  // Each read of the store overlaps with a deletion, so no server keeps its list.
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 20/s}, calls: web.go, users: 1}
  web:
    kind: service
    on:
      go:
        - parallel:
            - steps:
                - {call: near.get, as: found}
                - {for_each_of: found, steps: [{call: looks.add, key: item}]}
            - steps: [{wait: 10ms}, {call: near.delete}]
      read:
        - {call: lists.add, value: 1}
        - {call: lists.add, value: 2}
        - {call: lists.newest, as: list}
        - {wait: 20ms}
        - {return: ok, value: list}
  near: {kind: cache, warm: empty, replicas: 2, copies: 2, lease: 1s, behind: {call: web.read}}
  lists: {kind: lists}
  looks: {kind: counters}
run: {duration: 2.02s}
expect: [completed(looks.add) == 80]
)");
  EXPECT_GE(outcome.completed("go"), 39);
  EXPECT_EQ(outcome.result.expectations.at(0).value, 2 * outcome.completed("go"));
}

TEST(CacheReplies, DoNotHaveTheRingOfAStore) {
  // Nodes that do not own a key add their ring to the reply. It is not a list.
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: web.go, users: 100}
  web:
    kind: service
    holds: {near: {kind: cache, warm: empty, behind: {call: store.get}}}
    on:
      go:
        - {call: near.get, as: first}
        - {call: cache.get, as: second}
        - {call: name.get, as: third}
        - {for_each_of: [first, second, third], steps: [{call: looks.add}]}
  cache: {kind: cache, warm: empty, behind: {call: name.get}}
  name: {kind: dns, to: [store.get]}
  store: {kind: key_value, nodes: 10, rows: 1k}
  looks: {kind: counters}
run: {duration: 2s}
)");
  EXPECT_GT(outcome.completed("go"), 190);
}

TEST(CacheReplies, OfSeveralKeysAreJoined) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {every: 1s}, calls: web.go}
  web:
    kind: service
    on:
      go:
        - {call: lists.add, key: 1, value: 5}
        - {call: lists.add, key: 2, value: 6}
        - {call: lists.add, key: 2, value: 7}
        - {call: cache.get, keys: [1, 2], as: found}
        - {for_each_of: found, steps: [{call: looks.add, key: item}]}
        - {call: orders.write, key: 1, value: 5}
        - {call: orders.write, key: 2, value: 6}
        - {call: orders.write, key: 2, value: 7}
        - {call: orders.scan, keys: [1, 2], as: rows}
        - {for_each_of: rows, steps: [{call: looks.add, key: item}]}
  cache: {kind: cache, warm: empty, replicas: 3, behind: {call: lists.newest}}
  lists: {kind: lists}
  orders: {kind: sql, shards: 3, tables: {orders: {sorted: true}}}
  looks: {kind: counters}
run: {duration: 1.5s}
expect: [completed(looks.add) == 6]
)");
  EXPECT_EQ(outcome.result.expectations.at(0).value, 6);
}

TEST(CacheReplies, OfASortedTableAndThroughABalancerAreLists) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 10/s}, calls: web.go, users: 1}
  web:
    kind: service
    on:
      go:
        - {call: orders.write, value: 5}
        - {call: orders.write, value: 6}
        - {call: orders.scan, as: found}
        - {for_each_of: found, steps: [{call: looks.add, key: item}]}
        - {call: front.list, as: passed}
        - {for_each_of: passed, steps: [{call: looks.add, key: item}]}
  api: {kind: service, on: {list: [{call: orders.scan, as: found}, {return: ok, value: found}]}}
  front: {kind: balancer, to: [api.list]}
  orders: {kind: sql, tables: {orders: {sorted: true}}}
  looks: {kind: counters}
run: {duration: 1.05s}
expect: [completed(looks.add) == 40]
)");
  EXPECT_EQ(outcome.result.expectations.at(0).value, 40);
}

}  // namespace
}  // namespace napkin::components
