#include <memory>

#include "cli/command.h"
#include "cli/commands/plan_output.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/process/progress.h"
#include "cli/scenario_arguments.h"
#include "cli/simulate.h"
#include "cli/summary_options.h"
#include "reports/planning/why_text.h"

namespace napkin::cli {

namespace {

/// Arguments of `napkin why`.
struct WhyArguments {
  ScenarioArguments scenario;
  SimulateArguments how;
  bool json = false;
  std::string colour = "auto";
};

int why(const WhyArguments& arguments) {
  planning::Runner runner = runner_of(arguments.scenario, arguments.how);
  const SearchProgress progress(!arguments.how.quiet, arguments.how.verbose);
  show_answers(runner, {});
  const planning::WhyReport report =
      planning::explain_causes(request_of(arguments.scenario), runner);
  print_plan({.json = arguments.json, .colour = arguments.colour, .verbose = arguments.how.verbose},
             reports::findings_of(report, invocation_of(arguments.scenario), arguments.how.verbose),
             arguments.json ? reports::why_json(report) : reports::Json::Object(),
             {});
  if (Interrupt::signal() != 0) {
    return Interrupt::exit_status();
  }
  return report.result.complete && !report.stop_reason.empty() ? kStopped
                                                               : exit_status_of(report.asked());
}

Command why_command() {
  const auto arguments = std::make_shared<WhyArguments>();
  Command command{
      .name = "why",
      .about = "Explain each missed objective, and find remedies",
      .run = [arguments] { return why(*arguments); },
      .footer =
          "It follows one request that suffered, and names the cause. Then it changes one\n"
          "key after another, and confirms the remedies with other seeds. If all\n"
          "objectives hold, it says which small change of an input would miss one."};
  add_scenario_options(command, arguments->scenario);
  command.add("--json", &arguments->json, "Print the causes and their tests as JSON");
  add_answer_options(command, arguments->how);
  add_colour_option(command, arguments->colour);
  return command;
}

const CommandRegistration registration{why_command};

}  // namespace

}  // namespace napkin::cli
