// The arguments of `napkin plan`, and the question that they ask.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/commands/plan_output.h"
#include "cli/scenario_arguments.h"
#include "cli/simulate.h"
#include "planning/faults/conditions.h"

namespace napkin::cli {

struct PlanArguments {
  ScenarioArguments scenario;
  SimulateArguments how{.study = kStudyOfPlan};
  std::string max;                ///< the parameter to raise
  std::string survive;            ///< "any 1 of web, rows"
  std::string min;                ///< "cost"
  std::vector<std::string> vary;  ///< "web.replicas=2..20", for `min`
  std::string target;             ///< "load=5k/s": the load to plan for
  std::string reserve;            ///< "20%"
  std::string prices;             ///< a file
  bool fix = false;
  bool move = false;
  bool margins = false;
  bool availability = false;
  PlanOutput output;
  std::optional<double> failed_load;  ///< of the real system, by the evidence
};

/// Returns false if there is no question, which asks for the whole plan. Throws UsageError.
[[nodiscard]] bool has_question(const PlanArguments& arguments);

[[noreturn]] void refuse_plan(const std::string& message, const std::string& hint);

[[nodiscard]] planning::Conditions conditions_of(const PlanArguments& arguments);

/// The scenario at the load of `--for`, with its reserve.
[[nodiscard]] reports::Invocation at_planned_load(const PlanArguments& arguments,
                                                  const planning::Trials& trials);

/// The command of a whole plan, with the options that change its answer.
[[nodiscard]] std::string repeating_command(const PlanArguments& arguments);

}  // namespace napkin::cli
