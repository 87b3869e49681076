#pragma once

#include <string>
#include <vector>

#include "cli/budget_arguments.h"
#include "cli/options.h"
#include "cli/process/machine.h"
#include "reports/invocation.h"
#include "sim/compile/load_request.h"
#include "sim/scenario/places.h"

namespace napkin::cli {

/// Selects and changes the scenario of a command: `FILE --set PATH=VALUE --seed NUMBER --max-events
/// COUNT`.
struct ScenarioArguments {
  std::string file;
  std::vector<std::string> settings;  ///< "path=value", as the user typed them
  std::string seed;                   ///< empty: the seed of the scenario
  std::string slice{};                ///< "1/4": simulate a part of the system; empty: all of it
  BudgetArguments budget{};
  /// The origins of the settings that the user did not write as `--set`, for their mistakes.
  std::vector<SettingPlace> places{};
};

/// A scenario that was read without errors.
struct LoadedScenario : CompiledScenario {
  Machine machine;  ///< created before reading, because budgets include that time
};

/// Adds the options that are short for `--set`. Call it after adding that one.
void add_everyday_options(Command& command, std::vector<std::string>& settings);

/// Adds `--set`, `--seed`, `--slice` and the budgets. `arguments` must outlive the command line.
void add_setting_options(Command& command, ScenarioArguments& arguments);

/// Adds the required argument FILE and the options above.
void add_scenario_options(Command& command, ScenarioArguments& arguments);

/// Adds the places of the values of `--vary`.
void add_varied_places(ScenarioArguments& arguments, const std::vector<std::string>& axes);

[[nodiscard]] LoadRequest request_of(const ScenarioArguments& arguments);

/// Reads the scenario and applies the settings of the command line. Reports all mistakes; the
/// scenario is only valid without them. Its memory budget is limited to the memory of the machine.
///
/// Reading may take at most 10 s of processor time and 2 GiB, or less if the command line sets
/// lower budgets. Beyond that the program ends with a message. A signal ends it at once.
[[nodiscard]] LoadedScenario load(const ScenarioArguments& arguments, Diagnostics& diagnostics);

/// The same for a variant of the scenario. `arguments` give the limits for reading.
[[nodiscard]] LoadedScenario load(const ScenarioArguments& arguments,
                                  const LoadRequest& request,
                                  Diagnostics& diagnostics);

/// Like the first function, but throws ScenarioError with all mistakes.
[[nodiscard]] LoadedScenario load(const ScenarioArguments& arguments);

/// Adds the mistakes of the section `planning` to those of reading the scenario. `is_for_plan`: the
/// caller makes the whole plan. Returns the arguments with the places of the section.
ScenarioArguments check_planning_section(ScenarioArguments arguments,
                                         const CompiledScenario& scenario,
                                         bool is_for_plan,
                                         Diagnostics& diagnostics);

/// The file name without folders, so that the result does not depend on the location of the
/// scenario.
[[nodiscard]] std::string file_name_of(const ScenarioArguments& arguments);

[[nodiscard]] reports::Invocation invocation_of(const ScenarioArguments& arguments);

}  // namespace napkin::cli
