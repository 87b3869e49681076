#include "models/algorithms/membership/suspicion.h"

#include <algorithm>
#include <array>
#include <cstdint>

namespace napkin::algorithms {

namespace {

constexpr std::size_t kConfirmationsMax = 3;

/// The ratio of the maximum time to the minimum time.
constexpr std::int64_t kLongest = 6;

/// log(confirmations + 1) / log(kConfirmationsMax + 1) in thousandths: the progress from the
/// maximum time to the minimum time.
constexpr std::array<std::int64_t, kConfirmationsMax + 1> kShortening{0, 500, 792, 1'000};

}  // namespace

bool Suspicion::confirm(NodeId accuser) {
  if (accusers_.size() > kConfirmationsMax ||
      std::find(accusers_.begin(), accusers_.end(), accuser) != accusers_.end()) {
    return false;
  }
  accusers_.push_back(accuser);
  return true;
}

Time Suspicion::end(Duration least, std::size_t members, int slowness) const {
  // Neither the suspect nor the accuser can confirm.
  if (members < kConfirmationsMax + 2) {
    return add_saturating(since_, least);
  }
  const Duration longest = multiply_saturating(least, kLongest);
  const Duration shortened = (longest - least) / 1'000 * kShortening[accusers_.size() - 1];
  const Duration for_a_slow_node = multiply_saturating(least, 1 + slowness);
  return add_saturating(since_, std::max(longest - shortened, std::min(longest, for_a_slow_node)));
}

}  // namespace napkin::algorithms
