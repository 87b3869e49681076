#pragma once

#include <optional>  // optional

#include "models/algorithms/resilience/retry_budget.h"
#include "models/algorithms/resilience/retry_schedule.h"
#include "models/common/calls/call_keys.h"
#include "sim/random/random.h"

namespace napkin::components {

/// The retry state that a host keeps for a block of steps.
struct StepRetries {
  StepRetries(const RetryKeys& keys, RandomStream stream)
      : schedule(keys.schedule), random(stream) {
    if (keys.budget) {
      budget.emplace(algorithms::RetryBudget::Options{
          .ratio = *keys.budget, .retries_per_second_min = kRetriesBeyondBudget});
    }
  }

  algorithms::RetrySchedule schedule;
  std::optional<algorithms::RetryBudget> budget;
  RandomStream random;
};

}  // namespace napkin::components
