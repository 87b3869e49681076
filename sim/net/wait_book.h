#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "sim/kernel/time.h"
#include "sim/stats/series.h"

namespace napkin {

class Target;

/// How long the requests of each component wait for each other one, over time. As in a sampling
/// profiler, a wait counts once for each tick of a clock that falls into it.
class WaitBook {
 public:
  /// Milliseconds, by caller and callee. The order depends on addresses.
  using Waits = std::map<std::pair<const Target*, const Target*>, CounterSeries>;

  /// False for most short waits, which then need not be added.
  [[nodiscard]] static bool has_tick(Time since, Time until) {
    return tick_of(since) != tick_of(until);
  }

  void add(const Target* caller, const Target* callee, Time since, Time until);

  [[nodiscard]] const Waits& waits() const { return waits_; }

 private:
  static constexpr std::int64_t kTickNs = std::int64_t{1}
                                          << 26U;  // 67 ms, which is no one's period

  static std::int64_t tick_of(Time time) { return time.count() / kTickNs; }

  Waits waits_;
};

}  // namespace napkin
