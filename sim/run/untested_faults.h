// A written fault happens, is weighed, or withholds MET. These are the known gaps of a run whose
// random fault never came, or whose fault changed nothing.
#pragma once

#include <span>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Requires: `result` has pooled the replications, and has their verdicts and events.
void note_untested_faults(const ScenarioPlan& plan,
                          std::span<const RunResult> replications,
                          RunResult& result);

}  // namespace napkin
