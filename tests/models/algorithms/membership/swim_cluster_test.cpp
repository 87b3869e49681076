#include <map>
#include <memory>
#include <random>
#include <set>

#include <gtest/gtest.h>

#include "models/algorithms/membership/swim.h"
#include "tests/models/algorithms/faulty_network.h"
#include "tests/models/algorithms/nodes.h"

namespace napkin::algorithms {
namespace {

// A cluster over a network that loses a share of the messages.
class Cluster {
 public:
  Cluster(std::uint32_t nodes, double loss, std::uint64_t seed)
      : network_(seed, {.loss = loss, .delay_min = 1ms}) {
    for (std::uint32_t node = 0; node < nodes; ++node) {
      boot(NodeId{node});
    }
  }

  /// Members that know each other from the start, with one seed for all, and a network without
  /// loss.
  explicit Cluster(std::uint32_t nodes) : network_(1, {.delay_min = 1ms}) {
    for (std::uint32_t node = 0; node < nodes; ++node) {
      auto& swim = nodes_[NodeId{node}];
      swim = std::make_unique<Swim>(NodeId{node}, SwimOptions{}, 1);
      for (std::uint32_t other = 0; other < nodes; ++other) {
        swim->add_member(NodeId{other});
      }
      arm(NodeId{node});
    }
  }

  /// Starts a node, or restarts it without state. It joins through node 0; node 0 joins through
  /// node 1.
  void boot(NodeId node) {
    down_.erase(node);
    nodes_[node] = std::make_unique<Swim>(node, SwimOptions{}, network_.random()());
    if (nodes_.size() > 1) {
      ask_to_join(node);
    }
    arm(node);
  }

  void kill(NodeId node) { down_.insert(node); }

  FaultyNetwork& network() { return network_; }

  void run_until(Time end) { network_.run_until(end); }

  [[nodiscard]] Time now() const { return network_.now(); }

  [[nodiscard]] std::size_t messages_sent() const { return messages_sent_; }

  [[nodiscard]] Swim& node(NodeId node) { return *nodes_.at(node); }

  /// The number of live nodes that have this view of a node.
  [[nodiscard]] std::size_t believers(NodeId about, MemberState state) const {
    std::size_t count = 0;
    for (const auto& [node, swim] : nodes_) {
      const auto belief = swim->members().find(about);
      count += !down_.contains(node) && node != about && belief && belief->state == state ? 1U : 0U;
    }
    return count;
  }

 private:
  void ask_to_join(NodeId node) {
    if (nodes_[node]->members().members_count() == 0) {  // no node has answered yet
      send(nodes_[node]->join(node == NodeId{0} ? kA : NodeId{0}, now()));
      network_.at(now() + 1s, [this, node] { ask_to_join(node); });
    }
  }

  void arm(NodeId node) {
    network_.at(nodes_[node]->next_deadline(), [this, node, swim = nodes_[node].get()] {
      if (nodes_[node].get() == swim && !down_.contains(node)) {
        send(swim->tick(now()));
        arm(node);
      }
    });
  }

  void send(const Swim::Messages& messages) {
    for (const SwimMessage& message : messages) {
      ++messages_sent_;
      network_.send(message.from, message.to, [this, message] {
        if (!down_.contains(message.to) && nodes_.contains(message.to)) {
          send(nodes_[message.to]->receive(message, now()));
        }
      });
    }
  }

