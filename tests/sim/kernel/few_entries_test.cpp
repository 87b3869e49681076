#include "sim/kernel/few_entries.h"

#include <cstddef>
#include <cstdint>
#include <set>

#include <gtest/gtest.h>

#include "sim/random/random.h"

namespace napkin {

namespace {

TEST(FewEntries, OrdersEventsAndTimersWhileTheListFillsAndEmpties) {
  FewEntries entries;
  std::set<Entry::Key> expected;
  RandomStream random(1, "entries", "test");
  std::uint64_t now = 0;
  for (std::uint64_t order = 0; order < 40'000; ++order) {
    const bool grows = order / 400 % 2 == 0;
    if (expected.empty() || random.chance(grows ? 0.65 : 0.3)) {
      const std::uint64_t time = now + random.below(20);  // many equal times
      const Entry entry{time, order, random.chance(0.3) ? 1U : 0U};
      entries.push(entry);
      expected.insert(entry.key());
    } else {
      ASSERT_TRUE(entries.first().key() == *expected.begin()) << order;
      now = entries.first().time;
      entries.drop_first();
      expected.erase(expected.begin());
    }
    ASSERT_EQ(entries.size(), expected.size());
  }
  entries.push({now, 40'000, 0});
  std::size_t drained = 0;
  entries.drain([&](const Entry&) { ++drained; });
  EXPECT_EQ(drained, expected.size() + 1);
  EXPECT_TRUE(entries.empty());
}

}  // namespace

}  // namespace napkin
