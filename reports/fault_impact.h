// What users felt of each fault, compared with the time before the first one.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/stats/outage.h"
#include "sim/stats/run_result.h"

namespace napkin::reports {

/// It points into the result.
struct FaultImpact {
  const TimelineEvent* fault = nullptr;  ///< the first one of its moment
  std::chrono::nanoseconds next{};       ///< the next fault, or the end of the run
  bool is_judged = false;                ///< false: too few requests came before the first fault
  const OperationResult* operation = nullptr;  ///< that suffered most; null if none did
  std::size_t others = 0;                      ///< further operations that suffered
  UsualService usual{};
  OperationOutage outage{};
};

/// By time. The first one stands for all if there are many.
[[nodiscard]] std::vector<FaultImpact> fault_impacts(const RunResult& result);

/// The one with most failed and slow requests; nothing if no request suffered.
[[nodiscard]] std::optional<FaultImpact> worst_impact(const RunResult& result);

/// The decision after which the outage ended. Null if the fault ended first, or there is none.
[[nodiscard]] const ComponentDecision* ending_decision(const RunResult& result,
                                                       const FaultImpact& impact);

/// Who suffered, for how long, and what ended it. Empty if that cannot be judged.
[[nodiscard]] std::string impact_text(const RunResult& result, const FaultImpact& impact);

}  // namespace napkin::reports
