#include "models/algorithms/membership/heartbeat_gossip.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <random>
#include <set>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/models/algorithms/nodes.h"

namespace napkin::algorithms {
namespace {

using ::testing::ElementsAre;

TEST(HeartbeatGossip, BelievesAMemberUpWhileItsCounterRises) {
  HeartbeatGossip gossip(kA, 10s);
  gossip.receive({{kB, 5}}, 0s);
  gossip.receive({{kB, 6}}, 8s);
  EXPECT_TRUE(gossip.is_up(kB, 17s));
  EXPECT_FALSE(gossip.is_up(kB, 18s));
}

TEST(HeartbeatGossip, IsNotImpressedByACounterThatStands) {
  HeartbeatGossip gossip(kA, 10s);
  gossip.receive({{kB, 5}}, 0s);
  gossip.receive({{kB, 5}}, 9s);
  gossip.receive({{kB, 4}}, 9s);
  EXPECT_FALSE(gossip.is_up(kB, 10s));
}

TEST(HeartbeatGossip, KnowsNothingOfStrangers) {
  const HeartbeatGossip gossip(kA, 10s);
  EXPECT_FALSE(gossip.is_up(kB, 0s));
  EXPECT_TRUE(gossip.table(0s).empty());
}

TEST(HeartbeatGossip, ForgetsTheDeadInWhatItTells) {
  HeartbeatGossip gossip(kA, 10s);
  gossip.beat(0s);
  gossip.receive({{kB, 5}}, 0s);
  EXPECT_THAT(gossip.table(19s), ElementsAre(Heartbeat{kA, 1}, Heartbeat{kB, 5}));
  EXPECT_THAT(gossip.table(20s), ElementsAre(Heartbeat{kA, 1}));
}

TEST(HeartbeatGossip, ContinuesItsOldCounterAfterARestart) {
  HeartbeatGossip reborn(kA, 10s);
  reborn.beat(100s);
  reborn.receive({{kA, 70}}, 101s);
  reborn.beat(102s);
  EXPECT_THAT(reborn.table(102s), ElementsAre(Heartbeat{kA, 71}));
}

TEST(HeartbeatGossip, SeesARestartAtOnce) {
  HeartbeatGossip gossip(kA, 10s);
  HeartbeatGossip member(kB, 10s);
  for (Time now = -1'000s; now < 0s; now += 1s) {
    member.beat(now);
    gossip.receive(member.table(now), now);
  }
  EXPECT_FALSE(gossip.is_up(kB, 15s));
  HeartbeatGossip reborn(kB, 10s);
  reborn.beat(15s);
  gossip.receive(reborn.table(15s), 15s);
  EXPECT_TRUE(gossip.is_up(kB, 15s));
  gossip.receive(member.table(15s), 16s);  // a late update from before the restart
  reborn.beat(24s);
  gossip.receive(reborn.table(24s), 24s);
  EXPECT_TRUE(gossip.is_up(kB, 33s));
}

TEST(HeartbeatGossip, ForgetsMembersThatStaySilent) {
  HeartbeatGossip gossip(kA, 10s);
  gossip.beat(0s);
  for (std::uint32_t node = 1; node <= 3'000; ++node) {
    gossip.receive({{NodeId{node}, 1}}, 1s * node);
  }
  EXPECT_EQ(gossip.size(), 81U) << "itself, and those of the last eight times ten seconds";
}

TEST(HeartbeatGossip, CountsAMemberKnownBeforehandUntilItIsMissed) {
  HeartbeatGossip gossip(kA, 10s);
  gossip.add_member(kC, 0s);
  EXPECT_THAT(gossip.up(9s), ElementsAre(kC));
  EXPECT_THAT(gossip.up(10s), ElementsAre());
}

// Compares with a list of the times at which each counter rose, for any tables in any order.
TEST(HeartbeatGossip, AgreesWithAListOfWhenCountersRose) {
  std::mt19937_64 random(32);
  HeartbeatGossip gossip(kA, 10s);
  std::map<NodeId, std::pair<std::uint64_t, Time>> model;
  Time now = 0s;
  for (std::uint64_t step = 0; step < 100'000; ++step) {
    now += 1ms * (random() % 300);
    const NodeId node{static_cast<std::uint32_t>(random() % 40)};
    if (random() % 8 == 0) {
      gossip.beat(now);
      auto& [counter, rose_at] = model[kA];
      ++counter;
      rose_at = now;
    } else if (node != kA) {
      const std::uint64_t told = random() % 400 == 0 ? 0 : step / 20 + random() % 10;
      gossip.receive({{node, told}}, now);
      const auto known = model.find(node);
      if (known == model.end() || told > known->second.first) {
        model[node] = {told, now};
      }
    }
    const auto asked = model.find(node);
    ASSERT_EQ(gossip.is_up(node, now), asked != model.end() && now - asked->second.second < 10s);
    if (step % 100 == 0) {
      std::vector<Heartbeat> told;
      for (const auto& [member, beat] : model) {
        if (member == kA || now - beat.second < 20s) {
          told.push_back({member, beat.first});
        }
      }
      ASSERT_EQ(gossip.table(now), told);
    }
  }
}

// Thirty nodes, a fan-out of two, and a period of one second. No live node is declared dead. All
// nodes detect the failure of five after down_after plus the few rounds that spread the last
// counter.
TEST(HeartbeatGossip, SpreadsLifeAndDeathThroughTheCluster) {
  constexpr std::uint32_t kNodes = 30;
  std::mt19937_64 random(31);
  std::map<NodeId, HeartbeatGossip> nodes;
  for (std::uint32_t node = 0; node < kNodes; ++node) {
    auto& gossip = nodes.emplace(NodeId{node}, HeartbeatGossip(NodeId{node}, 15s)).first->second;
    for (std::uint32_t other = 0; other < kNodes; ++other) {
      gossip.add_member(NodeId{other}, 0s);
    }
  }
  std::set<NodeId> dead;
  for (Time now = 1s; now <= 120s; now += 1s) {
    if (now == 60s) {
      dead = {NodeId{1}, NodeId{7}, NodeId{8}, NodeId{20}, NodeId{29}};
    }
    for (auto& [node, gossip] : nodes) {
      if (dead.contains(node)) {
        continue;
      }
      gossip.beat(now);
      for (int copy = 0; copy < 2; ++copy) {
        nodes.at(NodeId{static_cast<std::uint32_t>(random() % kNodes)})
            .receive(gossip.table(now), now);
      }
    }
    const std::size_t expected = now < 60s ? kNodes : kNodes - dead.size();
    for (const auto& [node, gossip] : nodes) {
      if (!dead.contains(node) && (now < 60s || now > 60s + 15s + 10s)) {
        ASSERT_EQ(gossip.up(now).size(), expected) << now.count();
      }
    }
  }
}

}  // namespace
}  // namespace napkin::algorithms
