#pragma once

#include <optional>

#include "models/algorithms/resilience/retry_schedule.h"
#include "sim/schema/declaration.h"

namespace napkin::components {

/// `retry` of a call.
struct RetryKeys {
  algorithms::RetrySchedule::Options schedule;
  std::optional<double> budget;  ///< retries per first attempt
  bool conflicts = false;        ///< also retry after a conflict
};

void declare(Declaration<RetryKeys>& keys);

}  // namespace napkin::components
