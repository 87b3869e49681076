#pragma once

#include <optional>  // optional

#include "models/algorithms/resilience/retry_schedule.h"
#include "models/common/calls/call_guards.h"
#include "sim/random/random.h"

namespace napkin::components {

/// The retry state that a host keeps for a block of steps.
struct StepRetries {
  StepRetries(Host& host, const RetryKeys& keys, const std::string& operation, RandomStream stream)
      : schedule(keys.schedule), random(stream) {
    if (keys.budget) {
      budget.emplace(host, keys, "steps of " + operation);
    }
  }

  algorithms::RetrySchedule schedule;
  std::optional<RetryBudgets> budget;
  RandomStream random;
  std::int64_t repeated_calls =
      0;  ///< since the restart of the statistics; at least one for each retry
};

}  // namespace napkin::components
