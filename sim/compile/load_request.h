// The one way from a scenario file to a checked scenario.
//
// Commands, searches, lessons and the browser all use it, so that settings, seeds, slices and
// budgets mean the same everywhere.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/scenario_tree.h"
#include "sim/spec/fault.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// Adds the mistakes and the warnings of a plan that has no other mistakes. If it returns changes,
/// the loader applies them and plans again; the warnings stay those of the first plan.
using PlanCheck = std::function<std::vector<KeyChange>(ScenarioPlan&, Diagnostics&)>;

/// Turns a file of another form, such as the answer to a question, into a scenario. Leaves `root`
/// absent after a mistake. Returns a check for the plan of this scenario, or an empty function.
using TreeRewrite = std::function<PlanCheck(Node& root, Diagnostics&)>;

/// A scenario and the changes that its user asks for.
struct LoadRequest {
  std::string file{};
  std::shared_ptr<const Source> source{};  ///< if set, the text of the scenario instead of `file`
  std::vector<std::string> settings{};     ///< "path=value"; later ones override earlier ones
  std::string seed{};                      ///< empty: the seed of the scenario
  std::string slice{};                     ///< "1/4"; empty: the whole system
  std::vector<Setting> budgets{};          ///< settings of `run.budget`; results do not list them
  bool evaluates_ranges = false;  ///< the caller varies uncertain values, and needs no warning
  TreeRewrite rewrite{};          ///< runs after the settings, and before the keys are read
  std::optional<Experiment> experiment{};  ///< changes the timeline after that
};

/// A scenario that was read and checked.
struct CompiledScenario {
  ScenarioTree tree;
  ScenarioPlan plan;
  std::vector<std::string> settings;  ///< overrides, including seed and slice; without budgets
};

/// Reports all mistakes; the scenario is valid only without them. May be called on any thread.
[[nodiscard]] CompiledScenario compile_scenario(const LoadRequest& request,
                                                Diagnostics& diagnostics);

/// Like the function above, but throws ScenarioError with all mistakes.
[[nodiscard]] CompiledScenario compile_scenario(const LoadRequest& request);

}  // namespace napkin
