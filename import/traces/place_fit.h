// Estimates the places of a wait from the overlap of its spans.
//
// With k places in order of arrival, a visit gets its place when the k-th latest of the earlier
// visits ends. If k is right, the rest of its time is distributed as that of the visits which found
// a free place. Without a limit, its whole time is. The more likely explanation wins.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "import/traces/samples.h"

namespace napkin::traced {

/// The time of one request at a station, with any wait for a place. Times are in nanoseconds.
struct Visit {
  double start = 0;
  double end = 0;
  std::uint32_t station = 0;  ///< each has its own places
  std::uint32_t kind = 0;     ///< visits of one kind have the same distribution
  std::size_t request = 0;
};

struct PlaceFit {
  /// From this support on, chance explains a fit less than once in 2,900 times.
  static constexpr double kSupportMin = 8;

  std::size_t places = 0;
  double support = 0;      ///< logarithm of the likelihood ratio against unlimited places
  double outside = 0;      ///< the part of a visit that needs no place
  double held = 0;         ///< the mean of the rest, without the queue
  std::size_t fewest = 1;  ///< with fewer places, visits would have ended before they got one
  Samples queued{};        ///< of each visit; empty without enough support
};

/// Tries only `known` if it is given. `rounding` is the error of a time. Requires: the visits are
/// sorted by their starts.
[[nodiscard]] PlaceFit fit_places(const std::vector<Visit>& visits,
                                  double rounding,
                                  std::optional<std::size_t> known = {});

}  // namespace napkin::traced
