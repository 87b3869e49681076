#include "models/algorithms/sketches/counting_bloom_filter.h"

#include <cmath>
#include <random>
#include <unordered_map>

#include <gtest/gtest.h>

#include "tests/heap.h"

namespace napkin::algorithms {
namespace {

TEST(CountingBloomFilter, ForgetsWhatIsRemoved) {
  CountingBloomFilter filter(BloomSize::for_items(100, 0.01));
  filter.add(1);
  filter.add(1);
  filter.remove(1);
  EXPECT_TRUE(filter.may_contain(1));
  filter.remove(1);
  EXPECT_FALSE(filter.may_contain(1));
}

TEST(CountingBloomFilter, AFullCounterNeverFalls) {
  CountingBloomFilter filter({.bits = 1, .hashes = 1});
  for (int i = 0; i < 100; ++i) {
    filter.add(1);
  }
  for (int i = 0; i < 100; ++i) {
    filter.remove(1);
  }
  EXPECT_TRUE(filter.may_contain(2));  // 15 stands for 15 or more: nothing may be lost
}

TEST(CountingBloomFilter, TakesFourTimesTheRoomOfABloomFilter) {
  const BloomSize size = BloomSize::for_items(100'000, 0.01);
  const auto bytes = [](const auto make) { return static_cast<double>(heap_bytes_of(make)); };
  EXPECT_NEAR(bytes([&] { return CountingBloomFilter(size); }),
              4.0 * bytes([&] { return BloomFilter(size); }),
              10'000.0);
}

TEST(CountingBloomFilter, NeverLosesAnItemUnderRandomTraffic) {
  CountingBloomFilter filter(BloomSize::for_items(2'000, 0.01));
  std::unordered_map<std::uint64_t, int> items;
  std::mt19937_64 random(157);
  int wrong = 0;
  int asked = 0;
  for (int step = 0; step < 200'000; ++step) {
    const std::uint64_t id = random() % 4'000;
    int& copies = items[id];
    // Drifts to about half of the ids, 2,000 items.
    if (copies == 0 && random() % 2 == 0) {
      filter.add(id);
      ++copies;
    } else if (copies > 0 && random() % 2 == 0) {
      filter.remove(id);
      --copies;
    }
    const std::uint64_t other = random() % 4'000;
    if (items[other] > 0) {
      ASSERT_TRUE(filter.may_contain(other));
    } else if (step > 100'000) {
      ++asked;
      wrong += filter.may_contain(other) ? 1 : 0;
    }
  }
  // 1% of a population that varies by about 2 sqrt(1000) items.
  EXPECT_NEAR(wrong / static_cast<double>(asked), 0.01, 0.004);
}

}  // namespace
}  // namespace napkin::algorithms
