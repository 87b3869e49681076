#pragma once

#include <memory>
#include <vector>

#include "sim/component/component.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Adds a warning for each gap of a kind or a product that the run has reached, and one for the
/// products that have met a fault although no measurement checks them. Requires: `result` has its
/// components and its warm-up.
void warn_of_gaps(const ScenarioPlan& plan,
                  const std::vector<std::unique_ptr<Component>>& components,
                  RunResult& result);

}  // namespace napkin
