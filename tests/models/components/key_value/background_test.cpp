// Background work of the nodes of a key-value store: they monitor each other, compare their copies,
// and stand in for each other.

#include "tests/scenario_run.h"

namespace napkin::components {
namespace {

using testing::HasSubstr;

/// Writes of 1,000 keys until 20 s, and 10 s without.
Outcome writes(const std::string& keys, const std::string& timeline) {
  return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 200/s}, calls: kv.put, users: 1k}
  kv: {kind: key_value, rows: 1k, read: 100us, write: 100us, )" +
             keys + R"(}
run: {duration: 30s}
timeline: [{at: 20s, set: users.rate_factor, to: 0}, )" +
             timeline + "]\n");
}

TEST(KeyValueMembership, NodesNoticeACrashWithoutRequests) {
  const auto seconds = [](const std::string& method) {
    return run(R"(
components:
  kv: {kind: key_value, nodes: 9, membership: )" +
               method + R"(}
run: {duration: 60s}
timeline: [{at: 10.1s, kill: "kv[3]", power_fails: true, for: 20s}]
)")
               .value("detection_time(kv)") /
           1e9;
  };
  // Of the other eight nodes, each pings one per second, and waits for the end of that second.
  EXPECT_GE(seconds("swim"), 0.9);
  EXPECT_LE(seconds("swim"), 8);
  EXPECT_NEAR(seconds("all_to_all"), 3, 1);       // three heartbeats are missing
  EXPECT_NEAR(seconds("heartbeats"), 11 + 1, 3);  // 3 + 2 x 4 periods, plus the gossip delay
}

TEST(KeyValueMembership, SwimNeedsLessTrafficThanHeartbeatsToAll) {
  const auto bytes = [](const std::string& method) {
    const Outcome outcome =
        run("components: {kv: {kind: key_value, nodes: 30, membership: " + method +
            "}}\nrun: {duration: 10s}\n");
    return outcome.value("kv[0]", "gossip_bytes");
  };
  EXPECT_EQ(bytes("calls"), 0);
  EXPECT_NEAR(bytes("all_to_all"), 29 * 28 * 10, 29 * 28);
  EXPECT_LT(bytes("swim"), bytes("all_to_all") / 5);
}

TEST(KeyValueAntiEntropy, FindsWritesThatNobodyKeptForANode) {
  const std::string down = R"({at: 5s, kill: "kv[1]", for: 5s})";
  const std::string forgetful = "nodes: 5, hints_max: 0, read_repair: never";
  EXPECT_GT(writes(forgetful, down).value("at_risk(kv)"), 20);
  const Outcome outcome = writes(forgetful + ", compare_every: 1s", down);
  EXPECT_EQ(outcome.value("at_risk(kv)"), 0);
  // 3/5 of the writes of 5 s and of the second in which the others avoid it.
  EXPECT_GT(outcome.sum("kv", "repaired"), 300);
}

TEST(KeyValueAntiEntropy, FillsADiskThatWasLost) {
  const std::string lost = R"({at: 5s, kill: "kv[1]", for: 1s, disk_lost: true})";
  for (const char* const depth : {"0", "12"}) {
    const Outcome outcome =
        writes("nodes: 5, compare_every: 1s, tree_depth: " + std::string(depth), lost);
    EXPECT_EQ(outcome.value("at_risk(kv)"), 0) << depth;
    EXPECT_EQ(outcome.value("lost(kv)"), 0) << depth;
    EXPECT_GT(outcome.value("restore_time(kv)"), 1e9) << depth;
    EXPECT_LT(outcome.value("restore_time(kv)"), 5e9) << depth;
  }
}

/// The last key is the first one that did not exist at the start.
TEST(KeyValueAntiEntropy, FillsADiskWithNewKeysToo) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: kv.put, users: 11}
  kv: {kind: key_value, nodes: 3, rows: 10, compare_every: 100s}
run: {duration: 20s}
timeline:
  - {at: 5s, set: users.rate_factor, to: 0}
  - {at: 6s, kill: "kv[1]", for: 1s, disk_lost: true}
)");
  EXPECT_EQ(outcome.value("at_risk(kv)"), 0);
}

TEST(KeyValueAntiEntropy, NeedsProcessorTimeForTheCopiesThatItRepairs) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: kv.put, users: 1k}
  kv: {kind: key_value, rows: 0, cores: 1, read: 10ms, write: 10us, hints_max: 0, compare_every: 1s}
run: {duration: 20s}
timeline: [{at: 5s, kill: "kv[1]", for: 5s}, {at: 10s, set: users.rate_factor, to: 0}]
)");
  // kv[2] is the first to compare its copies with those of kv[1]. Writes alone need 0.1%.
  EXPECT_GT(outcome.instance("kv[2]").resources.front().utilisation, 0.1);
}

