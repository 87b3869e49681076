#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

/// Keys are written until 5 s. Then the timeline changes the nodes. The load has ended, so that
/// nothing but the change itself brings the keys to their new owners.
Outcome after_writes(const std::string& timeline, const std::string& keys = "") {
  return run(R"(
regions: {here: {}}
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: kv.put, users: 10000M}
  kv: {kind: key_value, nodes: 4, rows: 0, read: 1ms, write: 1ms, )" +
             keys + R"(}
run: {duration: 30s}
timeline:
  - {at: 5s, set: users.rate_factor, to: 0}
)" + timeline);
}

double moved(const Outcome& outcome) {
  return outcome.sum("kv", "moved");
}

void expect_complete(const Outcome& outcome) {
  EXPECT_GT(moved(outcome), 0);
  EXPECT_EQ(outcome.value("at_risk(kv)"), 0);  // every owner has the last version of each key
  EXPECT_EQ(outcome.value("lost(kv)"), 0);
  EXPECT_THAT(outcome.result.warnings(), IsEmpty());
}

TEST(KeyValueRingChange, AddedNodesGetWhatWasWrittenBefore) {
  const Outcome outcome = after_writes("  - {at: 6s, add: {to: kv, nodes: 2}}\n");
  expect_complete(outcome);
  EXPECT_EQ(outcome.component("kv").layout, "6 nodes");
}

TEST(KeyValueRingChange, RemovedNodesLeaveTheirKeysToTheOthers) {
  expect_complete(after_writes("  - {at: 6s, remove: {from: kv, nodes: 1}}\n"));
}

TEST(KeyValueRingChange, GoesOnAfterARestartOfAnyHost) {
  // The nodes begin to copy one second after the change begins.
  for (const char* const when : {"6.0005s", "6.5s", "7.002s", "7.005s"}) {
    // An old node, a new node, and all hosts including that of the operator.
    for (const char* const host : {"\"kv[0]\"", "\"kv[4]\"", "here"}) {
      SCOPED_TRACE(std::string(when) + " " + host);
      expect_complete(after_writes("  - {at: 6s, add: {to: kv, nodes: 2}}\n  - {at: " +
                                   std::string(when) + ", kill: " + host + ", for: 3s}\n"));
    }
  }
}

TEST(KeyValueRingChange, GoesOnWithoutOneHostOfTheControlGroup) {
  for (const char* const when : {"5s", "6.001s", "6.5s", "7.002s", "7.005s"}) {
    SCOPED_TRACE(when);
    expect_complete(after_writes("  - {at: 6s, add: {to: kv, nodes: 2}}\n  - {at: " +
                                 std::string(when) + ", kill: kv.control.leader}\n"));
  }
}

TEST(KeyValueRingChange, NeedsMostHostsOfTheControlGroup) {
  const auto with_one_host = [](const std::string& period) {
    return after_writes(
        "  - {at: 5s, kill: \"kv.control[0]\"}\n  - {at: 5s, kill: \"kv.control[1]\"" + period +
        "}\n  - {at: 6s, add: {to: kv, nodes: 2}}\n");
  };
  expect_complete(with_one_host(", for: 10s"));
  EXPECT_THAT(with_one_host("").result.warnings(), ElementsAre(HasSubstr("kv\" has not ended")));
}

TEST(KeyValueRingChange, TheLastOfSeveralOrdersHolds) {
  const Outcome outcome = after_writes(R"(
  - {at: 6s, add: {to: kv, nodes: 2}}
  - {at: 6.01s, add: {to: kv, nodes: 2}}
  - {at: 7s, remove: {from: kv, nodes: 3}}
)");
  expect_complete(outcome);
  EXPECT_EQ(outcome.component("kv").layout, "5 nodes");
}

TEST(KeyValueRingChange, ByGossipAllNodesHaveTheSameRingAfterSomePeriods) {
  expect_complete(after_writes("  - {at: 6s, add: {to: kv, nodes: 2}}\n", "topology: gossip"));
  expect_complete(after_writes("  - {at: 6s, remove: {from: kv, nodes: 1}}\n", "topology: gossip"));
  EXPECT_THAT(after_writes("  - {at: 29s, add: {to: kv, nodes: 2}}\n", "topology: gossip")
                  .result.warnings(),
              ElementsAre(HasSubstr("kv\" has not ended")));
}

