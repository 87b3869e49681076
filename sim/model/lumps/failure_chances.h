#pragma once

#include <cstddef>
#include <map>

#include "sim/model/lumps/exposures.h"

namespace napkin {

/// The chance that a call fails while no fault is under way: the written steps fail it, or one of
/// their times exceeds the timeout. Retries and fallbacks are left out, so it is an upper bound.
class FailureChances {
 public:
  /// `traffic` must outlive it. `timeout` is in seconds.
  FailureChances(const Traffic& traffic, bool counts_errors, double timeout)
      : traffic_(traffic), counts_errors_(counts_errors), timeout_(timeout) {}

  /// `operation` is an index of the traffic. A call that closes a cycle does not count.
  [[nodiscard]] double of(std::size_t operation);

 private:
  const Traffic& traffic_;
  bool counts_errors_;
  double timeout_;
  std::map<std::size_t, double> known_;
};

/// The chance that a Poisson variable has exactly this count, by the formula of Stirling.
/// Requires: count >= 1.
[[nodiscard]] double chance_of_count(double count, double mean);

/// An upper bound for the chance of this count or a higher one.
[[nodiscard]] double chance_of_at_least(double count, double mean);

/// The chance that a request waits longer for a core, from the exponential tail of a queue.
[[nodiscard]] double chance_of_wait(const Exposure& part, double seconds);

}  // namespace napkin
