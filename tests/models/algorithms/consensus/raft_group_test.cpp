// Whole groups in situations with a known outcome.

#include <chrono>
#include <cstdint>
#include <optional>

#include <gtest/gtest.h>

#include "tests/models/algorithms/consensus/raft_cluster_support.h"
#include "tests/models/algorithms/nodes.h"

namespace napkin::algorithms {
namespace {

using Kind = RaftMemberChange::Kind;

/// The leader, after it was elected.
NodeId elected(RaftCluster* group) {
  EXPECT_TRUE(group->run_until([&] { return group->leader().has_value(); }, 5s));
  group->run_for(200ms);
  return group->leader().value_or(kA);
}

NodeId other_than(NodeId node) {
  return node == kA ? kB : kA;
}

// RaftCluster gives all servers the same seed.
TEST(RaftGroup, ElectsALeaderThoughAllServersHaveTheSameSeed) {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    RaftCluster group(3, seed);
    EXPECT_TRUE(group.run_until([&] { return group.leader().has_value(); }, 2s));
  }
}

// Without faults one election is enough, and it comes after the shortest of the timeouts (at most
// 300 ms, plus a split vote now and then).
TEST(RaftGroup, FindsANewLeaderSoonAfterACrash) {
  double seconds = 0;
  constexpr int kRounds = 100;
  for (std::uint64_t seed = 0; seed < kRounds; ++seed) {
    RaftCluster group(5, seed);
    group.run_for(3s);
    const auto old_leader = group.leader();
    ASSERT_TRUE(old_leader.has_value());
    group.crash(*old_leader);
    const Time crashed = group.now();
    ASSERT_TRUE(group.run_until([&] { return group.leader().has_value(); }, 5s));
    seconds += std::chrono::duration<double>(group.now() - crashed).count();
  }
  // Four timeouts drawn from 150 to 300 ms: the shortest is 180 ms on average, counted from the
  // last heartbeat, up to 70 ms ago; then two round trips of up to 40 ms.
  EXPECT_GT(seconds / kRounds, 0.13);
  EXPECT_LT(seconds / kRounds, 0.4);
}

TEST(RaftGroup, CommitsNothingInTheMinority) {
  RaftCluster group(5, 7);
  const NodeId old_leader = elected(&group);
  const RaftIndex before = group.server(old_leader).commit_index();
  group.network().cut_off({old_leader});
  group.propose_at(old_leader);
  group.run_for(2s);
  EXPECT_EQ(group.server(old_leader).commit_index(), before);
  EXPECT_NE(group.server(old_leader).role(), RaftRole::kLeader) << "the old leader steps down";
  const auto new_leader = group.leader();
  ASSERT_TRUE(new_leader.has_value());
  group.propose_at(*new_leader);
  group.run_for(1s);
  EXPECT_GT(group.server(*new_leader).commit_index(), before);
  group.network().cut_off({});
  group.run_for(1s);
  EXPECT_TRUE(group.have_applied_everything(group.server(*new_leader).members()));
}

TEST(RaftGroup, StandsStillWithoutAMajorityAndGoesOnWithOne) {
  RaftCluster group(3, 8);
  group.run_for(2s);
  group.crash(kA);
  group.crash(kB);
  group.run_for(3s);
  const std::size_t before = group.committed().size();
  for (int proposal = 0; proposal < 20; ++proposal) {
    group.propose_at(kC);
    group.run_for(100ms);
  }
  EXPECT_EQ(group.committed().size(), before);
  EXPECT_FALSE(group.leader().has_value());
  group.start(kA);
  group.run_for(3s);
  EXPECT_TRUE(group.leader().has_value());
  EXPECT_GT(group.committed().size(), before);
}

// Thesis, section 9.6.
TEST(RaftGroup, KeepsItsLeaderWhenAServerThatWasCutOffReturns) {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    RaftCluster group(3, seed);
    const NodeId leader = elected(&group);
    const RaftTerm term = group.server(leader).term();
    group.network().cut_off({other_than(leader)});
    group.run_for(5s);
    group.network().cut_off({});
    group.run_for(2s);
    ASSERT_EQ(group.leader(), leader) << "seed " << seed;
    ASSERT_EQ(group.server(leader).term(), term) << "seed " << seed;
  }
}

