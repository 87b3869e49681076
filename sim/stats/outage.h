// Finds the episodes of an operation: its requests fail, or wait far longer than without a fault.
#pragma once

#include <chrono>
#include <functional>
#include <vector>

#include "sim/stats/run_result.h"
#include "sim/stats/usual_service.h"

namespace napkin {

/// The effect of a fault on one operation. Counts are those of one replication, beyond the usual
/// ones. They include single harmed requests, which are no episode.
struct OperationOutage {
  std::vector<Episode> episodes{};  ///< by time; without their events
  /// From the fault to the end of the last window with harm.
  std::chrono::nanoseconds reach{0};
  double failed = 0;
  double slow = 0;
  bool goes_on = false;  ///< the harm has returned after calms as long as the one at the end
};

/// The sum of a time of the episodes, such as `length` or `down`.
template <class TimeOf>
[[nodiscard]] std::chrono::nanoseconds total_time(const std::vector<Episode>& episodes,
                                                  TimeOf time_of) {
  std::chrono::nanoseconds total{0};
  for (const Episode& episode : episodes) {
    total += std::invoke(time_of, episode);
  }
  return total;
}

/// `operation` is one of `result`. Requests that end after `until` belong to a later fault.
[[nodiscard]] OperationOutage outage_of(
    const RunResult& result,
    const OperationResult& operation,
    std::chrono::nanoseconds fault,
    const UsualService& usual,
    std::chrono::nanoseconds until = std::chrono::nanoseconds::max());

}  // namespace napkin
