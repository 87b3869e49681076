// Raft groups under random faults. RaftCluster checks the properties of the protocol continuously.

#include <cstdint>
#include <set>

#include <gtest/gtest.h>

#include "tests/models/algorithms/consensus/raft_cluster_support.h"

namespace napkin::algorithms {
namespace {

using Kind = RaftMemberChange::Kind;

// One random fault, or the end of one.
void disturb(RaftCluster* group) {
  const NodeId server = group->random_server();
  switch (group->random()() % 10) {
    case 0:
      group->crash(server);
      break;
    case 1:
    case 2:
      if (!group->is_running(server)) {
        group->start(server);
      }
      break;
    case 3: {
      std::set<NodeId> island;
      for (const NodeId each : group->servers()) {
        if (group->random()() % 2 == 0) {
          island.insert(each);
        }
      }
      group->network().cut_off(island);
      break;
    }
    case 4:  // one-way fault: it can send, but not receive
      group->network().block([server](NodeId, NodeId to) { return to == server; });
      break;
    case 5:
      group->network().cut_off({});
      break;
    case 6:
      group->network().set_faults({.loss = 0.3, .repetition = 0.3, .delay_max = 200ms});
      break;
    case 7:
      group->compact_at(server);
      break;
    default:
      group->network().set_faults({.loss = 0.05, .repetition = 0.05, .delay_max = 20ms});
  }
}

void use(RaftCluster* group, int operations) {
  for (int operation = 0; operation < operations; ++operation) {
    group->propose_at(group->random_server());
    group->read_at(group->random_server());
    if (group->random()() % 16 == 0) {
      group->transfer_at(group->random_server(), group->random_server());
    }
    group->run_for(Duration(group->random()() % 60'000'000));
  }
}

void heal(RaftCluster* group) {
  group->network().cut_off({});
  group->network().set_faults({});
  for (const NodeId server : group->servers()) {
    if (!group->is_running(server)) {
      group->start(server);
    }
  }
}

RaftOptions small_messages() {
  return {.entries_per_message = 4, .entries_in_flight_max = 8, .snapshot_timeout = 500ms};
}

class RaftSafety : public ::testing::TestWithParam<std::uint32_t> {};

TEST_P(RaftSafety, HoldsUnderEveryFaultAndRecovers) {
  constexpr std::uint64_t kSeeds = 100;
  std::size_t committed = 0;
  std::size_t terms = 0;
  std::uint64_t reads = 0;
  std::uint64_t restored = 0;
  for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
    RaftOptions options = small_messages();
    if (seed % 2 == 1) {
      options.lease_drift_max = 1e-4;
    }
    RaftCluster group(GetParam(), seed, options);
    for (int act = 0; act < 60; ++act) {
      disturb(&group);
      use(&group, 8);
      group.check_log_matching();
      ASSERT_FALSE(HasFailure()) << "seed " << seed << ", act " << act;
    }
    heal(&group);
    group.run_for(3s);
    ASSERT_TRUE(group.leader().has_value()) << "seed " << seed;
    ASSERT_TRUE(group.have_applied_everything(group.server(*group.leader()).members()))
        << "seed " << seed;
    committed += group.committed().size();
    terms += group.terms_led();
    reads += group.counts().reads;
    restored += group.counts().restored;
  }
  EXPECT_GT(committed, kSeeds * 50) << "the groups did get work done";
  EXPECT_GT(reads, kSeeds * 30);
  EXPECT_GT(restored, kSeeds) << "and did use snapshots";
  EXPECT_GT(terms, GetParam() == 1 ? kSeeds : kSeeds * 4) << "and did change leaders";
}

INSTANTIATE_TEST_SUITE_P(GroupSizes, RaftSafety, ::testing::Values(1, 2, 3, 5));

// Replaces servers at random: new servers catch up and become voters, and others are removed.
void change_a_member(RaftCluster* group) {
  const NodeId leader = group->leader().value_or(NodeId{1});
  if (!group->is_running(leader)) {
    return;
  }
  const RaftMembers now = group->server(leader).members();
  for (const RaftMember& member : now) {
    if (!member.is_voter && group->change_at(leader, {Kind::kPromote, member.node})) {
      return;
    }
  }
  const bool is_small = std::distance(now.begin(), now.end()) < 5;
  if (is_small) {
    group->change_at(leader, {Kind::kAddLearner, group->start_newcomer()});
  } else {
    const auto chosen = static_cast<std::ptrdiff_t>(group->random()() % 5);
    group->change_at(leader, {Kind::kRemove, std::next(now.begin(), chosen)->node});
  }
}

TEST(RaftMembership, HoldsWhileServersComeAndGoUnderFaults) {
  constexpr std::uint64_t kSeeds = 100;
  std::size_t servers = 0;
  std::size_t committed = 0;
  for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
    RaftCluster group(3, seed, small_messages());

    for (int act = 0; act < 60; ++act) {
      disturb(&group);
      use(&group, 4);
      change_a_member(&group);
      use(&group, 4);
      group.check_log_matching();
      ASSERT_FALSE(HasFailure()) << "seed " << seed << ", act " << act;
    }
    heal(&group);
    group.run_for(5s);
    ASSERT_TRUE(group.leader().has_value()) << "seed " << seed;
    ASSERT_TRUE(group.have_applied_everything(group.server(*group.leader()).members()))
        << "seed " << seed;
    servers += group.servers().size();
    committed += group.committed().size();
  }
  EXPECT_GT(servers, kSeeds * 8) << "the members did change";
  EXPECT_GT(committed, kSeeds * 50) << "and did get work done";
}

}  // namespace
}  // namespace napkin::algorithms