TEST(RaftGroup, WorksWhileOneServerIsHeardButHearsNothing) {
  RaftCluster group(3, 1);
  const NodeId leader = elected(&group);
  const NodeId deaf = other_than(leader);
  group.network().block([deaf](NodeId, NodeId to) { return to == deaf; });
  const std::size_t before = group.committed().size();
  constexpr int kCommands = 6'000;
  for (int command = 0; command < kCommands; ++command) {
    group.propose_at(group.leader().value_or(leader));
    group.run_for(10ms);
  }
  EXPECT_GE(group.committed().size(), before + kCommands - 10);
}

// With 10000 commands/s. The first number is without any loss.
TEST(RaftGroup, SendsEachEntryAboutOnceThoughMessagesAreLost) {
  const auto sends_per_follower = [](Duration delay, double loss) {
    RaftCluster group(3, 5);
    const NodeId leader = elected(&group);
    group.network().set_faults({.loss = loss, .delay_min = delay, .delay_max = delay});
    const std::uint64_t before = group.counts().entries;
    const std::size_t committed = group.committed().size();
    constexpr int kCommands = 50'000;
    for (int command = 0; command < kCommands; ++command) {
      group.propose_at(leader);
      group.run_for(100us);
    }
    group.run_for(1s);
    EXPECT_EQ(group.leader(), leader);
    EXPECT_GE(group.committed().size(), committed + kCommands);
    return static_cast<double>(group.counts().entries - before) / (2.0 * kCommands);
  };
  EXPECT_DOUBLE_EQ(sends_per_follower(10ms, 0), 1.0);
  EXPECT_LT(sends_per_follower(10ms, 0.001), 1.3);
  EXPECT_LT(sends_per_follower(50ms, 0.01), 2.0);
}

// With 10000 commands/s, each message overtakes some ten others.
TEST(RaftGroup, KeepsUpThoughMessagesOvertakeEachOther) {
  RaftCluster group(3, 5);
  const NodeId leader = elected(&group);
  group.network().set_faults({.delay_min = 9ms, .delay_max = 11ms});
  const std::uint64_t sent = group.counts().entries;
  const std::size_t committed = group.committed().size();
  constexpr int kCommands = 20'000;
  for (int command = 0; command < kCommands; ++command) {
    group.propose_at(leader);
    group.run_for(100us);
  }
  group.run_for(30ms);
  EXPECT_GE(group.committed().size(), committed + kCommands);
  EXPECT_LT(group.counts().entries - sent, 2 * 2 * kCommands);
}

TEST(RaftGroup, BringsAFollowerUpToDateWithASnapshot) {
  RaftCluster group(3, 3, {.entries_in_flight_max = 100});
  const NodeId leader = elected(&group);
  const NodeId follower = other_than(leader);
  group.crash(follower);
  for (int command = 0; command < 1'000; ++command) {
    group.propose_at(leader);
  }
  group.run_for(1s);
  group.compact_at(leader);
  EXPECT_EQ(group.server(leader).state().log.first_index(),
            group.server(leader).commit_index() - 100 + 1);
  group.start(follower);
  group.run_for(1s);
  EXPECT_TRUE(group.have_applied_everything(group.server(leader).members()));
  EXPECT_EQ(group.counts().snapshots, 1U);
  group.crash(follower);
  group.start(follower);  // from the snapshot on its disk
  group.run_for(1s);
  EXPECT_TRUE(group.have_applied_everything(group.server(leader).members()));
  EXPECT_EQ(group.counts().snapshots, 1U);
  EXPECT_EQ(group.counts().restored, 2U);
}

// The server acknowledged entries that it no longer has. Neither side may repeat its requests
// endlessly.
TEST(RaftGroup, SendsNoEntriesToAServerThatReturnsWithoutItsDisk) {
  RaftCluster group(3, 4);
  const NodeId leader = elected(&group);
  const NodeId returned = other_than(leader);
  for (int command = 0; command < 100; ++command) {
    group.propose_at(leader);
  }
  group.run_for(1s);
  group.crash(returned);
  group.start_without_disk(returned);
  const std::uint64_t before = group.counts().messages;
  group.run_for(10s);
  // 20 heartbeats a second to each of two followers, and their replies.
  EXPECT_LT(group.counts().messages - before, 10 * 20 * 2 * 2 + 10);
  EXPECT_EQ(group.server(leader).followers().at(returned).mode(), RaftProgress::Mode::kLost);

  // The remedy: it leaves the group and joins again, here under a new name.
  group.crash(returned);
  EXPECT_TRUE(group.change_at(leader, {Kind::kRemove, returned}));
  group.run_for(100ms);
  const NodeId newcomer = group.start_newcomer();
  EXPECT_TRUE(group.change_at(leader, {Kind::kAddLearner, newcomer}));
  EXPECT_TRUE(
      group.run_until([&] { return group.change_at(leader, {Kind::kPromote, newcomer}); }, 1s));
  group.run_for(100ms);
  EXPECT_TRUE(group.server(newcomer).members().is_voter(newcomer));
  EXPECT_TRUE(group.have_applied_everything(group.server(leader).members()));
}

