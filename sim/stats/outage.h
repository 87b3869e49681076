// The one definition of an outage: requests fail, or wait far longer than without the fault.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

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

/// The effect of a fault on one operation, in whole windows of its series. Counts are those of one
/// replication, beyond the usual ones.
struct OperationOutage {
  std::chrono::nanoseconds length{
      0};  ///< from the fault to the end of the last failed or slow request
  std::chrono::nanoseconds down{0};  ///< the time in which most requests fail or wait
  double failed = 0;
  double slow = 0;
  bool goes_on = false;  ///< the run ends too soon after such a request to call it the last one
  UsualService late{};   ///< the service in the later half of the time after the fault
};

/// `operation` is one of `result`. Requests that end after `until` belong to a later fault.
[[nodiscard]] OperationOutage outage_of(
    const RunResult& result,
    const OperationResult& operation,
    std::chrono::nanoseconds fault,
    const UsualService& usual,
    std::chrono::nanoseconds until = std::chrono::nanoseconds::max());

}  // namespace napkin
