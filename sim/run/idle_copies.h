// `replicas: 2` gives a store one standby, although its author may have meant two servers that
// answer reads.
#pragma once

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// A store reports that its copies answer no reads, and names the key that decides this. That stays
/// a doubt if its primary is busy in some state, and the scenario lacks the key. With the key, only
/// a nearly full primary gets the advice. Requires: `result` has its states.
void weigh_idle_copies(const ScenarioPlan& plan, RunResult& result);

}  // namespace napkin
