#pragma once

#include <string>
#include <vector>

#include "sim/scenario/places.h"

namespace napkin::cli {

/// The settings that the entry `name` of `fails_without` has in a scenario. `file` is a path or the
/// name of a shipped scenario. Throws ScenarioError.
[[nodiscard]] std::vector<SettingPlace> settings_that_remove(const std::string& file,
                                                             const std::string& name);

}  // namespace napkin::cli
