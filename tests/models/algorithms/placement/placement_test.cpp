#include "models/algorithms/placement/placement.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "models/algorithms/placement/balance.h"
#include "models/algorithms/placement/moves.h"
#include "tests/models/algorithms/random_words.h"

namespace napkin::algorithms {
namespace {

using fixtures::RandomWords;

std::unique_ptr<Placement> placement_of(std::string_view name, std::uint32_t nodes) {
  auto placement = make_placement(name, {.virtual_nodes = 200});
  for (std::uint32_t id = 0; id < nodes; ++id) {
    placement->add({.id = NodeId{id}});
  }
  return placement;
}

TEST(MakePlacement, RefusesAnUnknownNameAndListsTheKnown) {
  try {
    (void)make_placement("hash");
    FAIL() << "no exception";
  } catch (const std::invalid_argument& error) {
    EXPECT_THAT(error.what(), ::testing::HasSubstr("\"hash\""));
    EXPECT_THAT(error.what(), ::testing::HasSubstr("slot_ring"));
  }
  EXPECT_THROW((void)make_placement("maglev", {.table_size = 1000}), std::invalid_argument);
  EXPECT_THROW((void)make_placement("slot_ring", {.slots = 0}), std::invalid_argument);
}

// "Keys moved n -> n+1 for each method": ten nodes become eleven.
TEST(Placement, MovesAsManyKeysOnAJoinAsItsMethodPromises) {
  const auto moved = [](std::string_view name) {
    return moves_on_join(*placement_of(name, 10), {.id = NodeId{10}}).moved;
  };
  constexpr double kLeast = 1.0 / 11;
  EXPECT_NEAR(moved("modulo"), 10.0 / 11, 0.005);  // all but one key in eleven
  EXPECT_NEAR(moved("jump"), kLeast, 0.005);
  EXPECT_NEAR(moved("rendezvous"), kLeast, 0.005);
  EXPECT_NEAR(moved("redis_slots"), kLeast, 0.0001);
  EXPECT_NEAR(moved("ring"), kLeast, 0.02);
  EXPECT_NEAR(moved("ketama"), kLeast, 0.03);
  EXPECT_GE(moved("maglev"), kLeast - 0.001);
  EXPECT_LT(moved("maglev"), 2 * kLeast);
  EXPECT_NEAR(moved("range"), 1.0 / 16, 1e-9);  // half of the widest range: 1/8
  EXPECT_LT(moved("slot_ring"), kLeast + 0.02);
}

class EveryPlacement : public ::testing::TestWithParam<std::string_view> {};

TEST_P(EveryPlacement, OneNodeOwnsEveryKey) {
  const auto placement = placement_of(GetParam(), 1);
  for (const std::uint64_t hash : {0ULL, 1ULL, 12345ULL, 1ULL << 63, ~0ULL}) {
    EXPECT_EQ(placement->owner(hash), NodeId{0});
    std::array<NodeId, 3> owners{};
    EXPECT_EQ(placement->owners(hash, owners), 1U);
  }
}

TEST_P(EveryPlacement, WithoutNodesNobodyOwnsAnything) {
  auto placement = placement_of(GetParam(), 3);
  for (std::uint32_t id = 0; id < 3; ++id) {
    EXPECT_TRUE(placement->remove(NodeId{id}));
  }
  std::array<NodeId, 3> owners{};
  EXPECT_EQ(placement->owners(7, owners), 0U);
  EXPECT_FALSE(placement->first_preferred(7, [](NodeId) { return true; }).has_value());
  EXPECT_FALSE(placement->find_owner(7).has_value());
  EXPECT_DEATH((void)placement->owner(7), "broken contract: size");
  EXPECT_FALSE(placement->remove(NodeId{0}));
  placement->add({.id = NodeId{8}});
  EXPECT_EQ(placement->owner(7), NodeId{8});
}

TEST_P(EveryPlacement, RefusesATakenIdAndAWeightOfZero) {
  auto placement = placement_of(GetParam(), 2);
  EXPECT_THROW(placement->add({.id = NodeId{1}}), std::invalid_argument);
  EXPECT_THROW(placement->add({.id = NodeId{2}, .weight = 0}), std::invalid_argument);
  EXPECT_EQ(placement->size(), 2U);
}

TEST_P(EveryPlacement, OwnersAreDistinctStartWithTheOwnerAndExhaustTheNodes) {
  const auto placement = placement_of(GetParam(), 7);
  RandomWords random(1);
  for (int i = 0; i < 300; ++i) {
    const std::uint64_t hash = random.next();
    std::array<NodeId, 9> owners{};
    ASSERT_EQ(placement->owners(hash, owners), 7U);
    ASSERT_EQ(owners[0], placement->owner(hash));
    ASSERT_EQ(std::set<NodeId>(owners.begin(), owners.begin() + 7).size(), 7U);
  }
}

TEST_P(EveryPlacement, ReplicasSpreadOverZonesAndRacks) {
  const auto placement = make_placement(GetParam());
  for (std::uint32_t id = 0; id < 12; ++id) {
    placement->add({.id = NodeId{id}, .zone = id % 3, .rack = id % 6 / 3});
  }
  RandomWords random(2);
  for (int i = 0; i < 300; ++i) {
    std::array<NodeId, 6> owners{};
    placement->owners(random.next(), owners);
    std::set<std::uint32_t> zones;
    std::set<std::pair<std::uint32_t, std::uint32_t>> racks;
    for (std::size_t k = 0; k < 6; ++k) {
      const Node& node = *placement->find(owners[k]);
      racks.insert({node.zone, node.rack});
      if (k < 3) {
        zones.insert(node.zone);
      }
    }
    ASSERT_EQ(zones.size(), 3U);
    ASSERT_EQ(racks.size(), 6U);
  }
}

TEST_P(EveryPlacement, ACloneIsIndependent) {
  const auto placement = placement_of(GetParam(), 5);
  const auto copy = placement->clone();
  copy->remove(NodeId{0});
  RandomWords random(3);
  bool owned_by_zero = false;
  for (int i = 0; i < 2000; ++i) {
    const std::uint64_t hash = random.next();
    owned_by_zero |= placement->owner(hash) == NodeId{0};
    ASSERT_NE(copy->owner(hash), NodeId{0});
  }
  EXPECT_TRUE(owned_by_zero);
}

TEST_P(EveryPlacement, AddingAllAtOnceIsAddingThemInOrder) {
  std::vector<Node> nodes;
  for (const std::uint32_t id : {5U, 1U, 9U, 3U, 7U}) {
    nodes.push_back({.id = NodeId{id}, .zone = id % 2});
  }
  const auto at_once = make_placement(GetParam());
  at_once->add_all(nodes);
  const auto one_by_one = make_placement(GetParam());
  for (const Node& node : nodes) {
    one_by_one->add(node);
  }
  RandomWords random(4);
  std::size_t same = 0;
  for (int i = 0; i < 2000; ++i) {
    const std::uint64_t hash = random.next();
    same += at_once->owner(hash) == one_by_one->owner(hash) ? 1 : 0;
  }
  // Assigning all slots at once may give other owners than adding the nodes one by one.
  if (GetParam() != "redis_slots") {
    EXPECT_EQ(same, 2000U);
  }
}

TEST_P(EveryPlacement, EveryNodeOwnsKeysWhileNodesComeAndGo) {
  const auto placement = make_placement(GetParam(), {.table_size = 5'003});
  std::set<NodeId> members;
  RandomWords random(5);
  for (int round = 0; round < 100; ++round) {
    const NodeId id{static_cast<std::uint32_t>(random.below(12))};
    if (members.contains(id)) {
      ASSERT_TRUE(placement->remove(id));
      members.erase(id);
    } else {
      placement->add({.id = id});
      members.insert(id);
    }
    std::set<NodeId> seen;
    for (int i = 0; i < 1000 && !members.empty(); ++i) {
      const NodeId owner = placement->owner(random.next());
      ASSERT_TRUE(members.contains(owner));
      seen.insert(owner);
    }
    // A range or an arc can become narrow, but the hashed methods stay near even.
    if (GetParam() != "range" && GetParam() != "slot_ring") {
      ASSERT_EQ(seen.size(), members.size());
    }
  }
}

TEST_P(EveryPlacement, SegmentsCoverTheSpaceAndAgreeWithTheOwners) {
  const auto placement = placement_of(GetParam(), 6);
  const auto segments = placement->segments();
  if (!segments) {
    return;  // modulo, jump and rendezvous have none
  }
  ASSERT_EQ(segments->list.front().first, 0U);
  for (std::size_t i = 0; i < segments->list.size(); ++i) {
    const Segment& segment = segments->list[i];
    ASSERT_EQ(placement->owner(segment.first), segment.owner);
    if (i > 0) {
      ASSERT_LT(segments->list[i - 1].first, segment.first);
      ASSERT_EQ(placement->owner(segment.first - 1), segments->list[i - 1].owner);
    }
  }
  ASSERT_EQ(placement->owner(segments->space - 1), segments->list.back().owner);
}

TEST_P(EveryPlacement, ExactMovesAgreeWithSampledKeys) {
  const auto before = placement_of(GetParam(), 6);
  const auto after = before->clone();
  after->remove(NodeId{2});
  const MoveReport report = moves_between(*before, *after);
  RandomWords random(6);
  int moved = 0;
  for (int i = 0; i < 20'000; ++i) {
    const std::uint64_t hash = random.next();
    moved += before->owner(hash) != after->owner(hash) ? 1 : 0;
  }
  EXPECT_NEAR(moved / 20'000.0, report.moved, 0.015);
  EXPECT_GE(report.moved, 1.0 / 6 - 0.05);
  double shares = 0;
  for (const auto& flow : report.flows) {
    shares += flow.share;
  }
  EXPECT_NEAR(shares, report.moved, 1e-9);
}

INSTANTIATE_TEST_SUITE_P(ByName,
                         EveryPlacement,
                         ::testing::ValuesIn(placement_names().begin(), placement_names().end()),
                         [](const auto& test) { return std::string(test.param); });

// Methods in which a join moves keys only to the new node, for any set of members.
class EveryMonotonePlacement : public ::testing::TestWithParam<std::string_view> {};

TEST_P(EveryMonotonePlacement, AJoinTakesKeysOnlyForTheNewcomer) {
  RandomWords random(7);
  const auto placement = make_placement(GetParam());
  for (std::uint32_t id = 0; id < 30; ++id) {
    const auto before = placement->clone();
    placement->add({.id = NodeId{id * 7 % 31}});
    for (int i = 0; i < 4000 && before->size() > 0; ++i) {
      const std::uint64_t hash = random.next();
      const NodeId now = placement->owner(hash);
      ASSERT_TRUE(now == before->owner(hash) || now == NodeId{id * 7 % 31});
    }
  }
}

INSTANTIATE_TEST_SUITE_P(
    ByName,
    EveryMonotonePlacement,
    ::testing::Values("jump", "range", "redis_slots", "rendezvous", "ring", "slot_ring"),
    [](const auto& test) { return std::string(test.param); });

class EveryWeightedPlacement : public ::testing::TestWithParam<std::string_view> {};

TEST_P(EveryWeightedPlacement, SharesFollowTheWeights) {
  const auto placement = make_placement(GetParam(), {.virtual_nodes = 1000});
  const std::array<std::uint32_t, 4> weights = {1, 2, 3, 4};
  for (std::uint32_t id = 0; id < weights.size(); ++id) {
    placement->add({.id = NodeId{id}, .weight = weights[id]});
  }
  RandomWords random(8);
  std::map<NodeId, int> counts;
  for (int i = 0; i < 100'000; ++i) {
    counts[placement->owner(random.next())] += 1;
  }
  for (std::uint32_t id = 0; id < weights.size(); ++id) {
    // 640 points at least: a relative deviation of 1/sqrt(64) for the smallest of ketama's.
    EXPECT_NEAR(counts[NodeId{id}] / 100'000.0, weights[id] / 10.0, 0.035) << id;
  }
}

INSTANTIATE_TEST_SUITE_P(ByName,
                         EveryWeightedPlacement,
                         ::testing::Values("ketama", "maglev", "redis_slots", "rendezvous", "ring"),
                         [](const auto& test) { return std::string(test.param); });

TEST(Placement, MethodsWithoutWeightsSaySo) {
  for (const std::string_view name : {"jump", "modulo", "range", "slot_ring"}) {
    EXPECT_THROW(make_placement(name)->add({.id = NodeId{0}, .weight = 2}), std::invalid_argument);
  }
}

// Karger's spread: the deviation of shares falls as 1/sqrt(virtual nodes).
TEST(Balance, MoreVirtualNodesSpreadTheLoadMoreEvenly) {
  const auto deviation = [](std::uint32_t virtual_nodes) {
    const auto ring = make_placement("ring", {.virtual_nodes = virtual_nodes});
    std::vector<Node> nodes;
    for (std::uint32_t id = 0; id < 50; ++id) {
      nodes.push_back({.id = NodeId{id}});
    }
    ring->add_all(nodes);
    const BalanceReport report = balance_of(*ring);
    EXPECT_TRUE(report.exact);
    return report.deviation;
  };
  EXPECT_NEAR(deviation(1), 1.0, 0.35);  // exponential gaps: as large as the mean
  EXPECT_NEAR(deviation(100), 0.1, 0.03);
  EXPECT_NEAR(deviation(2500), 0.02, 0.006);
}

TEST(Balance, KnowsTheSharesOfPlacementsThatAreEasyToCount) {
  const BalanceReport slots = balance_of(*placement_of("redis_slots", 3));
  EXPECT_NEAR(slots.deviation, 0.0, 1e-4);
  const BalanceReport ranges = balance_of(*placement_of("range", 3));  // 1/4, 1/2, 1/4
  EXPECT_TRUE(ranges.exact);
  EXPECT_NEAR(ranges.largest, 1.5, 1e-9);
  EXPECT_NEAR(ranges.deviation, std::sqrt((2 * 0.0625 + 0.25) / 3), 1e-9);
  const BalanceReport alone = balance_of(*placement_of("ring", 1));
  EXPECT_NEAR(alone.shares.front().share, 1.0, 1e-12);
  const BalanceReport modulo = balance_of(*placement_of("modulo", 4));
  EXPECT_FALSE(modulo.exact);
  EXPECT_LT(modulo.deviation, 0.02);
}

TEST(Balance, MeasuresAgainstTheWeights) {
  const auto rendezvous = make_placement("rendezvous");
  rendezvous->add({.id = NodeId{0}, .weight = 1});
  rendezvous->add({.id = NodeId{1}, .weight = 9});
  const BalanceReport report = balance_of(*rendezvous);
  EXPECT_NEAR(report.shares.back().fair, 0.9, 1e-12);
  EXPECT_LT(report.deviation, 0.03);
}

// Shares from the exact cut agree with counted keys, for every method.
TEST_P(EveryPlacement, BalanceAgreesWithCountedKeys) {
  const auto placement = placement_of(GetParam(), 5);
  std::map<NodeId, int> counts;
  RandomWords random(9);
  for (int i = 0; i < 20'000; ++i) {
    counts[placement->owner(random.next())] += 1;
  }
  double total = 0;
  for (const auto& share : balance_of(*placement).shares) {
    EXPECT_NEAR(share.share, counts[share.node] / 20'000.0, 0.015);
    total += share.share;
  }
  EXPECT_NEAR(total, 1.0, 1e-9);
}

RC_GTEST_PROP(PlacementProperty,
              ReplicaSetsNeverRepeatANode,
              (const std::vector<std::uint8_t>& ids, std::uint64_t hash)) {
  std::vector<Node> nodes;
  for (const std::uint8_t id : std::set<std::uint8_t>(ids.begin(), ids.end())) {
    nodes.push_back({.id = NodeId{id}, .zone = id % 4U, .rack = id % 3U});
  }
  for (const std::string_view name : placement_names()) {
    const auto placement = make_placement(name, {.virtual_nodes = 5, .table_size = 307});
    placement->add_all(nodes);
    std::array<NodeId, 5> owners{};
    const std::size_t count = placement->owners(hash, owners);
    RC_ASSERT(count == std::min<std::size_t>(5, placement->size()));
    RC_ASSERT(std::set<NodeId>(owners.begin(), owners.begin() + static_cast<std::ptrdiff_t>(count))
                  .size() == count);
  }
}

}  // namespace
}  // namespace napkin::algorithms
