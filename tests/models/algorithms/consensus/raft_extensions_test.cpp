// Features beyond figure 2 of the paper: membership, snapshots, reads, and invalid messages.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <utility>
#include <variant>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "models/algorithms/consensus/raft.h"
#include "tests/models/algorithms/nodes.h"

namespace napkin::algorithms {
namespace {

using ::testing::IsEmpty;
using ::testing::SizeIs;
using Kind = RaftMemberChange::Kind;

/// Server A, which leads B and C in the first term. Its first entry is committed.
Raft leader_with(RaftOptions options = {}) {
  Raft leader(kA, kServers, options, 1, 0s);
  leader.tick(1s);
  leader.receive({kB, kA, 1, RaftVoteReply{true}}, 1s);
  leader.receive({kB, kA, 1, RaftAppendReply{true, 1, 0}}, 1s);
  return leader;
}

/// The reply of B to the last message that it was sent.
RaftMessage accepted_by_b(const Raft::Messages& sent, RaftIndex match_index, RaftTerm term) {
  RaftStamp stamp;
  for (const RaftMessage& message : sent) {
    if (message.to == kB) {
      stamp = std::get<RaftAppendRequest>(message.body).stamp;
    }
  }
  return {kB, kA, term, RaftAppendReply{true, match_index, 0, stamp}};
}

TEST(RaftLeader, SendsManyCommandsInOneMessage) {
  Raft leader = leader_with();
  for (RaftIndex index = 2; index < 66; ++index) {
    EXPECT_EQ(leader.propose("x", 1s, nullptr), index);
  }
  const Raft::Messages out = leader.replicate(1s);
  ASSERT_THAT(out, SizeIs(2));
  EXPECT_THAT(std::get<RaftAppendRequest>(out[0].body).entries, SizeIs(64));
  EXPECT_THAT(leader.replicate(1s), IsEmpty());

  Raft alone(kA, {kA}, {}, 1, 0s);
  alone.tick(1s);
  alone.propose("x", 1s, nullptr);
  EXPECT_EQ(alone.commit_index(), 1U) << "it is not on disk yet";
  alone.replicate(1s);
  EXPECT_EQ(alone.commit_index(), 2U);
}

TEST(RaftTransfer, GoesOnlyToAnotherVoter) {
  Raft leader = leader_with();
  Raft::Messages out;
  EXPECT_FALSE(leader.transfer_leadership(kA, 1s, &out));
  EXPECT_FALSE(leader.transfer_leadership(NodeId{9}, 1s, &out));
  Raft follower(kB, kServers, {}, 1, 0s);
  EXPECT_FALSE(follower.transfer_leadership(kC, 0s, &out));
  EXPECT_THAT(out, IsEmpty());
}

TEST(RaftTransfer, HoldsBackCommandsAndChangesUntilItsTimeIsOver) {
  const RaftOptions options;
  Raft leader = leader_with(options);
  Raft::Messages out;
  ASSERT_TRUE(leader.transfer_leadership(kB, 1s, &out));
  const Time end = 1s + options.election_timeout_max;
  int heartbeats = 0;
  for (Time now = 1s; now < end; now = leader.next_deadline()) {
    EXPECT_EQ(leader.propose("x", now, &out), std::nullopt);
    EXPECT_EQ(leader.change_members({Kind::kRemove, kC}, now, &out), std::nullopt);
    leader.receive(accepted_by_b(leader.tick(now), 1, 1), now);
    ++heartbeats;
  }
  EXPECT_GT(heartbeats, 2);
  leader.tick(leader.next_deadline());
  EXPECT_EQ(leader.propose("x", leader.next_deadline(), &out), 2U);
}

TEST(RaftReads, EndWithoutAnIndexWhenTheLeaderIsReplaced) {
  Raft leader = leader_with();
  Raft::Messages out;
  const auto ticket = leader.read(1s, &out);
  ASSERT_TRUE(ticket.has_value());
  EXPECT_THAT(out, SizeIs(2));
  EXPECT_THAT(leader.take_reads(), IsEmpty());
  leader.receive({kC, kA, 2, RaftAppendRequest{}}, 1s);
  EXPECT_THAT(leader.take_reads(), ::testing::ElementsAre(RaftRead{*ticket, std::nullopt}));
  EXPECT_EQ(leader.read(1s, &out), std::nullopt);
}

TEST(RaftReads, NeedAMajorityAgainAfterATransferBegan) {
  Raft leader = leader_with({.lease_drift_max = 0.0});
  Raft::Messages out = leader.tick(leader.next_deadline());
  const Time now = leader.next_deadline() - 50ms;
  leader.receive(accepted_by_b(out, 1, 1), now);
  leader.read(now, &out);
  EXPECT_THAT(leader.take_reads(), SizeIs(1)) << "the lease is in force";
  // From now on, B may win an election at any time, regardless of earlier messages from A.
  EXPECT_TRUE(leader.transfer_leadership(kB, now, &out));
  leader.read(now, &out);
  EXPECT_THAT(leader.take_reads(), IsEmpty());
}

// The follower may have answered a heartbeat just before its restart, which extended a lease.
TEST(RaftReads, KeepTheLeaseThoughAFollowerRestarts) {
  Raft restarted(kA, kServers, {.lease_drift_max = 0.0}, 1, 1s, {1, {}, {}});
  const RaftMessage request{kC, kA, 2, RaftVoteRequest{9, 1}};
  EXPECT_THAT(restarted.receive(request, 1s + 149ms), IsEmpty());
  EXPECT_THAT(restarted.receive(request, 1s + 150ms), SizeIs(1));
}

// An entry that arrives before its predecessor is buffered. It must not be appended to a
// predecessor from another leader.
TEST(RaftFollower, ForgetsEarlyEntriesOfTheLastLeader) {
  const auto append = [](NodeId from, RaftTerm term, RaftIndex previous) {
    return RaftMessage{
        from, kA, term, RaftAppendRequest{previous, previous == 0 ? 0U : 1U, {{1, "", false}}}};
  };
  Raft follower(kA, kServers, {}, 1, 0s);
  const auto match_after = [&](const RaftMessage& message) {
    return std::get<RaftAppendReply>(follower.receive(message, 0s).at(0).body).match_index;
  };
  EXPECT_EQ(match_after(append(kB, 1, 1)), 0U);
  EXPECT_EQ(match_after(append(kB, 1, 0)), 2U) << "both";
  EXPECT_EQ(match_after(append(kB, 1, 3)), 0U);
  EXPECT_EQ(match_after(append(kC, 2, 2)), 3U) << "not the fourth";
}

TEST(RaftMembership, GivesNoVoteBeforeItKnowsAGroup) {
  Raft newcomer(kA, {}, {}, 1, 0s);
  EXPECT_THAT(newcomer.tick(10s), IsEmpty()) << "nor does it stand for election";
  const auto reply = newcomer.receive({kB, kA, 1, RaftVoteRequest{9, 1}}, 10s);
  ASSERT_THAT(reply, SizeIs(1));
  EXPECT_FALSE(std::get<RaftVoteReply>(reply[0].body).granted);
}

// B alone cannot win: its log is shorter than that of A, whose vote it needs (thesis, figure 4.6).
TEST(RaftMembership, LetsAServerCampaignUntilItsRemovalIsCommitted) {
  RaftLog log;
  log.append({1, "", true});
  log.append({1, "", true, RaftMembers({kB})});
  Raft removed(kA, {kA, kB}, {}, 1, 0s, {1, {}, log});
  EXPECT_THAT(removed.tick(1s), SizeIs(1));
  removed.receive({kB, kA, 1, RaftVoteReply{true, true}}, 1s);
  removed.receive({kB, kA, 2, RaftVoteReply{true}}, 1s);
  EXPECT_EQ(removed.role(), RaftRole::kLeader);
  removed.receive({kB, kA, 2, RaftAppendReply{true, 3, 0}}, 1s);
  EXPECT_EQ(removed.role(), RaftRole::kFollower) << "its task is done";
  EXPECT_THAT(removed.tick(9s), IsEmpty());
}

// Figure 13, step 6. The entries after the snapshot may be committed because of this server's
// reply.
TEST(RaftSnapshots, LeaveEntriesBehindThemInPlace) {
  RaftLog log;
  for (int entry = 0; entry < 5; ++entry) {
    log.append({1, "", false});
  }
  Raft follower(kA, kServers, {}, 1, 0s, {1, {}, log});
  follower.receive({kB, kA, 1, RaftSnapshotRequest{{3, 1, RaftMembers(kServers), "late"}}}, 0s);
  EXPECT_EQ(follower.commit_index(), 3U);
  EXPECT_EQ(follower.state().log.last_index(), 5U);
  EXPECT_EQ(follower.take_snapshot(), nullptr);
  EXPECT_THAT(follower.take_committed(), SizeIs(3));
}

// The probe in flight refers to entries that a snapshot has since replaced.
TEST(RaftSnapshots, AreSentToAFollowerThatWasAskedForOlderEntries) {
  Raft leader = leader_with({.entries_in_flight_max = 1});
  leader.receive({kC, kA, 1, RaftAppendReply{false, 0, 1}}, 1s);
  EXPECT_EQ(leader.followers().at(kC).mode(), RaftProgress::Mode::kProbe);
  Raft::Messages out;
  for (RaftIndex index = 2; index < 6; ++index) {
    leader.propose("x", 1s, &out);
    leader.receive({kB, kA, 1, RaftAppendReply{true, index, 0}}, 1s);
  }
  leader.take_committed();
  leader.compact(5, "image");
  EXPECT_EQ(leader.state().log.first_index(), 5U);
  for (const RaftMessage& beat : leader.tick(leader.next_deadline())) {
    if (beat.to == kC) {
      const RaftStamp stamp = std::get<RaftAppendRequest>(beat.body).stamp;
      out = leader.receive({kC, kA, 1, RaftAppendReply{false, 0, 1, stamp}}, 2s);
    }
  }
  ASSERT_THAT(out, SizeIs(1));
  EXPECT_EQ(std::get<RaftSnapshotRequest>(out[0].body).snapshot.image, "image");
}

TEST(RaftMembership, ChangesOneMemberAtATime) {
  Raft leader(kA, kServers, {}, 1, 0s);
  leader.tick(1s);
  leader.receive({kB, kA, 1, RaftVoteReply{true}}, 1s);
  Raft::Messages out;
  const NodeId d{4};
  EXPECT_FALSE(leader.change_members({Kind::kAddLearner, d}, 1s, &out))
      << "no entry of its own term is committed";
  leader.receive({kB, kA, 1, RaftAppendReply{true, 1, 0}}, 1s);
  EXPECT_FALSE(leader.change_members({Kind::kAddLearner, kB}, 1s, &out)) << "a member already";
  EXPECT_FALSE(leader.change_members({Kind::kRemove, d}, 1s, &out)) << "not a member";
  EXPECT_EQ(leader.change_members({Kind::kAddLearner, d}, 1s, &out), 2U);
  EXPECT_FALSE(leader.change_members({Kind::kRemove, kC}, 1s, &out))
      << "the first is not committed";
  leader.receive({d, kA, 1, RaftAppendReply{true, 2, 0}}, 1s);
  EXPECT_EQ(leader.commit_index(), 1U) << "a learner has no vote";
  leader.receive({kC, kA, 1, RaftAppendReply{true, 2, 0}}, 1s);
  EXPECT_EQ(leader.commit_index(), 2U);
  EXPECT_EQ(leader.change_members({Kind::kPromote, d}, 1s, &out), 3U);
  EXPECT_EQ(leader.change_members({Kind::kPromote, d}, 1s, &out), std::nullopt);
}

// No message from the network may abort the process.
TEST(Raft, SurvivesAnyMessage) {
  std::mt19937_64 random(3);
  const auto number = [&random] {
    const std::uint64_t small = random() % 6;
    return random() % 50 == 0 ? ~small : small;
  };
  const auto stamp = [&] { return RaftStamp{number(), Time(static_cast<Time::rep>(number()))}; };
  const auto members = [&] { return random() % 4 == 0 ? RaftMembers(kServers) : RaftMembers(); };
  const auto body = [&]() -> decltype(RaftMessage::body) {
    switch (random() % 6) {
      case 0:
        return RaftVoteRequest{number(), number(), random() % 2 == 0, random() % 2 == 0};
      case 1:
        return RaftVoteReply{random() % 2 == 0, random() % 2 == 0};
      case 2: {
        std::vector<RaftEntry> entries(random() % 3);
        for (RaftEntry& entry : entries) {
          entry = {number(), "", false, members()};
        }
        return RaftAppendRequest{number(), number(), std::move(entries), number(), stamp()};
      }
      case 3:
        return RaftAppendReply{random() % 2 == 0, number(), number(), stamp()};
      case 4:
        return RaftSnapshotRequest{{number(), number(), members(), ""}, stamp()};
      default:
        return RaftTransferRequest{};
    }
  };
  for (int round = 0; round < 2'000; ++round) {
    RaftLog log;
    log.append({1, "", false});
    Raft server(kA, kServers, {}, 1, 0s, {1, {}, log});
    Time now = 0s;
    for (int message = 0; message < 100; ++message) {
      now += Duration(random() % 20'000'000);
      Raft::Messages out = server.tick(now);
      server.propose("x", now, &out);
      const NodeId from{static_cast<std::uint32_t>(random() % 5)};
      const RaftTerm term = random() % 4 == 0 ? server.term() + random() % 2 : server.term();
      server.receive({from, kA, term, body(), number()}, now);
      server.take_snapshot();
      server.take_committed();
      ASSERT_LE(server.commit_index(), server.state().log.last_index());
    }
  }
}

// Commands and snapshots of any type.
struct Transfer {
  std::uint32_t from = 0;
  std::uint32_t to = 0;
  std::int64_t amount = 0;
};

TEST(Raft, AgreesOnCommandsOfAnyType) {
  using Balances = std::map<std::uint32_t, std::int64_t>;
  using Bank = BasicRaft<Transfer, std::shared_ptr<const Balances>>;
  Bank server(kA, {kA}, {}, 1, 0s);
  server.tick(1s);
  Bank::Messages out;
  server.propose({1, 2, 50}, 1s, &out);
  Balances balances;
  for (const Bank::Entry& entry : server.take_committed()) {
    balances[entry.command.from] -= entry.command.amount;
    balances[entry.command.to] += entry.command.amount;
  }
  EXPECT_EQ(balances[2], 50);
  server.compact(server.commit_index(), std::make_shared<const Balances>(balances));
  Bank restarted(kA, {kA}, {}, 1, 2s, server.state());
  const Bank::Snapshot* snapshot = restarted.take_snapshot();
  ASSERT_NE(snapshot, nullptr);
  EXPECT_EQ(snapshot->image->at(2), 50);
  EXPECT_THAT(restarted.take_committed(), IsEmpty());
}

}  // namespace
}  // namespace napkin::algorithms
