#pragma once

#include <vector>

#include "sim/spec/scenario_plan.h"

namespace napkin {

/// A warning for each behaviour of a product that is not modelled and that the timeline touches.
[[nodiscard]] std::vector<Diagnostic> touched_gaps(const ScenarioPlan& plan);

}  // namespace napkin
