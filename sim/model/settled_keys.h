// The overrides that begin a run in the steady state of its first load.
#pragma once

#include <string>
#include <vector>

#include "sim/spec/scenario_plan.h"

namespace napkin {

/// The overrides that start each autoscaled fleet with the size that the first load of the run
/// needs. A real fleet has followed its load for hours.
[[nodiscard]] std::vector<std::string> settled_sizes(const ScenarioPlan& plan);

/// These, and the overrides that settle the caches for which the scenario writes another start.
[[nodiscard]] std::vector<std::string> settled_settings(const ScenarioPlan& plan);

}  // namespace napkin