TEST(KeyValueRingChange, ByGossipAllOwnersOfAKeyMayLeaveAtOnce) {
  expect_complete(after_writes(R"(
  - {at: 500ms, add: {to: kv, nodes: 2}}
  - {at: 6s, remove: {from: kv, nodes: 3}}
)",
                               "topology: gossip, n: 2, r: 1, w: 1"));
}

/// Nodes join on both sides of a broken link, while both sides write and read the same keys.
double violations_of(const std::string& topology) {
  return run(R"(
regions: {east: {}, west: {}}
links: [{between: [east, west], latency: 30ms}]
components:
  users:
    kind: clients
    regions: [east, west]
    arrivals: {poisson: 300/s}
    requests: [{call: kv.get, share: 50%}, {call: kv.put, share: 50%}]
    users: 200
  kv: {kind: key_value, regions: {east: 3, west: 3}, rows: 0, topology: )" +
             topology + R"(}
run: {duration: 20s}
expect: [violations(kv) == 0]
timeline:
  - {at: 3s, partition: [east, west], for: 10s}
  - {at: 4s, add: {to: kv, nodes: 4}}
)")
      .value("violations(kv)");
}

TEST(KeyValueRingChange, InAPartitionOnlyAControlGroupKeepsReadsRight) {
  EXPECT_EQ(violations_of("control_group"), 0);
  EXPECT_GT(violations_of("gossip"), 50);
}

TEST(KeyValueRingChange, WaitsForANodeThatIsDownAndSaysSo) {
  const Outcome outcome = after_writes(
      "  - {at: 6s, add: {to: kv, nodes: 2}}\n"
      "  - {at: 6.5s, kill: \"kv[0]\"}\n");
  EXPECT_THAT(outcome.result.warnings(), ElementsAre(HasSubstr("kv\" has not ended")));
  EXPECT_EQ(outcome.value("lost(kv)"), 0);
}

TEST(KeyValueRingChange, GoesOnWithoutANodeThatIsDownForLong) {
  for (const char* const when : {"5.5s", "6.0005s", "6.5s", "7.002s", "7.005s"}) {
    SCOPED_TRACE(when);
    const std::string dead = "  - {at: " + std::string(when) + ", kill: \"kv[0]\"}\n";
    const std::string add = "  - {at: 6s, add: {to: kv, nodes: 2}}\n";
    expect_complete(after_writes(dead + add, "dead_after: 2s"));
    // The operator removes the node.
    const Outcome removed = after_writes(
        dead + add + "  - {at: 15s, remove: {from: kv, nodes: 1}}\n", "dead_after: 2s");
    expect_complete(removed);
    EXPECT_EQ(removed.component("kv").layout, "5 nodes");
  }
}

TEST(KeyValueRingChange, ReplacesNodesThatDieOneAfterTheOther) {
  const std::string keys = "dead_after: 2s";
  expect_complete(after_writes(R"(
  - {at: 6s, kill: "kv[0]"}
  - {at: 7s, remove: {from: kv, nodes: 1}}
)",
                               keys));
  expect_complete(after_writes(R"(
  - {at: 6s, kill: "kv[0]"}
  - {at: 6s, remove: {from: kv, nodes: 1}}
  - {at: 14s, add: {to: kv, nodes: 1}}
  - {at: 20s, kill: "kv[1]"}
  - {at: 20s, remove: {from: kv, nodes: 1}}
)",
                               keys));
}

/// Some keys have only owners that are down. Stand-ins have the writes to them.
TEST(KeyValueRingChange, TheNextOwnersGetTheHintsForRemovedNodes) {
  const Outcome outcome = after_writes(R"(
  - {at: 0s, set: users.rate_factor, to: 0}
  - {at: 500ms, add: {to: kv, nodes: 3}}
  - {at: 3.5s, kill: "kv[4]"}
  - {at: 3.5s, kill: "kv[5]"}
  - {at: 3.5s, kill: "kv[6]"}
  - {at: 4s, set: users.rate_factor, to: 1}
  - {at: 6s, remove: {from: kv, nodes: 3}}
)",
                                       "n: 2, r: 1, quorum: sloppy, dead_after: 2s");
  expect_complete(outcome);
  for (const char* const node : {"kv[0]", "kv[1]", "kv[2]", "kv[3]"}) {
    EXPECT_EQ(outcome.value(node, "hints"), 0) << node;
  }
}