  FaultyNetwork network_;
  std::map<NodeId, std::unique_ptr<Swim>> nodes_;
  std::set<NodeId> down_;
  std::size_t messages_sent_ = 0;
};

TEST(SwimCluster, EverybodyLearnsOfEverybodyWhoJoins) {
  Cluster cluster(20, 0.0, 1);
  cluster.run_until(30s);
  for (std::uint32_t node = 0; node < 20; ++node) {
    EXPECT_EQ(cluster.believers(NodeId{node}, MemberState::kAlive), 19U);
  }
}

// No node is declared dead in ten minutes in which a tenth of the messages is lost.
TEST(SwimCluster, BuriesNobodyAliveThoughMessagesAreLost) {
  Cluster cluster(12, 0.1, 2);
  cluster.run_until(600s);
  std::size_t suspicions = 0;
  for (std::uint32_t node = 0; node < 12; ++node) {
    for (const MemberUpdate& change : cluster.node(NodeId{node}).take_changes()) {
      EXPECT_NE(change.state, MemberState::kDead) << node << " about " << number_of(change.node);
      suspicions += change.state == MemberState::kSuspect ? 1U : 0U;
    }
  }
  EXPECT_GT(suspicions, 0U) << "the suspicion mechanism was at work";
}

// Suspicion within 2n - 1 periods, the time-out of 3 x log2(n) periods, and the spreading.
TEST(SwimCluster, EverybodyLearnsOfADeathInBoundedTime) {
  for (std::uint64_t seed = 0; seed < 5; ++seed) {
    Cluster cluster(15, 0.02, seed);
    cluster.run_until(30s);
    cluster.kill(kC);
    cluster.run_until(30s + 29s + 12s + 8s);
    EXPECT_EQ(cluster.believers(kC, MemberState::kDead), 14U);
  }
}

// Section 3.2: if all members ping at random, the first suspicion comes after e/(e-1) = 1.58
// periods on average. The end of the period in which the ping is missed adds up to one period.
TEST(SwimCluster, DetectsADeathAfterTwoPeriodsOnAverage) {
  double seconds = 0;
  constexpr int kRounds = 40;
  for (std::uint64_t seed = 0; seed < kRounds; ++seed) {
    Cluster cluster(12, 0.0, seed);
    cluster.run_until(20s + 37ms * seed);
    const Time killed = cluster.now();
    cluster.kill(kC);
    while (cluster.believers(kC, MemberState::kSuspect) == 0) {
      ASSERT_LT(cluster.now(), killed + 30s);
      cluster.run_until(cluster.now() + 10ms);
    }
    seconds += std::chrono::duration<double>(cluster.now() - killed).count();
  }
  EXPECT_GT(seconds / kRounds, 1.0);
  EXPECT_LT(seconds / kRounds, 2.6);
}

// The load per member: a ping and an ack per period (more with message loss), for any cluster size.
TEST(SwimCluster, SendsTwoMessagesPerMemberAndPeriod) {
  for (const std::uint32_t nodes : {5U, 40U}) {
    Cluster cluster(nodes, 0.0, 3);
    cluster.run_until(20s);
    const std::size_t before = cluster.messages_sent();
    cluster.run_until(120s);
    const double per_member = static_cast<double>(cluster.messages_sent() - before) / nodes / 100;
    EXPECT_NEAR(per_member, 2.0, 0.05);
  }
}

// After the faults end, the views of all members converge to the true state. The test sends 100,000
// messages between crashes, restarts and partitions.
TEST(SwimCluster, AgreesOnTheTruthAfterAnyFaults) {
  constexpr std::uint32_t kNodes = 8;
  std::size_t messages = 0;
  for (std::uint64_t seed = 0; messages < 100'000; ++seed) {
    std::mt19937_64 random(seed);
    Cluster cluster(kNodes, 0.05, seed);
    std::set<NodeId> dead;
    for (int act = 0; act < 60; ++act) {
      const NodeId node{static_cast<std::uint32_t>(random() % kNodes)};
      const std::uint64_t sides = random();
      if (random() % 3 == 0 && dead.size() < 4 && dead.insert(node).second) {
        cluster.kill(node);
      } else if (dead.erase(node) > 0) {
        cluster.boot(node);
      } else {
        cluster.network().block([=](NodeId left, NodeId right) {
          return sides % 2 == 0 &&
                 (sides >> number_of(left) & 2) != (sides >> number_of(right) & 2);
        });
      }
      cluster.run_until(cluster.now() + 1ms * (random() % 15'000));
    }
    cluster.network().block({});
    cluster.network().set_faults({.delay_min = 1ms});
    cluster.run_until(cluster.now() + 200s);
    for (std::uint32_t node = 0; node < kNodes; ++node) {
      const bool is_dead = dead.contains(NodeId{node});
      const std::size_t expected = is_dead ? 0 : kNodes - dead.size() - 1;
      ASSERT_EQ(cluster.believers(NodeId{node}, MemberState::kAlive), expected) << seed;
      ASSERT_EQ(cluster.believers(NodeId{node}, MemberState::kSuspect), 0U) << seed;
    }
    messages += cluster.messages_sent();
  }
}

// SWIM, section 4.1: an update needs O(log n) periods. It must not wait behind rumors that all
// members already know.
TEST(SwimCluster, NewsOfAnEarlyDeathSpreadsWithinTenPeriods) {
  Cluster cluster(150);
  cluster.run_until(5s);
  cluster.kill(kC);
  while (cluster.believers(kC, MemberState::kDead) == 0) {
    ASSERT_LT(cluster.now(), 120s);
    cluster.run_until(cluster.now() + 1s);
  }
  cluster.run_until(cluster.now() + 10s);
  EXPECT_EQ(cluster.believers(kC, MemberState::kDead), 149U);
}

TEST(SwimCluster, TakesARestartedNodeBack) {
  Cluster cluster(10, 0.0, 4);
  cluster.run_until(20s);
  cluster.kill(kC);
  cluster.run_until(80s);
  ASSERT_EQ(cluster.believers(kC, MemberState::kDead), 9U);
  cluster.boot(kC);  // with incarnation 0, though the others list it as dead
  cluster.run_until(100s);
  EXPECT_EQ(cluster.believers(kC, MemberState::kAlive), 9U);
  EXPECT_GT(cluster.node(kC).incarnation(), 0U);
}

TEST(SwimCluster, LearnsOfAGoodbyeWithoutSuspicion) {
  Cluster cluster(10, 0.0, 5);
  cluster.run_until(20s);
  for (std::uint32_t node = 0; node < 10; ++node) {
    cluster.node(NodeId{node}).take_changes();
  }
  cluster.node(kC).leave();
  cluster.run_until(30s);
  EXPECT_EQ(cluster.believers(kC, MemberState::kDead), 9U);
  for (const MemberUpdate& change : cluster.node(kA).take_changes()) {
    EXPECT_NE(change.state, MemberState::kSuspect);
  }
}

TEST(SwimCluster, GrowsTogetherAgainAfterAPartition) {
  Cluster cluster(10, 0.0, 6);
  cluster.run_until(20s);
  cluster.network().block(
      [](NodeId left, NodeId right) { return number_of(left) / 5 != number_of(right) / 5; });
  cluster.run_until(120s);
  EXPECT_EQ(cluster.believers(NodeId{7}, MemberState::kDead), 5U);
  EXPECT_EQ(cluster.believers(NodeId{7}, MemberState::kAlive), 4U);
  cluster.network().block({});
  cluster.run_until(240s);
  for (std::uint32_t node = 0; node < 10; ++node) {
    EXPECT_EQ(cluster.believers(NodeId{node}, MemberState::kAlive), 9U) << node;
  }
}

}  // namespace
}  // namespace napkin::algorithms
