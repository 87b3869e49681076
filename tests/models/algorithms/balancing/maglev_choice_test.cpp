#include "models/algorithms/balancing/maglev_choice.h"

#include <vector>

#include <gtest/gtest.h>

namespace napkin::algorithms {
namespace {

TEST(MaglevChoice, GivesEachServerItsExactShare) {
  MaglevChoice balancer({});
  std::vector<Backend> servers{{.weight = 1}, {.weight = 1}, {.weight = 2}};
  std::vector<int> calls(3);
  for (std::uint64_t entry = 0; entry < 65'537; ++entry) {
    ++calls[*balancer.pick(servers, {.hash = entry})];
  }
  EXPECT_NEAR(calls[0], 16'384, 1);
  EXPECT_NEAR(calls[1], 16'384, 1);
  EXPECT_NEAR(calls[2], 32'769, 1);
}

TEST(MaglevChoice, MovesFewConnectionsOfTheOtherServersWhenOneFails) {
  MaglevChoice balancer({});
  std::vector<Backend> servers(10);
  std::vector<std::size_t> before;
  for (std::uint64_t entry = 0; entry < 65'537; ++entry) {
    before.push_back(*balancer.pick(servers, {.hash = entry}));
  }
  servers[3].available = false;
  int moved = 0;
  for (std::uint64_t entry = 0; entry < 65'537; ++entry) {
    const std::size_t after = *balancer.pick(servers, {.hash = entry});
    ASSERT_NE(after, 3U);
    moved += before[entry] != 3 && after != before[entry] ? 1 : 0;
  }
  EXPECT_GT(moved, 0);      // the cost of the exact balance
  EXPECT_LT(moved, 3'300);  // 5%
}

TEST(MaglevChoice, MergesChangesIntoOneTable) {
  MaglevChoice merging({.merge_for = 1s});
  std::vector<Backend> servers(10);
  const auto picks = [&servers](MaglevChoice& balancer, Time now) {
    std::vector<std::size_t> chosen(10'000);
    for (std::size_t entry = 0; entry < chosen.size(); ++entry) {
      chosen[entry] = *balancer.pick(servers, {.hash = entry, .now = now});
    }
    return chosen;
  };
  const std::vector<std::size_t> before = picks(merging, 0s);
  servers[3].available = false;
  const std::vector<std::size_t> meanwhile = picks(merging, 5s);
  for (std::size_t entry = 0; entry < before.size(); ++entry) {
    ASSERT_EQ(meanwhile[entry] != before[entry], before[entry] == 3);
  }
  MaglevChoice fresh({});
  EXPECT_NE(meanwhile, picks(fresh, 5s));
  EXPECT_EQ(picks(merging, 6s), picks(fresh, 6s));
}

}  // namespace
}  // namespace napkin::algorithms
