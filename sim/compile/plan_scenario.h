#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/scenario_tree.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// Reads and checks a loaded scenario. Reports all mistakes; the plan is valid only if there are
/// none.
[[nodiscard]] ScenarioPlan plan_scenario(const ScenarioTree& tree, Diagnostics& diagnostics);

/// A copy of a valid plan whose components have further settings. Everything else stays, including
/// the changes that a command has made to the plan. Nothing if the settings cause a mistake.
[[nodiscard]] std::optional<ScenarioPlan> with_changed_components(
    const ScenarioPlan& plan, const std::vector<std::string>& settings);

}  // namespace napkin
