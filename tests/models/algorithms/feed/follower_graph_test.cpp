#include "models/algorithms/feed/follower_graph.h"

#include <set>
#include <stdexcept>
#include <utility>

#include <gtest/gtest.h>

namespace napkin::algorithms {
namespace {

TEST(FollowerGraph, AgreesInBothDirections) {
  const FollowerGraph::Group groups[] = {{2, 100}, {8, 30}, {50, 4}, {40, 0}};
  const FollowerGraph graph(groups, 7);
  std::set<std::pair<std::uint64_t, std::uint64_t>> edges;  // author, reader
  std::size_t count = 0;
  for (std::uint64_t author = 0; author < graph.users(); ++author) {
    count += graph.count(author);
    EXPECT_EQ(graph.followers(author).size(), graph.count(author));
    for (const std::uint64_t reader : graph.followers(author)) {
      edges.emplace(author, reader);
    }
  }
  EXPECT_EQ(count, 640);
  EXPECT_EQ(edges.size(), count) << "a list contains a user twice";
  std::size_t found = 0;
  for (std::uint64_t reader = 0; reader < graph.users(); ++reader) {
    const std::size_t followed = graph.following(reader).size();
    EXPECT_TRUE(followed == 6 || followed == 7) << followed;  // 6.4 on average
    for (const std::uint64_t author : graph.following(reader)) {
      found += edges.count({author, reader});
    }
  }
  EXPECT_EQ(found, count);
}

TEST(FollowerGraph, RefusesMoreFollowersThanUsers) {
  const FollowerGraph::Group groups[] = {{3, 4}};
  EXPECT_THROW(FollowerGraph(groups, 1), std::invalid_argument);
  EXPECT_THROW(FollowerGraph({}, 1), std::invalid_argument);
}

}  // namespace
}  // namespace napkin::algorithms
