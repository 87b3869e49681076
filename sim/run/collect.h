#pragma once

#include <functional>
#include <memory>  // unique_ptr
#include <vector>  // vector

#include "sim/component/component.h"
#include "sim/run/watch/load_watch.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// The present state of a component.
[[nodiscard]] ComponentResult collect_component(const Component& component, World& world);

/// Returns the measurements up to the current time of the world: operations, components, traces,
/// fingerprint. Does not change the run.
[[nodiscard]] RunResult collect(const ScenarioPlan& plan,
                                World& world,
                                const std::vector<std::unique_ptr<Component>>& components,
                                const LoadWatch& load);

/// Replaces the values and warnings of `components` in `result` by those after `action`.
void collect_after(const std::function<void()>& action,
                   const std::vector<const Component*>& components,
                   RunResult& result);

/// Only the components and the values, also those that `collect` leaves out as usual.
[[nodiscard]] RunResult collect_counts(World& world,
                                       const std::vector<std::unique_ptr<Component>>& components);

/// Only the names of the components, and the operations that they call.
[[nodiscard]] RunResult collect_calls(const ScenarioPlan& plan);

}  // namespace napkin
