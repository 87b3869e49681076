#pragma once

#include <chrono>   // nanoseconds
#include <cstdint>  // int64_t
#include <limits>   // numeric_limits

#include "sim/base/assert.h"

namespace napkin {

/// A span of simulated time. Integer nanoseconds: exact, and the same on every machine.
using Duration = std::chrono::nanoseconds;

/// A point in simulated time, as the span since the start of the run. Reaches 292 years.
using Time = std::chrono::nanoseconds;

// NOLINTNEXTLINE(google-build-using-namespace): `5ms` is how everyone writes time.
using namespace std::chrono_literals;

inline constexpr Time kTimeMax{std::numeric_limits<std::int64_t>::max()};

/// `time + span`, at most kTimeMax, which is never reached. `span` may be negative, but the sum
/// must be in range.
[[nodiscard]] inline Time add_checked(Time time, Duration span) {
  std::int64_t sum = 0;
  if (__builtin_add_overflow(time.count(), span.count(), &sum)) [[unlikely]] {
    NAPKIN_ASSERT(span > Duration::zero());
    return kTimeMax;
  }
  return Time{sum};
}

/// Means "never": 146 years after the start, which is after the end of any run.
inline constexpr Time kNever{std::int64_t{1} << 62U};

/// `time + span`, at most kNever: for delays without an upper limit. Requires: both are at least 0.
[[nodiscard]] inline Time add_saturating(Time time, Duration span) {
  NAPKIN_ASSERT(span >= Duration::zero() && time >= Time::zero());
  return time < kNever && span < kNever - time ? time + span : kNever;
}

/// Seconds as a floating-point number. For reports only: models compute in nanoseconds.
[[nodiscard]] constexpr double to_seconds(Duration span) {
  return static_cast<double>(span.count()) * 1e-9;
}

}  // namespace napkin
