#include "models/algorithms/storage/leaf_map.h"

#include <set>

#include <gtest/gtest.h>

namespace napkin::algorithms {
namespace {

constexpr std::uint64_t kRows = 100'000;

TEST(LeafMap, NeighboursShareALeaf) {
  const RowOrder order(kRows, RowIds::kOrdered);
  const LeafMap leaves({.rows = kRows, .rows_per_leaf = 80});
  EXPECT_EQ(leaves.pages(), 1334U);  // 75 rows in each
  std::set<std::uint64_t> pages;
  for (std::uint64_t key = 30'000; key < 30'750; ++key) {
    pages.insert(leaves.page_of(order.place_of(key)));
  }
  EXPECT_NEAR(static_cast<double>(pages.size()), 10, 1);
}

TEST(LeafMap, OrderedInsertsFillOneLeafAfterAnother) {
  const RowOrder order(kRows, RowIds::kOrdered);
  LeafMap leaves({.rows = kRows, .rows_per_leaf = 80});
  const std::uint64_t before = leaves.pages();
  for (std::uint64_t key = kRows; key < kRows + 8000; ++key) {
    EXPECT_TRUE(leaves.insert(order.place_of(key)).is_new);
  }
  EXPECT_NEAR(static_cast<double>(leaves.pages() - before), 100, 1);
  EXPECT_FALSE(leaves.insert(order.place_of(kRows + 17)).is_new);
}

// Yao 1978: after random inserts, leaves are ln 2 full, so 1 / (80 ln 2) of the inserts split one.
TEST(LeafMap, RandomInsertsKeepLeavesAtTwoThirds) {
  const RowOrder order(0, RowIds::kRandom);
  LeafMap leaves({.rows = 0, .rows_per_leaf = 80, .ids = RowIds::kRandom});
  for (std::uint64_t key = 0; key < kRows; ++key) {
    leaves.insert(order.place_of(key));
  }
  EXPECT_NEAR(static_cast<double>(kRows) / static_cast<double>(leaves.pages()) / 80, 0.693, 0.04);
}

// The initial rows are computed, not stored. The tree must grow as if they had been inserted.
TEST(LeafMap, RowsFromTheStartAreLikeInsertedOnes) {
  const RowOrder order(kRows, RowIds::kRandom);
  LeafMap leaves({.rows = kRows, .rows_per_leaf = 80, .ids = RowIds::kRandom});
  const auto before = static_cast<double>(leaves.pages());
  EXPECT_NEAR(before, kRows / (80 * 0.693), 5);
  for (std::uint64_t key = kRows; key < 2 * kRows; ++key) {
    leaves.insert(order.place_of(key));
  }
  EXPECT_NEAR(static_cast<double>(leaves.pages()) / before, 2, 0.2);
}

TEST(LeafMap, SomeLeavesAreFullAtTheStart) {
  const RowOrder order(kRows, RowIds::kRandom);
  LeafMap leaves({.rows = kRows, .rows_per_leaf = 80, .ids = RowIds::kRandom});
  const std::uint64_t before = leaves.pages();
  for (std::uint64_t key = kRows; key < kRows + 1000; ++key) {
    leaves.insert(order.place_of(key));
  }
  EXPECT_NEAR(static_cast<double>(leaves.pages() - before), 1000 / 80, 9);
}

TEST(LeafMap, TheHalfOfAFullLeafMoves) {
  LeafMap leaves({.rows = 0, .rows_per_leaf = 4});
  for (const std::uint64_t place : {10U, 20U, 30U, 40U}) {
    EXPECT_FALSE(leaves.insert(place).new_page);
  }
  EXPECT_EQ(leaves.insert(26).new_page, 1U);
  EXPECT_EQ(leaves.page_of(10), 0U);
  EXPECT_EQ(leaves.page_of(20), 0U);
  EXPECT_EQ(leaves.page_of(30), 1U);
  EXPECT_EQ(leaves.page_of(40), 1U);
}

}  // namespace
}  // namespace napkin::algorithms
