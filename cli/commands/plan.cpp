#include <cstdio>
#include <memory>
#include <string>
#include <vector>

#include "cli/command.h"
#include "cli/open_inputs.h"
#include "cli/output_paths.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/simulate.h"
#include "cli/summary_options.h"
#include "cli/warnings.h"
#include "reports/planning/capacity_findings.h"
#include "reports/planning/cost_findings.h"
#include "reports/planning/fix_findings.h"
#include "reports/planning/survival_findings.h"
#include "sim/base/printable.h"
#include "sim/base/terminal_text.h"

namespace napkin::cli {

namespace {

constexpr const char* kPlanFooter =
    "Status: 0 the system handles the load, survives, or has a fix; 1 it does not;\n"
    "3 napkin cannot tell; 4 a budget stopped the search.\n"
    "Example: napkin plan scenarios/first/shop.yaml --max load";

/// Arguments of `napkin plan`.
struct PlanArguments {
  ScenarioArguments scenario;
  SimulateArguments how;
  std::string max;                ///< the parameter to raise
  std::string survive;            ///< "any 1 of web, rows"
  std::string min;                ///< "cost"
  std::vector<std::string> vary;  ///< "web.replicas=2..20", for `min`
  std::string target;             ///< "load=5k/s": the load to plan for
  bool fix = false;
  bool json = false;
  std::string page;  ///< file for the answer as HTML; empty: none
  std::string colour = "auto";
};

/// Prints the answer, writes its page if one is wanted, and returns the exit status.
template <class Report>
int print_answer(const PlanArguments& arguments,
                 const std::string& question,
                 const Report& report,
                 const reports::Findings& answer) {
  const bool is_stopped = !report.stop_reason.empty() && Interrupt::signal() == 0;
  const int status = is_stopped ? int{kStopped} : status_of(report.verdict());
  if (is_stopped && arguments.json) {
    std::fputs((wrap("napkin: " + printable(report.stop_reason) + ".", 80) + "\n").c_str(), stderr);
  }
  const std::string text = arguments.json ? reports::json_of(report).pretty() + "\n"
                                          : answer.text(summary_options(arguments.colour));
  std::fputs(text.c_str(), text_stream({arguments.page}));
  if (!arguments.page.empty()) {
    write_output(arguments.page,
                 answer.page(file_name_of(arguments.scenario), question, status != kMet));
  }
  return status;
}

planning::Trials plan_trials(const PlanArguments& arguments) {
  planning::Trials trials = trials_of(arguments.scenario, arguments.how, !arguments.max.empty());
  print_warnings(trials.load({}).plan);
  return trials;
}

int plan_capacity(const PlanArguments& arguments) {
  planning::Trials trials = plan_trials(arguments);
  const planning::CapacityReport report =
      planning::find_capacity(trials, arguments.max, arguments.target);
  return print_answer(
      arguments,
      "largest " + arguments.max,
      report,
      with_low_load_bound(reports::findings_of(report, request_of(arguments.scenario)),
                          trials.whole_plan(),
                          report));
}

int plan_cost(const PlanArguments& arguments) {
  const Grid grid = planning::read_configurations(arguments.vary);
  planning::Trials trials = plan_trials(arguments);
  const planning::CostReport report = planning::find_cheapest(trials, grid, arguments.target);
  return print_answer(arguments, "lowest " + arguments.min, report, reports::findings_of(report));
}

int plan_survival(const PlanArguments& arguments) {
  planning::Trials trials = plan_trials(arguments);
  const planning::SurvivalReport report =
      planning::find_survival(trials, arguments.survive, arguments.target);
  return print_answer(
      arguments, "survives " + arguments.survive, report, reports::findings_of(report));
}

int plan_fix(const PlanArguments& arguments) {
  planning::Trials trials = plan_trials(arguments);
  const planning::FixReport report = planning::find_fixes(trials, arguments.target);
  return print_answer(arguments,
                      "what to change",
                      report,
                      reports::findings_of(report, request_of(arguments.scenario)));
}

int plan(const PlanArguments& arguments) {
  const int questions = int{!arguments.max.empty()} + int{!arguments.min.empty()} +
                        int{!arguments.survive.empty()} + int{arguments.fix};
  if (questions != 1) {
    throw UsageError(
        "napkin: plan expects one question\n"
        "  hint: write --max load, --min cost, --fix, or --survive \"any 1 of web, rows\"\n");
  }
  if (arguments.min.empty() != arguments.vary.empty()) {
    throw UsageError(
        "napkin: --min and --vary belong together\n"
        "  hint: write --min cost --vary web.replicas=2..8\n");
  }
  if ((!arguments.min.empty() || arguments.fix) && !arguments.scenario.slice.empty()) {
    throw UsageError(std::string("napkin: ") + (arguments.fix ? "--fix" : "--min") +
                     " needs the whole system\n  hint: remove --slice\n");
  }
  check_outputs({arguments.page}, {arguments.scenario.file});
  if (print_unknown_facts(load(arguments.scenario).plan, arguments.json)) {
    return kInconclusive;
  }
  return !arguments.max.empty()   ? plan_capacity(arguments)
         : !arguments.min.empty() ? plan_cost(arguments)
         : arguments.fix          ? plan_fix(arguments)
                                  : plan_survival(arguments);
}

Command plan_command() {
  const auto arguments = std::make_shared<PlanArguments>();
  Command command{.name = "plan",
                  .about = "Find the largest load, lowest cost, what may fail",
                  .run = [arguments] { return plan(*arguments); },
                  .footer = kPlanFooter};
  add_scenario_options(command, arguments->scenario);
  command.add("--max",
              &arguments->max,
              "Parameter to raise; load scales all arrivals",
              {.type = "PARAMETER"});
  command.add("--min",
              &arguments->min,
              "cost: find the cheapest configurations",
              {.type = "WHAT", .choices = {"cost"}});
  command.add(
      "--vary", &arguments->vary, "With --min: values to choose from", {.type = "PATH=VALUES"});
  command.add("--survive",
              &arguments->survive,
              "What may fail, such as \"any 1 of web, zone\"",
              {.type = "PARTS"});
  command.add("--fix", &arguments->fix, "Find changes that meet the objectives");
  command.add("--for",
              &arguments->target,
              "Load to plan for (that of the scenario): load=5k/s",
              {.type = "LOAD"});
  add_simulate_options(command, arguments->how);
  arguments->how.effort = planning::kVariantEffort;
  command.add("--effort",
              &arguments->how.effort,
              "Further events for an inconclusive variant (3M)",
              {.type = "EVENTS", .range = {0, 2'000'000'000}});
  command.add("--json", &arguments->json, "Print JSON instead of text");
  command.add("--page",
              &arguments->page,
              "Also write the answer as a page for a browser",
              {.type = "FILE"});
  add_colour_option(command, arguments->colour);
  return command;
}

const CommandRegistration registration{plan_command};

}  // namespace

}  // namespace napkin::cli
