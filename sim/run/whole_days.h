// A run that ends in the middle of a day has seen some hours more often than others.
#pragma once

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Gives each allowance that saves for a day or longer the use of the last whole days as its
/// lasting load.
void average_over_whole_days(const ScenarioPlan& plan, RunResult& result);

}  // namespace napkin
