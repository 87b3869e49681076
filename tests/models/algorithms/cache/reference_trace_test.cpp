#include <cstdint>
#include <memory>
#include <numeric>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "models/algorithms/cache/belady.h"
#include "models/algorithms/cache/cache_policy.h"
#include "models/algorithms/cache/lirs.h"
#include "models/algorithms/cache/slru.h"
#include "models/algorithms/cache/two_queue.h"
#include "models/algorithms/cache/w_tiny_lfu.h"
#include "tests/models/algorithms/random_words.h"
#include "tests/models/algorithms/reference_csv.h"

namespace napkin::algorithms {
namespace {

using fixtures::CsvRow;
using fixtures::RandomWords;
using ::testing::ElementsAre;

/// 200,000 requests for 10,000 keys, skewed: key = floor(10000 u^3) + 1.
std::vector<CacheKey> synthetic_trace() {
  RandomWords random(42);
  std::vector<CacheKey> trace;
  for (int i = 0; i < 200'000; ++i) {
    const double u = random.uniform();
    trace.push_back(static_cast<CacheKey>(10'000 * (u * u * u)) + 1);
  }
  return trace;
}

std::size_t misses_of(CachePolicy& policy, const std::vector<CacheKey>& trace) {
  std::size_t misses = 0;
  for (const CacheKey key : trace) {
    misses += policy.access(key) ? 0 : 1;
  }
  return misses;
}

std::unique_ptr<CachePolicy> policy_of(const std::string& reference_name, std::uint64_t capacity) {
  const std::vector<std::pair<std::string, std::string>> names = {{"FIFO", "fifo"},
                                                                  {"LRU", "lru"},
                                                                  {"Clock", "clock"},
                                                                  {"Sieve", "sieve"},
                                                                  {"LFU", "lfu"},
                                                                  {"ARC", "arc"},
                                                                  {"S3FIFO", "s3_fifo"},
                                                                  {"QDLP", "qd_lp_fifo"},
                                                                  {"TwoQ", "2q"},
                                                                  {"WTinyLFU", "w_tiny_lfu"},
                                                                  {"LIRS", "lirs"}};
  for (const auto& [prefix, name] : names) {
    if (reference_name.starts_with(prefix)) {
      return make_cache_policy(name, capacity);
    }
  }
  if (reference_name.starts_with("S4LRU")) {
    return std::make_unique<SlruPolicy>(capacity, SlruPolicy::Options{{0.25, 0.25, 0.25, 0.25}});
  }
  return nullptr;
}

TEST(ReferenceTrace, IsTheOneTheReferenceWasMeasuredOn) {
  const std::vector<CacheKey> trace = synthetic_trace();
  EXPECT_THAT(std::vector<CacheKey>(trace.begin(), trace.begin() + 8),
              ElementsAre(4079, 41, 217, 408, 1, 6545, 105, 5133));
  EXPECT_EQ(std::accumulate(trace.begin(), trace.end(), CacheKey{0}), 498'534'619U);
}

// FIFO, LRU, CLOCK, SIEVE and Belady miss exactly as often as two independent implementations; the
// others, whose papers leave details open, stay within one percentage point of libCacheSim.
TEST(ReferenceTrace, EveryPolicyMissesAsOftenAsTheReference) {
  const std::vector<CacheKey> trace = synthetic_trace();
  std::size_t compared = 0;
  for (const CsvRow& row : fixtures::read_reference_csv("cache_misses.csv")) {
    const std::uint64_t capacity = std::stoull(row.at(4));
    const auto policy = policy_of(row.at(3), capacity);
    ASSERT_TRUE(policy != nullptr || row.at(3) == "Belady") << row.at(3);
    const std::size_t misses =
        policy == nullptr ? belady_misses(trace, capacity) : misses_of(*policy, trace);
    if (!row.at(6).empty()) {
      EXPECT_EQ(misses, std::stoull(row.at(6))) << row.at(3) << " " << capacity;
    }
    const double miss_ratio = static_cast<double>(misses) / static_cast<double>(trace.size());
    EXPECT_NEAR(miss_ratio, std::stod(row.at(5)), 0.01) << row.at(3) << " " << capacity;
    ++compared;
  }
  EXPECT_EQ(compared, 52U);
}

TEST(ReferenceTrace, NoPolicyMissesLessThanBelady) {
  std::vector<CacheKey> trace = synthetic_trace();
  trace.resize(30'000);
  for (const std::uint64_t capacity : {1U, 2U, 50U, 2000U}) {
    for (const std::string_view name : cache_policy_names()) {
      // Belady's rule admits every object. To imitate a policy that may reject an object, it needs
      // one extra slot.
      const bool may_refuse = name == "perfect_lfu";
      const std::size_t bound = belady_misses(trace, may_refuse ? capacity + 1 : capacity);
      EXPECT_GE(misses_of(*make_cache_policy(name, capacity), trace), bound)
          << name << " " << capacity;
    }
  }
}

/// Hits in a loop over more keys than a cache of 100 objects holds.
int hits_in_loop(CachePolicy& policy) {
  int hits = 0;
  for (CacheKey step = 0; step < 1200; ++step) {
    hits += policy.access(step % 120) ? 1 : 0;
  }
  return hits;
}

TEST(CachePolicyOptions, SharesOfTheQueuesDecideTheHitsOfALoop) {
  // With all of the capacity in the first queue, these policies are LRU, which a loop defeats.
  LirsPolicy lirs(100);
  LirsPolicy only_hir(100, {.hir_share = 1});
  EXPECT_GT(hits_in_loop(lirs), 0);
  EXPECT_EQ(hits_in_loop(only_hir), 0);
  WTinyLfuPolicy tiny(100);
  WTinyLfuPolicy only_window(100, {.window_share = 1});
  EXPECT_GT(hits_in_loop(tiny), 0);
  EXPECT_EQ(hits_in_loop(only_window), 0);
  // A key returns 20 evictions later, so 5 ghosts are too few to remember the key.
  TwoQueuePolicy two_queue(100);
  TwoQueuePolicy few_ghosts(100, {.out_share = 0.05});
  EXPECT_GT(hits_in_loop(two_queue), 0);
  EXPECT_EQ(hits_in_loop(few_ghosts), 0);
}

}  // namespace
}  // namespace napkin::algorithms
