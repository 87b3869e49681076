// Checks the texts of the section `planning` that only the whole plan parses.
//
// `growth`, `survive` and `vary` refer to the scenario, and `vary` needs its variants. A run uses
// none of them, so only `validate` and the whole plan pay for this check.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sim/compile/load_request.h"
#include "sim/scenario/places.h"

namespace napkin::planning {

struct SectionCheck {
  /// Reads the whole system with further settings, and reports its mistakes.
  std::function<CompiledScenario(const std::vector<std::string>&, Diagnostics&)> load;
  bool needs_load = false;  ///< the load must be scalable, even if the section has no `growth`
};

/// Adds the mistakes of the section, each at its value. `diagnostics` has those from reading
/// `plan`. If one of them is outside the section, names may be missing, and nothing is checked.
void check_section(const ScenarioPlan& plan, const SectionCheck& check, Diagnostics& diagnostics);

/// The values of the section from which the whole plan derives its settings.
[[nodiscard]] std::vector<SettingPlace> places_in_section(const ScenarioPlan& plan);

}  // namespace napkin::planning
