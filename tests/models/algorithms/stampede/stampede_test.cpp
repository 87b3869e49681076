#include <cstdint>
#include <optional>
#include <random>
#include <stdexcept>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "models/algorithms/base/deterministic_math.h"
#include "models/algorithms/stampede/early_expiry.h"
#include "models/algorithms/stampede/fill_leases.h"
#include "models/algorithms/stampede/request_coalescer.h"

namespace napkin::algorithms {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

TEST(RequestCoalescer, LetsTheFirstRequestFetchForAll) {
  RequestCoalescer<std::string> fetches;
  EXPECT_TRUE(fetches.join(1, "a"));
  EXPECT_FALSE(fetches.join(1, "b"));
  EXPECT_TRUE(fetches.join(2, "c"));
  EXPECT_THAT(fetches.finish(1), ElementsAre("a", "b"));
  EXPECT_THAT(fetches.finish(1), IsEmpty());
  EXPECT_TRUE(fetches.join(1, "d")) << "a later request fetches anew";
  EXPECT_EQ(fetches.size(), 2U);
}

// A reader renews early by an exponential time with a mean of beta * renewal_took.
TEST(EarlyExpiry, RenewsWithTheProbabilityOfThePaper) {
  std::mt19937_64 random(1);
  for (const double beta : {1.0, 2.0}) {
    const EarlyExpiry expiry(beta);
    for (const Duration left : {50ms, 100ms, 300ms}) {
      int due = 0;
      constexpr int kReads = 100'000;
      for (int read = 0; read < kReads; ++read) {
        const double uniform = (static_cast<double>(random() >> 11U) + 1.0) * 0x1p-53;
        due += expiry.is_due(10s - left, 10s, 100ms, uniform) ? 1 : 0;
      }
      const double expected = natural_exp(-static_cast<double>(left / 1ms) / (100.0 * beta));
      // The standard deviation is below 0.0016. The tolerance is four times that.
      EXPECT_NEAR(static_cast<double>(due) / kReads, expected, 0.0064);
    }
  }
}

TEST(EarlyExpiry, AlwaysRenewsAfterTheExpiryAndNeverWithoutOne) {
  const EarlyExpiry expiry;
  EXPECT_TRUE(expiry.is_due(10s, 10s, 1ms, 1.0));
  EXPECT_FALSE(expiry.is_due(Time(-5), Time::max(), 1s, 1e-300));
  EXPECT_THROW(EarlyExpiry(0.0), std::invalid_argument);
}

TEST(FillLeases, LetOneClientFillAKey) {
  FillLeases leases(10s);
  const auto token = leases.on_miss(1, 0s);
  ASSERT_TRUE(token.has_value());
  EXPECT_EQ(leases.on_miss(1, 9s), std::nullopt);
  EXPECT_EQ(leases.ends_at(1, 9s), 10s);
  EXPECT_TRUE(leases.on_fill(1, *token, 9s));
  EXPECT_EQ(leases.ends_at(1, 9s), 9s) << "there is none to wait for";
  EXPECT_FALSE(leases.on_fill(1, *token, 9s)) << "a token counts once";
  EXPECT_TRUE(leases.on_miss(1, 9s).has_value());
}

// Without leases the old value would stay in the cache permanently.
TEST(FillLeases, RefuseAValueThatWasReadBeforeADeletion) {
  FillLeases leases;
  const auto before_the_write = leases.on_miss(1, 0s);
  leases.on_delete(1);
  const auto after_the_write = leases.on_miss(1, 1s);
  EXPECT_FALSE(leases.on_fill(1, *before_the_write, 2s));
  EXPECT_TRUE(leases.on_fill(1, *after_the_write, 2s));
}

TEST(FillLeases, GiveTheKeyToAnotherClientWhenTheFirstIsGone) {
  FillLeases leases(10s);
  const auto first = leases.on_miss(1, 0s);
  leases.on_delete(1);
  const auto second = leases.on_miss(1, 5s);
  EXPECT_EQ(leases.on_miss(1, 14s), std::nullopt)
      << "the first lease has ended, the second has not";
  const auto third = leases.on_miss(1, 15s);
  ASSERT_TRUE(third.has_value());
  EXPECT_FALSE(leases.on_fill(1, *second, 15s));
  EXPECT_FALSE(leases.on_fill(1, *first, 15s));
  EXPECT_TRUE(leases.on_fill(1, *third, 15s));
  EXPECT_EQ(leases.size(), 0U);
  EXPECT_THROW(FillLeases(0s), std::invalid_argument);
}

}  // namespace
}  // namespace napkin::algorithms
