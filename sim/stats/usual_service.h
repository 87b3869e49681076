// How an operation is served without a fault.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "sim/stats/run_result.h"

namespace napkin {

struct UsualService {
  /// A request that takes longer is slow: five times the usual p99, plus 200 ms. Nothing if no
  /// request was answered.
  std::optional<std::int64_t> slow_after_ns{};
  double failed_share = 0;
  double slow_share = 0;
  double requests = 0;  ///< on which these shares rest
};

[[nodiscard]] double count_slow(const Histogram& latency, const std::optional<std::int64_t>& limit);

/// The service in the windows that start in [since, until).
[[nodiscard]] UsualService usual_service(const OperationResult& operation,
                                         std::chrono::nanoseconds since,
                                         std::chrono::nanoseconds until);

/// The usual service in a run that has faults itself.
struct ServiceOfRun {
  UsualService usual{};
  /// An event from this time on is harmless if it has no episode. Nothing if too few requests show
  /// whether the later harm is usual.
  std::optional<std::chrono::nanoseconds> judged_since{};
};

/// The starts and ends of the timeline's events cut the run into stretches. The first one shows the
/// usual service; if it has too few requests, the calmest one does. Each stretch that is no worse
/// than chance explains adds to its shares. Nothing if no stretch has enough requests.
[[nodiscard]] std::optional<ServiceOfRun> service_of_run(const RunResult& result,
                                                         const OperationResult& operation);

}  // namespace napkin
