#pragma once

// `load=2k/s` and `kill=db@30s`, which work in any scenario.

#include <vector>

#include "sim/scenario/setting.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

[[nodiscard]] bool may_be_short(const Setting& setting);

/// True if a parameter or a component has its name, or if the scenario could not be read.
[[nodiscard]] bool has_own_meaning(const Setting& setting, const Node& root);

/// The settings that it stands for. `notes` gets the choices that the user should know of.
[[nodiscard]] std::vector<Setting> long_settings(const Setting& setting,
                                                 const ScenarioPlan& plan,
                                                 std::vector<Diagnostic>& notes,
                                                 Diagnostics& diagnostics);

/// True if a setting `load` may leave some of the users as they are.
[[nodiscard]] bool has_several_loads(const ScenarioPlan& plan);

/// Names the users whom a setting `load` has left as they were, or has scaled without counting
/// them.
void note_other_users(const Setting& setting,
                      const ScenarioPlan& before,
                      const ScenarioPlan& after,
                      std::vector<Diagnostic>& notes);

}  // namespace napkin
