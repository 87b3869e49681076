#include "import/traces/key_fit.h"

#include <algorithm>
#include <cmath>
#include <cstdint>

#include "sim/base/numbers.h"
#include "sim/base/quantity.h"
#include "sim/model/popularity.h"
#include "sim/random/laws.h"

namespace napkin::traced {

namespace {

/// Fewer hits, expiries or repeats show nothing.
constexpr double kObservedMin = 20;

constexpr double kKeysMax = 1e8;

std::vector<KeyBand> zipf_bands(double keys, double skew) {
  const Law law = laws::zipf(std::llround(keys), skew);
  return key_bands({&law});
}

double expected_keys(const std::vector<KeyBand>& bands, double requests) {
  double seen = 0;
  for (const KeyBand& band : bands) {
    seen -= band.keys * std::expm1(-requests * band.share / band.keys);
  }
  return seen;
}

/// The probability that two requests have the same key.
double collision_share(const std::vector<KeyBand>& bands) {
  double sum = 0;
  for (const KeyBand& band : bands) {
    sum += band.share * band.share / band.keys;
  }
  return sum;
}

/// The number of keys of which a sample shows `seen`.
double keys_behind(double seen, double requests, double skew) {
  constexpr int kHalvings = 14;
  double low = seen;
  double high = kKeysMax;
  for (int count = 0; count < kHalvings; ++count) {
    const double middle = std::sqrt(low * high);
    (expected_keys(zipf_bands(middle, skew), requests) > seen - 0.5 ? high : low) = middle;
  }
  return high;
}

}  // namespace

std::optional<double> expiry_between(Samples hit_ages, Samples miss_ages) {
  constexpr double kOnWrongSideMax = 0.1;  // by jitter, by evictions or by other clocks
  const auto fewer = static_cast<double>(std::min(hit_ages.size(), miss_ages.size()));
  if (fewer < kObservedMin) {
    return std::nullopt;
  }
  std::ranges::sort(hit_ages);
  std::ranges::sort(miss_ages);
  std::optional<double> best;
  double fewest = kOnWrongSideMax * fewer;
  for (std::size_t earlier = 0; earlier < miss_ages.size(); ++earlier) {
    const auto later = std::ranges::lower_bound(hit_ages, miss_ages[earlier]);
    const double wrong = static_cast<double>(earlier) + static_cast<double>(hit_ages.end() - later);
    if (wrong < fewest && later != hit_ages.begin()) {
      fewest = wrong;
      best = (*(later - 1) + miss_ages[earlier]) / 2;
    }
  }
  return best;
}

std::optional<ZipfFit> fit_popularity(const Samples& counts, std::optional<double> keys) {
  constexpr int kHalvings = 8;
  constexpr double kSkewMax = 2;
  double requests = 0;
  double pairs = 0;
  for (const double count : counts) {
    requests += count;
    pairs += count * (count - 1) / 2;
  }
  const auto seen = static_cast<double>(counts.size());
  if (requests - seen < kObservedMin) {
    return std::nullopt;
  }
  const auto fit_for = [&](double skew) {
    return ZipfFit{keys ? *keys : round_to_digits(keys_behind(seen, requests, skew), 3), skew};
  };
  const auto pairs_of = [&](const ZipfFit& fit) {
    return collision_share(zipf_bands(fit.keys, fit.skew)) * requests * (requests - 1) / 2;
  };
  if (const ZipfFit even = fit_for(0); pairs < pairs_of(even) + 3 * std::sqrt(pairs)) {
    return even;
  }
  double low = 0;
  double high = kSkewMax;
  for (int count = 0; count < kHalvings; ++count) {
    const double middle = (low + high) / 2;
    (pairs_of(fit_for(middle)) > pairs ? high : low) = middle;
  }
  return fit_for(std::round(50 * (low + high)) / 100);
}

}  // namespace napkin::traced
