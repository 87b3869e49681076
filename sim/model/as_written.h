// How the author has written a scenario, for notices that point to its text or advise an edit.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/spec/scenario_plan.h"

namespace napkin {

/// The place at which the scenario gives a part this time without a distribution, if it does so.
[[nodiscard]] std::optional<Mark> place_of_plain_time(const ScenarioPlan::Part& part,
                                                      double nanoseconds);

/// True if the scenario gives the part its regions as a list or as shares.
[[nodiscard]] bool lists_regions(const ScenarioPlan::Part& part);

/// Also true if a command has set the objectives of the scenario aside.
[[nodiscard]] bool has_written_objectives(const ScenarioPlan& plan);

/// The settings as a user would type them.
[[nodiscard]] std::vector<std::string> with_shortest_paths(const ScenarioPlan& plan,
                                                           std::vector<std::string> settings);

}  // namespace napkin
