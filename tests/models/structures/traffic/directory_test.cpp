#include <algorithm>
#include <map>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

using testing::Contains;
using testing::Each;
using testing::ElementsAre;
using testing::Gt;
using testing::Le;

/// Places the keys 0 to 1,199, and returns the number of keys on each node that has any.
std::vector<int> loads_in(Tried& directory) {
  std::map<std::uint64_t, int> by_node;
  for (std::uint64_t key = 0; key < 1200; ++key) {
    ++by_node[directory.call("place", {.key = key}).value];
  }
  std::vector<int> loads;
  loads.reserve(by_node.size());
  for (const auto& [node, load] : by_node) {
    loads.push_back(load);
  }
  return loads;
}

TEST(KeyDirectory, GivesEachNodeTheShareOfItsWeight) {
  Tried directory("directory", "{nodes: 3, weights: [4]}");
  EXPECT_EQ(directory.call("find", {.key = 1}).status, Status::kNotFound);
  EXPECT_THAT(loads_in(directory), ElementsAre(800, 200, 200));
}

TEST(KeyDirectory, MovesOnlyTheShareOfANodeThatJoinsOrLeaves) {
  Tried directory("directory", "{nodes: 3}");
  loads_in(directory);
  EXPECT_EQ(directory.call("add_node", {.key = 3}).value, 300);
  EXPECT_THAT(loads_in(directory), ElementsAre(300, 300, 300, 300));
  EXPECT_EQ(directory.call("remove_node", {.key = 0}).value, 300);
  EXPECT_THAT(loads_in(directory), ElementsAre(400, 400, 400));
}

TEST(KeyDirectory, KeepsTheBoundOfTheLoadsWhileNodesLeaveAndJoin) {
  Tried free("directory", "{nodes: 6, place_by: ring, virtual_nodes: 1}");
  EXPECT_THAT(loads_in(free), Contains(Gt(250)));
  Tried bounded("directory", "{nodes: 6, place_by: ring, virtual_nodes: 1, load_max: 125%}");
  EXPECT_THAT(loads_in(bounded), Each(Le(250)));  // 1,200 / 6 x 125%
  bounded.call("remove_node", {.key = 2});
  EXPECT_THAT(loads_in(bounded), Each(Le(300)));
  bounded.call("add_node", {.key = 7, .value = 1});
  EXPECT_THAT(loads_in(bounded), Each(Le(251)));  // the bound counts the next key, too
}

TEST(KeyDirectory, AndItsCopyChangeAlike) {
  Tried first("directory", "{nodes: 4, place_by: ring, load_max: 105%}");
  loads_in(first);
  Tried second(first);
  first.call("remove_node", {.key = 1});
  EXPECT_NE(first.digest(), second.digest());
  second.call("remove_node", {.key = 1});
  EXPECT_EQ(first.digest(), second.digest());
  EXPECT_EQ(loads_in(first), loads_in(second));
}

TEST(KeyDirectory, RefusesImpossibleChangesOfItsNodes) {
  Tried directory("directory", "{nodes: 1, place_by: ring, virtual_nodes: 10k}");
  EXPECT_EQ(directory.call("remove_node", {.key = 0}).status, Status::kConflict);
  EXPECT_EQ(directory.call("remove_node", {.key = 1}).status, Status::kNotFound);
  EXPECT_EQ(directory.call("add_node", {.key = 0}).status, Status::kConflict);
  EXPECT_EQ(directory.call("add_node", {.key = 1000}).status, Status::kConflict);
  EXPECT_EQ(directory.call("add_node", {.key = 1, .value = 100}).status, Status::kConflict);
}

TEST(KeyDirectory, ReportsKeysThatCannotAct) {
  EXPECT_ANY_THROW(Tried("directory", "{nodes: 2, load_max: 125%}"));
  EXPECT_ANY_THROW(Tried("directory", "{nodes: 2, weights: [1, 2, 3]}"));
  EXPECT_ANY_THROW(Tried("directory", "{nodes: 1000, place_by: ring, virtual_nodes: 10k}"));
}

}  // namespace
}  // namespace napkin::structures
