// Makes new scenarios from the text of one, without knowing what its components mean.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/quantity.h"
#include "sim/scenario/scenario_tree.h"

namespace napkin {

/// Throws ScenarioError.
[[nodiscard]] ScenarioTree with_setting(ScenarioTree tree, const Setting& setting);

/// The system for one run without a warm-up, a timeline, objectives and claims.
[[nodiscard]] ScenarioTree bare_system(ScenarioTree tree);

/// A number in the scenario, such as the 5 of `components.db.nodes`.
struct NumberAt {
  std::string path;
  Quantity quantity;
};

/// The whole numbers and the rates of all components outside of groups.
[[nodiscard]] std::vector<NumberAt> numbers_of_components(const ScenarioTree& tree);

/// A scenario as a file: a line for each component, event and objective. `comment` comes first.
[[nodiscard]] std::string scenario_file(const ScenarioTree& scenario, const std::string& comment);

/// Removes these keys, which are separated by spaces, at any depth. Nothing if it has none of them.
[[nodiscard]] std::optional<ScenarioTree> without_keys(ScenarioTree tree, std::string_view keys);

}  // namespace napkin
