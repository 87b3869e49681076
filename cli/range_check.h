#pragma once

#include <vector>

#include "cli/scenario_arguments.h"
#include "cli/simulate.h"
#include "reports/checked_scenario.h"

namespace napkin::cli {

/// Checks the scenario again with each of its ranges at each end, and the others in their middles.
/// `middle` is the result with all of them there.
[[nodiscard]] std::vector<reports::RangeEnd> check_range_ends(const ScenarioArguments& scenario,
                                                              const std::vector<ValueRange>& ranges,
                                                              const RunResult& middle,
                                                              SimulateArguments how);

}  // namespace napkin::cli
