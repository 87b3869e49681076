#include "cli/commands/plan_arguments.h"

#include <utility>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/model/load_parameter.h"

namespace napkin::cli {

void refuse_plan(const std::string& message, const std::string& hint) {
  throw UsageError("napkin: " + message + "\n  hint: " + hint + "\n");
}

bool has_question(const PlanArguments& arguments) {
  const bool is_search = !arguments.max.empty() || !arguments.min.empty() || arguments.fix;
  const int questions = int{!arguments.max.empty()} + int{!arguments.min.empty()} +
                        int{!arguments.survive.empty() && !is_search} + int{arguments.fix} +
                        int{arguments.move} + int{arguments.margins} +
                        int{arguments.availability && arguments.min.empty() && !arguments.fix};
  if (questions > 1) {
    refuse_plan("plan expects one question",
                "--survive goes with --max, --min or --fix; --availability with the last two");
  }
  if (arguments.min.empty() != arguments.vary.empty()) {
    refuse_plan("--min and --vary belong together", "write --min cost --vary web.replicas=2..8");
  }
  if (!arguments.reserve.empty() && !is_search) {
    refuse_plan("--reserve needs --max, --min or --fix",
                "for the whole plan, write --set planning.reserve=" + arguments.reserve);
  }
  if (!arguments.target.empty() && questions == 0) {
    refuse_plan("--for needs a question",
                "for the whole plan, write --load 5k/s, or --set with a parameter");
  }
  if (!arguments.prices.empty() && questions == 1 && arguments.min.empty() && !arguments.fix &&
      !arguments.move) {
    refuse_plan("this question has no prices", "remove --prices");
  }
  const bool may_slice =
      is_search ? !arguments.max.empty() && arguments.survive.empty() : !arguments.survive.empty();
  if (!arguments.scenario.slice.empty() && !may_slice) {
    const std::string question = arguments.fix           ? "--fix"
                                 : arguments.min.empty() ? "this question"
                                                         : "--min";
    refuse_plan(question + " needs the whole system", "remove --slice");
  }
  return questions == 1;
}

planning::Conditions conditions_of(const PlanArguments& arguments) {
  return {arguments.survive,
          arguments.reserve.empty()
              ? 0
              : parse_quantity(arguments.reserve, QuantityKind::kRatio)->value,
          arguments.availability};
}

reports::Invocation at_planned_load(const PlanArguments& arguments,
                                    const planning::Trials& trials) {
  reports::Invocation asked = invocation_of(arguments.scenario);
  const double reserve = conditions_of(arguments).reserve;
  const bool is_load = arguments.target.empty() || arguments.target.starts_with("load=");
  Diagnostics reported_by_the_search;
  if (!is_load) {
    asked.settings = joined(
        std::move(asked.settings),
        load_settings(trials.whole_plan(), arguments.target, reported_by_the_search, reserve));
    return asked;
  }
  if (!arguments.target.empty()) {
    asked.settings.push_back(arguments.target);
  }
  if (reserve > 0) {
    asked.settings.push_back(fmt::format("load={:g}x", 1 + reserve));
  }
  return asked;
}

std::string repeating_command(const PlanArguments& arguments) {
  const ScenarioArguments& scenario = arguments.scenario;
  std::string line = command_line("napkin plan", scenario.file, scenario.settings);
  line += scenario.seed.empty() ? "" : " --seed " + scenario.seed;
  line += arguments.prices.empty() ? "" : " --prices " + shell_word(arguments.prices);
  const int effort = arguments.how.study.effort;
  return line + (effort == kVariantEffort ? "" : " --effort " + std::to_string(effort));
}

}  // namespace napkin::cli
