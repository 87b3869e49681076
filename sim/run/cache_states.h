// The caches of a run and their steady state: a run may start there, and is compared with it.
#pragma once

#include <memory>
#include <vector>

#include "sim/component/component.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Fills the caches that start settled. `components` are in the order of the parts.
void settle_first_caches(const ScenarioPlan& plan,
                         const std::vector<std::unique_ptr<Component>>& components);

/// Adds the notices on caches that are far from their steady state, and on misses that overload a
/// component or could do so. A miss while a cache fills that could not start settled becomes
/// inconclusive. Requires: the result has its bottleneck.
void note_cache_states(const ScenarioPlan& plan, RunResult& result);

/// Adds the caches that will lose hits, and those that have not yet written back to their stores.
void add_cache_phases(const ScenarioPlan& plan, const RunResult& result, SlowProcesses& all);

}  // namespace napkin
