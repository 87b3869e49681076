// Finds the episodes of an operation: its requests fail, or wait far longer than without a fault.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "sim/stats/run_result.h"

namespace napkin {

/// How an operation is served without the fault.
struct UsualService {
  /// A request that takes longer is slow: five times the usual p99, plus 200 ms. Nothing if no
  /// request was answered.
  std::optional<std::int64_t> slow_after_ns{};
  double failed_share = 0;
  double slow_share = 0;
  double requests = 0;  ///< on which these shares rest
};

[[nodiscard]] UsualService usual_service(const OperationResult& operation,
                                         std::chrono::nanoseconds since,
                                         std::chrono::nanoseconds until);

/// The effect of a fault on one operation. Counts are those of one replication, beyond the usual
/// ones. They include single harmed requests, which are no episode.
struct OperationOutage {
  std::vector<Episode> episodes{};  ///< by time; without their events
  /// From the fault to the end of the last window with harm.
  std::chrono::nanoseconds reach{0};
  double failed = 0;
  double slow = 0;
  bool goes_on = false;  ///< the harm has returned after calms as long as the one at the end
  UsualService late{};   ///< the service in the later half of the time after the fault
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
