// The places of a wait, estimated from the visits of an exact queue.
#include "import/traces/place_fit.h"

#include <algorithm>
#include <cstdint>
#include <vector>

#include <gtest/gtest.h>

#include "sim/random/math.h"
#include "sim/random/random.h"

namespace napkin::traced {
namespace {

constexpr double kHeldMean = 10e6;

/// Poisson arrivals that keep `busy` places in use on average.
std::vector<Visit> visits_of_queue(std::size_t places, double busy, std::uint64_t seed) {
  RandomStream random(seed, "queue", "visits");
  std::vector<double> free_at(places);
  std::vector<Visit> visits;
  double now = 0;
  for (std::size_t request = 0; request < 1500; ++request) {
    now -= math::log(random.uniform()) * kHeldMean / busy;
    double& place = *std::ranges::min_element(free_at);
    place = std::max(place, now) + (kHeldMean * (0.7 + (0.6 * random.uniform())));
    visits.push_back({.start = now, .end = place, .request = request});
  }
  return visits;
}

TEST(PlaceFit, FindsALockAndASmallPoolAtAThirdOfTheirCapacity) {
  for (const std::size_t places : {1UL, 2UL, 4UL}) {
    const PlaceFit fit =
        fit_places(visits_of_queue(places, static_cast<double>(places) / 3, 1), 1e3);
    EXPECT_EQ(fit.places, places);
    EXPECT_GT(fit.support, PlaceFit::kSupportMin) << places;
    EXPECT_NEAR(fit.held, kHeldMean, 0.1 * kHeldMean) << places;
  }
}

TEST(PlaceFit, InventsNoLimit) {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const PlaceFit fit =
        fit_places(visits_of_queue(100, 0.2 * static_cast<double>(seed), seed), 1e3);
    EXPECT_LT(fit.support, PlaceFit::kSupportMin) << seed;
  }
}

}  // namespace
}  // namespace napkin::traced
