#include "sim/model/lumps/failure_chances.h"

#include <algorithm>
#include <cmath>

#include "sim/random/math.h"

namespace napkin {

double FailureChances::of(std::size_t operation) {
  if (const auto [known, is_new] = known_.try_emplace(operation, 0); !is_new) {
    return known->second;
  }
  const Traffic::Operation& own = traffic_.operations()[operation];
  const Profile::Operation& profile = *own.profile;
  double sum = counts_errors_ ? profile.fail_share : 0;
  const auto add_tails = [&](const auto& pieces, const std::vector<Frequency>& times) {
    for (std::size_t piece = 0; piece < std::min(pieces.size(), times.size()); ++piece) {
      sum += times[piece].times * (1 - pieces[piece].time.cdf(1e9 * timeout_));
    }
  };
  if (timeout_ < kUnlimited) {
    add_tails(profile.works, own.works);
    add_tails(profile.delays, own.delays);
  }
  for (const Traffic::Callee& callee : own.callees) {
    if (profile.calls[callee.call].is_awaited && callee.calls > 0) {
      sum += callee.calls * of(callee.operation);
    }
  }
  return known_[operation] = std::min(sum, 1.0);
}

double chance_of_count(double count, double mean) {
  constexpr double kTwoPi = 6.283185307179586;
  return mean <= 0 ? 0
                   : math::exp(count * math::log(mean / count) + count - mean) /
                         std::sqrt(kTwoPi * count);
}

double chance_of_at_least(double count, double mean) {
  return mean >= count ? 1 : std::min(chance_of_count(count, mean) / (1 - mean / (count + 1)), 1.0);
}

double chance_of_wait(const Exposure& part, double seconds) {
  return part.remaining <= 0 || part.cores == kUnlimited
             ? 0
             : part.busy * math::exp(-seconds * part.cores * (1 - part.busy) / part.remaining);
}

}  // namespace napkin
