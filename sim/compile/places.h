// The places where users live, and the components that are there instead of in a data centre.
#pragma once

#include "sim/spec/scenario_plan.h"

namespace napkin {

/// Appends the entries of `places` to the regions of the plan. Mistakes are reported.
void add_places(ScenarioPlan& plan, Diagnostics& diagnostics);

/// Gives each place, and each region with callers, a copy of the names and edge caches. Then
/// completes the plans that depend on other parts. Requires: the keys of all parts are read, and
/// there are no machines yet.
void settle_parts(ScenarioPlan& plan, Diagnostics& diagnostics);

}  // namespace napkin