TEST(KeyValueAntiEntropy, FillsADiskAlthoughMessagesAreLost) {
  for (const std::string versions : {"last_writer", "vector_clock"}) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: kv.put, users: 1k}
  kv: {kind: key_value, nodes: 5, n: 2, r: 1, rows: 100, compare_every: 100s, timeout: 200ms,
       versions: )" + versions + R"(}
run: {duration: 30s}
timeline:
  - {at: 10s, set: users.rate_factor, to: 0}
  - {at: 12s, kill: "kv[1]", for: 1s, disk_lost: true}
  - {at: 13s, degrade: ["kv[1]"], loss: 10%, for: 6s}
)",
                                  seed);
      EXPECT_EQ(outcome.value("at_risk(kv)"), 0) << versions << " " << seed;
      EXPECT_LT(outcome.value("restore_time(kv)"), 12e9) << versions << " " << seed;
    }
  }
}

TEST(KeyValueAntiEntropy, ReadsAndWritesTheCopiesOnDisks) {
  const auto restore_time = [](const std::string& disk) {
    return writes("nodes: 5, compare_every: 1s, disk: " + disk + ", engine: {b_tree: {pool: 1MiB}}",
                  R"({at: 5s, kill: "kv[1]", for: 1s, disk_lost: true})")
        .value("restore_time(kv)");
  };
  EXPECT_GT(restore_time("hard_disk"), restore_time("memory") + 1e9);
}

TEST(KeyValueAntiEntropy, FillsTwoDisksThatWereLostTogether) {
  const Outcome outcome = writes("nodes: 5, compare_every: 1s",
                                 R"({at: 5s, kill: "kv[1]", for: 1s, disk_lost: true},
                                    {at: 5s, kill: "kv[2]", for: 1s, disk_lost: true})");
  EXPECT_EQ(outcome.value("at_risk(kv)"), 0);
  EXPECT_GT(outcome.value("restore_time(kv)"), 1e9);
  EXPECT_LT(outcome.value("restore_time(kv)"), 5e9);
}

TEST(KeyValueAntiEntropy, FillsADiskWhileAnotherNodeIsDown) {
  const Outcome outcome = writes("nodes: 5, compare_every: 1s",
                                 R"({at: 4s, kill: "kv[2]"},
                                    {at: 5s, kill: "kv[1]", for: 1s, disk_lost: true})");
  EXPECT_GT(outcome.value("restore_time(kv)"), 1e9);
}

/// kv[1] gets its keys back after the loss of its disk. Then a node leaves, and another one dies,
/// so that kv[1] alone has all keys.
TEST(KeyValueAntiEntropy, BringsBackKeysThatNobodyHasWritten) {
  const Outcome outcome = run(R"(
components:
  users: {kind: clients, arrivals: {constant: 100/s}, calls: api.go, users: 100}
  api: {kind: service, on: {go: [{call: kv.get, retry: {}, not_found: [{fail: overloaded}]}]}}
  kv: {kind: key_value, nodes: 3, n: 2, r: 1, w: 1, rows: 100, timeout: 100ms, compare_every: 20s}
run: {duration: 9s}
timeline:
  - {at: 1s, kill: "kv[1]", for: 100ms, disk_lost: true}
  - {at: 3s, remove: {from: kv, nodes: 1}}
  - {at: 6s, kill: "kv[0]"}
)");
  EXPECT_EQ(outcome.operation("go").failures.total(7s, 9s), 0);
  EXPECT_EQ(outcome.value("kv[1]", "stored"), 100 * 1024);
}

/// Both nodes have writes that the other one missed. The run ends before kv[1] begins a comparison.
TEST(KeyValueAntiEntropy, OneComparisonBringsBothNodesUpToDate) {
  const auto outdated = [](const std::string& keys) {
    return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 200/s}, calls: kv.put, users: 50}
  kv: {kind: key_value, nodes: 2, n: 2, r: 1, w: 1, rows: 0, hints_max: 0, )" +
               keys + R"(}
run: {duration: 12s}
timeline:
  - {at: 1s, partition: ["kv[0]", "kv[1]"], for: 2s}
  - {at: 3s, set: users.rate_factor, to: 0}
  - {at: 5s, kill: "kv[1]", for: 1s}
)")
        .value("at_risk(kv)");
  };
  for (const std::string versions : {"last_writer", "vector_clock"}) {
    EXPECT_GT(outdated("compare_every: 20s, versions: " + versions), 20) << versions;
    EXPECT_EQ(outdated("compare_every: 10s, versions: " + versions), 0) << versions;
  }
}

TEST(KeyValueAntiEntropy, NeedsCopiesThatCanBeCompared) {
  EXPECT_THAT(
      mistakes_in("components: {kv: {kind: key_value, compare_every: 1s, keep: unsettled}}\n"),
      HasSubstr("no copies to compare"));
  EXPECT_EQ(mistakes_in("components: {kv: {kind: key_value, compare_every: 1s, rows: 1G}}\n"), "");
}