/// The coordinators send the copies that kv[0] and kv[1] missed at 20 a second, so these nodes get
/// most of them after they have handed their keys over.
TEST(KeyValueRingChange, PassesLateCopiesOnToTheNextOwners) {
  for (const std::string copies : {"n: 1", "n: 2"}) {
    const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: kv.put, users: 10000M, retry: {}}
  kv: {kind: key_value, nodes: 4, rows: 0, read: 1ms, write: 1ms, read_repair: never,
       hint_rate: 20/s, r: 1, w: 1, quorum: sloppy, )" +
                                copies + R"(}
run: {duration: 40s}
timeline:
  - {at: 3s, kill: "kv[0]", for: 2.5s}
  - {at: 3s, kill: "kv[1]", for: 2.5s}
  - {at: 5s, set: users.rate_factor, to: 0}
  - {at: 6s, add: {to: kv, nodes: 3}}
)");
    EXPECT_EQ(outcome.value("at_risk(kv)"), 0) << copies;
    EXPECT_EQ(outcome.value("lost(kv)"), 0) << copies;
    EXPECT_EQ(outcome.sum("kv", "hints"), 0) << copies;
  }
}

/// 1,500 copies of 499 keys. Three sevenths of them move, and each owner sends its copy.
TEST(KeyValueRingChange, CopiesTheKeysOnce) {
  const std::string add = "  - {at: 6s, add: {to: kv, nodes: 3}}\n";
  const double copies = 499 * 3 * 3 * 3.0 / 7;
  EXPECT_NEAR(moved(after_writes(add)), copies, 0.1 * copies);
  EXPECT_LT(moved(after_writes(add, "topology: gossip")), 1.7 * copies);
  // The others do not copy their keys again after the death of a node.
  const std::string dead = "  - {at: 6.0005s, kill: \"kv[1]\", for: 3s}\n";
  EXPECT_LT(moved(after_writes(add + dead, "dead_after: 2s")), 1.2 * copies);
}

TEST(KeyValueRingChange, NoticesANodeThatDiesWithoutATrace) {
  expect_complete(after_writes(R"(
  - {at: 21s, kill: "kv[0]", power_fails: true}
  - {at: 21s, add: {to: kv, nodes: 2}}
)",
                               "dead_after: 2s"));
}

TEST(KeyValueRingChange, ByGossipNobodyWaitsForANodeThatIsDown) {
  const Outcome outcome = after_writes(R"(
  - {at: 5.5s, kill: "kv[0]"}
  - {at: 6s, remove: {from: kv, nodes: 1}}
)",
                                       "topology: gossip");
  EXPECT_GT(moved(outcome), 400);
  EXPECT_THAT(outcome.result.warnings(), IsEmpty());
}

TEST(KeyValueRingChange, GoesOnSoonAfterANodeIsBack) {
  expect_complete(after_writes(R"(
  - {at: 24s, kill: "kv[0]", power_fails: true, for: 1s}
  - {at: 24s, add: {to: kv, nodes: 2}}
)"));
}

TEST(KeyValueRingChange, WaitsForDeadNodesIfTheOthersAreNotEnough) {
  const auto unfinished = ElementsAre(HasSubstr("kv\" has not ended"));
  // Its copy of a write may be the only one.
  const std::string one_copy = "r: 3, w: 1, dead_after: 2s";
  const std::string dead = "  - {at: 6s, kill: \"kv[0]\"}\n";
  const std::string add = "  - {at: 6s, add: {to: kv, nodes: 2}}\n";
  EXPECT_THAT(after_writes(dead + add, one_copy).result.warnings(), unfinished);
  expect_complete(
      after_writes(dead + add + "  - {at: 15s, remove: {from: kv, nodes: 1}}\n", one_copy));
  // Two nodes have no room for three copies of a key.
  const std::string more_dead = dead + "  - {at: 6s, kill: \"kv[1]\"}\n";
  const std::string remove = "  - {at: 7s, remove: {from: kv, nodes: 1}}\n";
  EXPECT_THAT(after_writes(more_dead + remove, "dead_after: 2s").result.warnings(), unfinished);
  // Both copies of a write may be on the dead nodes, and the operator has removed only one.
  const std::string six = "  - {at: 500ms, add: {to: kv, nodes: 2}}\n";
  EXPECT_THAT(after_writes(six + more_dead + remove, "dead_after: 2s").result.warnings(),
              unfinished);
  expect_complete(after_writes(six + more_dead + remove + remove, "dead_after: 2s"));
}

TEST(KeyValueRingChange, DoesNotAddUpTheTimesInWhichANodeIsDown) {
  const Outcome outcome = after_writes(R"(
  - {at: 6s, kill: "kv[0]", for: 2s}
  - {at: 6s, add: {to: kv, nodes: 1}}
  - {at: 25s, kill: "kv[0]"}
  - {at: 25s, add: {to: kv, nodes: 1}}
)",
                                       "dead_after: 10s");
  EXPECT_THAT(outcome.result.warnings(), ElementsAre(HasSubstr("kv\" has not ended")));
}

