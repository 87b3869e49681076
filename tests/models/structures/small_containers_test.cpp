#include <map>
#include <set>
#include <vector>

#include <gtest/gtest.h>

#include "models/structures/pair_map.h"
#include "models/structures/sorted_ids.h"

namespace napkin::structures {
namespace {

TEST(SortedIds, IsASetAtEverySize) {
  for (const std::uint64_t range : {2U, 3U, 5U, 1500U}) {
    SortedIds ids;
    std::set<std::uint64_t> expected;
    for (std::uint64_t step = 0; step < 4000; ++step) {
      const std::uint64_t id = algorithms::mix64(step, 1) % range;
      const auto next = expected.lower_bound(id);
      ASSERT_EQ(ids.first_from(id), next == expected.end() ? std::nullopt : std::optional(*next));
      if (algorithms::mix64(step, 2) % 2 == 0) {
        ASSERT_EQ(ids.insert(id), expected.insert(id).second);
      } else {
        ASSERT_EQ(ids.erase(id), expected.erase(id) == 1);
      }
      ASSERT_EQ(SortedIds(ids).largest(range), std::vector(expected.rbegin(), expected.rend()));
    }
  }
}

TEST(SortedIds, HasADigestThatIgnoresItsPast) {
  SortedIds shrunk;
  for (const std::uint64_t id : {9U, 4U, 7U}) {
    shrunk.insert(id);
  }
  SortedIds small;
  small.insert(7);
  small.insert(4);
  EXPECT_NE(shrunk.digest(), small.digest());
  shrunk.erase(9);
  EXPECT_EQ(shrunk.digest(), small.digest());
  EXPECT_EQ(small.smallest(), 4U);
}

TEST(PairMap, IsAMapWhoseValuesStayInPlace) {
  PairMap<std::uint64_t> map;
  std::map<PairMap<std::uint64_t>::Key, std::uint64_t> expected;
  const std::uint64_t* const first = &map.insert({100, 100});
  for (std::uint64_t step = 0; step < 10'000; ++step) {
    const std::pair key(algorithms::mix64(step, 1) % 70, algorithms::mix64(step, 2) % 70);
    ASSERT_EQ(map.find(key) != nullptr, expected.contains(key));
    ASSERT_EQ(map.insert(key, step), expected.emplace(key, step).first->second);
  }
  EXPECT_EQ(map.find({100, 100}), first);
}

}  // namespace
}  // namespace napkin::structures
