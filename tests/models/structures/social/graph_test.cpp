#include <algorithm>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

TEST(Graph, HasTheFollowersOfItsDistribution) {
  Tried graph("graph", "{users: 10k, followers: {mean: 20, cv: 2}}");
  double sum = 0;
  std::uint64_t latest = 10'000;
  for (std::uint64_t user = 0; user < 10'000; ++user) {
    const std::uint64_t count = graph.call("count", {.key = user}).value;
    EXPECT_LE(count, latest);
    latest = count;
    sum += static_cast<double>(count);
  }
  EXPECT_NEAR(sum / 10'000, 20, 1);  // the rarest users and the rounding make a difference
  EXPECT_EQ(graph.call("count", {.key = 10'000}).status, Status::kNotFound);
}

TEST(Graph, KnowsTheCelebritiesThatAUserFollows) {
  Tried graph("graph", "{users: 10k, followers: {mean: 20, cv: 2}, celebrity: 200}");
  const List fans = graph.list("followers", {.key = 0});
  EXPECT_GT(fans.size(), 200);
  for (const std::uint64_t fan : {fans.front(), fans.back()}) {
    const List celebrities = graph.list("celebrities", {.key = fan});
    EXPECT_THAT(celebrities, testing::Contains(0));
    EXPECT_LT(celebrities.size(), graph.list("following", {.key = fan}).size());
    for (const std::uint64_t celebrity : celebrities) {
      EXPECT_GE(graph.call("count", {.key = celebrity}).value, 200);
    }
  }
}

}  // namespace
}  // namespace napkin::structures