/// The other nodes refuse its calls until the change ends, so it must not coordinate meanwhile.
TEST(KeyValueRingChange, ANodeThatReturnsDuringALongCopyLearnsThatItIsLeftOut) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 50/s}, calls: kv.put}
  kv: {kind: key_value, nodes: 4, rows: 1M, copy_rate: 1MB/s, dead_after: 1s}
run: {duration: 30s}
timeline:
  - {at: 1s, kill: "kv[0]", power_fails: true, for: 8s}
  - {at: 1s, add: {to: kv, nodes: 1}}
expect: ["failed(put, after 15s) == 0"]
)");
  EXPECT_THAT(outcome.result.warnings(), testing::Contains(HasSubstr("add 1 to kv")));
  EXPECT_EQ(outcome.result.expectations.at(0).value, 0);
}

/// A node cannot reach the control group, but all clients and other nodes can reach it. It comes
/// back after the change.
TEST(KeyValueRingChange, ANodeWithAnOldRingBreaksNoPromise) {
  const Outcome outcome = run(R"(
components:
  users:
    kind: clients
    arrivals: {poisson: 500/s}
    requests: [{call: kv.get, share: 50%}, {call: kv.put, share: 50%}]
    users: 200
  kv: {kind: key_value, nodes: 4, rows: 0, dead_after: 1s}
run: {duration: 30s}
expect: [violations(kv) == 0]
timeline:
  - {at: 3s, partition: ["kv[0]", "kv.control[0]"], for: 15s}
  - {at: 3s, partition: ["kv[0]", "kv.control[1]"], for: 15s}
  - {at: 3s, partition: ["kv[0]", "kv.control[2]"], for: 15s}
  - {at: 4s, add: {to: kv, nodes: 3}}
  - {at: 24s, remove: {from: kv, nodes: 3}}
)");
  EXPECT_EQ(outcome.value("violations(kv)"), 0);
  EXPECT_EQ(outcome.value("lost(kv)"), 0);
  EXPECT_GT(outcome.value("kv[0]", "moved"), 0) << "it has joined again, and copies its keys";
  EXPECT_THAT(outcome.result.warnings(), IsEmpty());
}

TEST(KeyValueRingChange, NoAcknowledgedWriteIsLostWhileNodesComeAndGoAndFail) {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 200/s}, calls: kv.put, users: 300}
  kv: {kind: key_value, nodes: 4, rows: 0, hint_rate: 1k/s}
run: {duration: 60s}
timeline:
  - {at: 5s, add: {to: kv, nodes: 2}}
  - {at: 15s, remove: {from: kv, nodes: 3}}
  - {at: 25s, add: {to: kv, nodes: 4}}
  - {kill: kv, mtbf: 10s, mttr: 300ms, until: 35s}
  - {at: 40s, set: users.rate_factor, to: 0}
)",
                                seed);
    EXPECT_EQ(outcome.value("lost(kv)"), 0) << seed;
    EXPECT_EQ(outcome.value("at_risk(kv)"), 0) << seed;
    EXPECT_EQ(outcome.component("kv").layout, "7 nodes") << seed;
  }
}

}  // namespace
}  // namespace napkin::components
