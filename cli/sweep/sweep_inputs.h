#pragma once

#include <string>
#include <vector>

#include "cli/scenario_arguments.h"
#include "planning/grid.h"

namespace napkin::cli {

/// The scenario with further settings, such as those of a point. Throws ScenarioError.
[[nodiscard]] LoadedScenario load_with(const ScenarioArguments& scenario,
                                       const std::vector<std::string>& settings);

/// Reads the scenario once with each value of each axis, so that mistakes are found before the
/// first run. Returns a hash of the scenario and of the files that its variants read or import.
///
/// Throws UsageError for a value that a run would not use, ScenarioError for other mistakes, and
/// BudgetSpent after a signal or the deadline.
[[nodiscard]] std::string check_inputs(const ScenarioArguments& scenario, const Grid& grid);

}  // namespace napkin::cli
