// A plain `work: 5ms` is a constant, although its author may have meant a mean.
#pragma once

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Looks at the met objectives on high percentiles whose requests have hardly any times but such
/// plain ones. Adds a doubt if exponential times could bring one near its limit, and else lists the
/// constant times among the assumptions.
void note_constant_times(const ScenarioPlan& plan, RunResult& result);

}  // namespace napkin
