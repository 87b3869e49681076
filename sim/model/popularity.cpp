#include "sim/model/popularity.h"

#include <algorithm>
#include <cmath>

#include "sim/random/math.h"

namespace napkin {

namespace {

/// Divides the keys into octaves, and halves a range until its halves are equally popular.
class BandFinder {
 public:
  explicit BandFinder(const std::vector<const Law*>& laws) : laws_(laws) {}

  std::vector<KeyBand> find() && {
    constexpr int kOctaves = 64;
    double low = 1;
    add(0, low, share_below(low), 0);
    for (int octave = 0; octave < kOctaves; ++octave, low *= 2) {
      add(low, low, share_below(2 * low) - share_below(low), 0);
    }
    return std::move(bands_);
  }

 private:
  /// A drawn number is rounded down.
  [[nodiscard]] double share_below(double key) const {
    double below = 0;
    for (const Law* const law : laws_) {
      below += law->cdf(math::next_below(key)) / static_cast<double>(laws_.size());
    }
    return below;
  }

  /// True if a distribution has keys in this range, but none at its end.
  [[nodiscard]] bool ends_within(double low, double width) const {
    return std::ranges::any_of(laws_, [=](const Law* law) {
      return law->cdf(math::next_below(low + width - 1)) >= 1 &&
             law->cdf(math::next_below(low)) < 1;
    });
  }

  void add(double low, double width, double share, int depth) {
    constexpr double kNegligible = 1e-7;
    constexpr double kUneven = 0.02;
    constexpr int kDepthLeast = 2;
    constexpr std::size_t kBandsMax = 2000;
    if (share < kNegligible) {
      return;
    }
    const double half = width / 2;
    const double first = share_below(low + half) - share_below(low);
    if (width <= 1 || bands_.size() > kBandsMax ||
        (depth >= kDepthLeast && std::abs(first / share - 0.5) < kUneven &&
         !ends_within(low, width))) {
      bands_.push_back({width, share, low});
      return;
    }
    add(low, half, first, depth + 1);
    add(low + half, half, share - first, depth + 1);
  }

  const std::vector<const Law*>& laws_;
  std::vector<KeyBand> bands_;
};

}  // namespace

std::vector<KeyBand> key_bands(const std::vector<const Law*>& laws) {
  return BandFinder(laws).find();
}

double share_of_band(const Law& law, const KeyBand& band) {
  return law.cdf(math::next_below(band.first + band.keys)) -
         (band.first > 0 ? law.cdf(math::next_below(band.first)) : 0);
}

}  // namespace napkin
