#pragma once

#include <algorithm>  // clamp
#include <cstdint>    // int64_t

#include "sim/kernel/time.h"

namespace napkin {

/// The clock of a machine. By default it is exact. It may also be wrong, run fast or slow, and be
/// set.
class LocalClock {
 public:
  /// The time that it shows at true time `now`.
  [[nodiscard]] Time at(Time now) const {
    ++reads_;
    return shown_at(now);
  }

  /// How often a program has asked for the time.
  [[nodiscard]] std::uint64_t reads() const { return reads_; }

  /// From `now` on, the clock gains `drift_ppb` nanoseconds per second. It loses time if this is
  /// negative.
  void set_drift(Time now, std::int64_t drift_ppb) {
    offset_ = shown_at(now) - now;
    since_ = now;
    drift_ppb_ = drift_ppb;
  }

  /// Jumps by `step`, forwards or backwards, at most to kOffsetMax from the true time. Requires: a
  /// step within kOffsetMax.
  void step(Duration step) { offset_ = std::clamp(offset_ + step, -kOffsetMax, kOffsetMax); }

 private:
  static constexpr Duration kOffsetMax{std::int64_t{1} << 61U};  // 73 years

  [[nodiscard]] Time shown_at(Time now) const {
    const __int128_t drifted_ns =
        static_cast<__int128_t>((now - since_).count()) * drift_ppb_ / 1'000'000'000;
    return now + offset_ + Duration{static_cast<std::int64_t>(drifted_ns)};
  }

  mutable std::uint64_t reads_ = 0;
  Duration offset_{0};
  Time since_{0};
  std::int64_t drift_ppb_ = 0;
};

}  // namespace napkin
