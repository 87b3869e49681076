#pragma once

// How busy a run has found a resource, and which load would fill it. `run` and `plan` both use
// this.

#include <optional>
#include <string>

#include "sim/measure/run_states.h"
#include "sim/model/traffic.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// The share of a resource that further work cannot use, in its worst lasting state. The peak of a
/// curve of load is such a state, and a spike is not.
[[nodiscard]] StateUse taken_in_worst_state(const ScenarioPlan& plan,
                                            const RunResult& result,
                                            const ResourceResult& resource);

/// The multiple of the load of `traffic` that fills a resource of which a run has `taken` this
/// share. Nothing if a cache keeps it from filling. Requires: `taken` is above 0.
[[nodiscard]] std::optional<double> times_to_fill(const Traffic& traffic,
                                                  const std::string& component,
                                                  const ResourceResult& resource,
                                                  double taken);

}  // namespace napkin
