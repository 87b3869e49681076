// The busiest of many equal servers is mostly the one that was unlucky in this run.
#pragma once

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Gives the resources of equal instances their `pool`, unless they differ by more than chance or
/// by arithmetic. Only a steady run without an overload gets pools.
void pool_equal_servers(const ScenarioPlan& plan, RunResult& result);

}  // namespace napkin
