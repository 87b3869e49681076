#pragma once

#include "sim/spec/scenario_plan.h"

namespace napkin {

/// Reports a store that starts empty, is read and is never written, so that no read finds anything.
/// Requires: the plan has no mistakes.
void check_empty_stores(const ScenarioPlan& plan, Diagnostics& diagnostics);

}  // namespace napkin