TEST(RaftGroup, LetsALeaderRemoveItselfAndGoesOnAtOnce) {
  RaftCluster group(3, 6);
  const NodeId leader = elected(&group);
  EXPECT_TRUE(group.change_at(leader, {Kind::kRemove, leader}));
  group.run_for(150ms);
  const auto next = group.leader();
  ASSERT_TRUE(next.has_value()) << "without waiting for an election timeout";
  EXPECT_NE(next, leader);
  group.run_for(100ms);
  EXPECT_FALSE(group.server(*next).members().contains(leader));
  const RaftTerm term = group.server(*next).term();
  group.run_for(5s);
  EXPECT_EQ(group.server(*next).term(), term) << "the removed server causes no election";
}

TEST(RaftGroup, TransfersLeadershipWithoutWaitingForATimeout) {
  RaftCluster group(3, 9);
  const NodeId leader = elected(&group);
  const NodeId next = other_than(leader);
  group.propose_at(leader);
  EXPECT_TRUE(group.transfer_at(leader, next));
  EXPECT_FALSE(group.propose_at(leader)) << "the successor must be able to catch up";
  group.run_for(120ms);
  EXPECT_EQ(group.leader(), next);
  EXPECT_TRUE(group.propose_at(next));
}

TEST(RaftGroup, KeepsItsLeaderWhenTheSuccessorIsDown) {
  RaftCluster group(3, 9);
  const NodeId leader = elected(&group);
  const NodeId next = other_than(leader);
  group.crash(next);
  group.propose_at(leader);
  EXPECT_TRUE(group.transfer_at(leader, next));
  EXPECT_FALSE(group.propose_at(leader));
  group.run_for(350ms);
  EXPECT_EQ(group.leader(), leader);
  EXPECT_TRUE(group.propose_at(leader));
}

TEST(RaftGroup, SharesRoundsOfMessagesAmongReads) {
  RaftCluster group(3, 10);
  group.network().set_faults({.delay_min = 10ms, .delay_max = 10ms});
  const NodeId leader = elected(&group);
  const std::uint64_t before = group.counts().messages;
  for (int read = 0; read < 10'000; ++read) {
    EXPECT_TRUE(group.read_at(leader));
    group.run_for(100us);
  }
  group.run_for(100ms);
  EXPECT_EQ(group.counts().reads, 10'000U);
  // A round trip takes 20 ms, so there are 50 rounds in a second, and 20 heartbeats.
  EXPECT_LT(group.counts().messages - before, (50 + 25) * 4U);
  EXPECT_GT(group.counts().messages - before, 45 * 4U) << "no read waits for a heartbeat";
}

TEST(RaftGroup, ReadsWithoutMessagesWhileTheLeaseLasts) {
  RaftCluster group(3, 11, {.lease_drift_max = 0.1});
  const NodeId leader = elected(&group);
  const std::uint64_t before = group.counts().messages;
  for (int read = 0; read < 1'000; ++read) {
    EXPECT_TRUE(group.read_at(leader));
  }
  EXPECT_EQ(group.counts().reads, 1'000U);
  EXPECT_EQ(group.counts().messages, before);
  // An isolated leader stops answering after 150 ms minus the drift of 10%, before it steps down.
  group.network().cut_off({leader});
  group.run_for(140ms);
  EXPECT_EQ(group.server(leader).role(), RaftRole::kLeader);
  EXPECT_TRUE(group.read_at(leader));
  group.run_for(2s);
  EXPECT_EQ(group.counts().reads, 1'000U) << "this one was neither confirmed nor answered";
}

}  // namespace
}  // namespace napkin::algorithms
