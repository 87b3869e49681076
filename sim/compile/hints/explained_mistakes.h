#pragma once

#include <vector>

#include "sim/scenario/scenario_tree.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// Tries corrections on a copy of the scenario, and gives each mistake the hint of one that loads.
/// Leaves out the mistakes that only follow from another, and adds those that it has hidden.
[[nodiscard]] std::vector<Diagnostic> explained_mistakes(const ScenarioTree& tree,
                                                         const ScenarioPlan& plan,
                                                         std::vector<Diagnostic> mistakes);

}  // namespace napkin