/// Successful writes in the smaller one of two regions, with one copy of three, while it cannot
/// reach the other one and knows it: 100 per second for 5 s.
std::int64_t writes_of_the_smaller_side(const std::string& quorum) {
  return run(R"(
regions: {east: {}, west: {}}
components:
  users: {kind: clients, region: west, arrivals: {constant: 100/s}, calls: kv.put}
  kv: {kind: key_value, regions: {east: 4, west: 3}, copies: {east: 2, west: 1}, rows: 1M,
       membership: swim, quorum: )" +
             quorum + R"(}
run: {duration: 40s}
timeline:
  - {at: 5s, partition: [east, west], for: 20s}
  - {at: 35s, set: users.rate_factor, to: 0}
)")
      .operation("put")
      .completions.total(20s, 25s);
}

TEST(KeyValueQuorum, IsStrictOrLetsOtherNodesStandIn) {
  EXPECT_EQ(writes_of_the_smaller_side("strict"), 0);
  EXPECT_EQ(writes_of_the_smaller_side("sloppy"), 500);
}

TEST(KeyValueQuorum, StandInsHandTheirCopiesOver) {
  const std::string down = R"({at: 5s, kill: "kv[0]", for: 5s}, {at: 5s, kill: "kv[1]", for: 5s})";
  const Outcome outcome = writes("nodes: 6, quorum: sloppy, hint_rate: 1k/s", down);
  EXPECT_EQ(outcome.value("at_risk(kv)"), 0);
  EXPECT_EQ(outcome.value("lost(kv)"), 0);
  // Only a write that tests whether a node is up again may fail.
  EXPECT_LT(outcome.operation("put").failures.total(7s, 10s), 20);
}

TEST(KeyValueQuorum, AWriteThatAStandInKeepsIsNotLost) {
  for (const std::string versions : {"last_writer", "vector_clock"}) {
    const Outcome outcome =
        writes("nodes: 3, n: 1, r: 1, w: 1, quorum: sloppy, versions: " + versions,
               R"({at: 5s, kill: "kv[0]"})");
    EXPECT_GT(outcome.value("at_risk(kv)"), 200) << versions;
    EXPECT_EQ(outcome.value("lost(kv)"), 0) << versions;
  }
}

Outcome split_cassandra(const std::string& keys) {
  return run(R"(
components:
  users: {kind: clients, arrivals: {poisson: 400/s}, users: 1k, timeout: 1s,
          requests: [{call: kv.get, share: 50%}, {call: kv.put, share: 50%}]}
  kv: {kind: key_value, like: cassandra, nodes: 3, r: 2, w: 2, rows: 1k, )" +
             keys + R"(}
run: {duration: 20s}
timeline: [{at: 2500ms, for: 12s, partition: ["kv[0]", "kv[1]"]},
           {at: 2500ms, for: 12s, partition: ["kv[0]", "kv[2]"]}]
)");
}

TEST(KeyValueQuorum, ARefusedRequestGoesToACoordinatorThatHasOne) {
  const Outcome outcome = split_cassandra("client: {next_server: true}");
  const Outcome without = split_cassandra("client: {next_server: false, eject_for: 0s}");
  for (const char* const operation : {"get", "put"}) {
    EXPECT_EQ(outcome.operation(operation).failures.total(11s, 20s), 0) << operation;
    EXPECT_GT(without.operation(operation).failures.total(11s, 14s), 100) << operation;
  }
}

TEST(KeyValueQuorum, ReturnsWithTheHeartbeatsAlthoughOldCallsStillTimeOut) {
  // The reads of the first seconds of the partition time out from 15.5 s on.
  const Outcome outcome = split_cassandra(
      "timeout: 13s, read_timeout: 13s, client: {next_server: false, eject_for: 0s}");
  EXPECT_EQ(outcome.operation("get").failures.total(16s, 20s), 0);
  for (const ComponentDecision& decision : outcome.result.decisions) {
    EXPECT_FALSE(decision.type == DecisionType::kSuspected && decision.last_time > 15s);
  }
}

TEST(KeyValueQuorum, TheOwnCopyNeedsNoNetworkCard) {
  const auto reads = [](const std::string& fault) {
    return run(R"(
components:
  users: {kind: clients, arrivals: {constant: 200/s}, calls: kv.get}
  kv: {kind: key_value, nodes: 1, n: 1, r: 1, w: 1, read: 100us}
run: {duration: 30s}
timeline: [{at: 0s, )" +
               fault + "}]\n");
  };
  // Only the request of the user and its reply pass the card.
  EXPECT_NEAR(reads("slow_link: kv, by: 10ms").mean_ms("get"), 20.5, 0.5);
  EXPECT_NEAR(reads("degrade: [kv], loss: 10%").operation("get").tally.error_ratio(), 0.19, 0.025);
}

}  // namespace
}  // namespace napkin::components
