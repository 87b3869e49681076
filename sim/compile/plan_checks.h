#pragma once

#include "sim/spec/scenario_plan.h"

namespace napkin {

/// Reports components that would exceed the memory budget, before anything is built.
void check_memory(const ScenarioPlan& plan, Diagnostics& diagnostics);

/// Checks the names of regions, because they are parts of addresses.
void check_region_names(const ScenarioPlan& plan, Diagnostics& diagnostics);

/// Reports structures that a component holds under the name of another component. A call could mean
/// either.
void check_held_names(const ScenarioPlan& plan, Diagnostics& diagnostics);

/// Reports a name in `accept_gaps` that no gap of this scenario can have.
void check_accepted_gaps(const ScenarioPlan& plan, Diagnostics& diagnostics);

/// Warns about steps with equal pools for one callee. Their author probably means one pool.
void check_pools(const ScenarioPlan& plan, Diagnostics& diagnostics);

/// Reports a region that is listed twice.
void check_repetitions(const ScenarioPlan& plan, Diagnostics& diagnostics);

/// Checks that links join two different regions and have a minimum latency. Messages between
/// regions are handed over in time windows as long as the shortest latency.
void check_line(const LinkKeys& link, const Node& node, Diagnostics& diagnostics);

/// Reports timeline entries and measurement windows after the end of the run. They are mistakes; or
/// only warnings if `--set` or an extending scenario chose the length of the run.
void check_times(ScenarioPlan& plan, Diagnostics& diagnostics);

}  // namespace napkin
