// The inputs of a scenario that are defaults, placeholders or weak measurements.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/input_basis.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/default_in_force.h"

namespace napkin {

/// The defaults in force, such as `components.api.queue = 1000`.
[[nodiscard]] std::vector<DefaultInForce> defaults_of(const ScenarioPlan& plan);

/// The reasons to distrust a capacity.
struct Doubts {
  std::string unknown_facts{};  ///< a warning without its last full stop; empty if all are known
  std::vector<LowLoadCpu> low_load_cpus{};   ///< the busiest one first
  std::vector<std::string> guessed_calls{};  ///< "web calls db"
};

[[nodiscard]] Doubts doubts_of(const ScenarioPlan& plan);

}  // namespace napkin
