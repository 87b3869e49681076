#pragma once

#include "sim/spec/scenario_plan.h"

namespace napkin {

/// Adds warnings about load that does not reach the system as it seems to be written: peaks outside
/// the measured time, a number of keys that is one key, and replicas that can get no work.
/// Requires: the plan has no mistakes.
void check_loads(ScenarioPlan& plan);

}  // namespace napkin
