#include <cstdio>
#include <memory>
#include <string>
#include <vector>

#include "cli/command.h"
#include "cli/price_arguments.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/scenario_arguments.h"
#include "cli/simulate.h"
#include "cli/summary_options.h"
#include "cli/warnings.h"
#include "reports/planning/estimate_text.h"
#include "sim/base/printable.h"
#include "sim/base/terminal_text.h"
#include "sim/scenario/input_basis.h"

namespace napkin::cli {

namespace {

/// Arguments of `napkin estimate`.
struct EstimateArguments {
  ScenarioArguments scenario;
  bool run = false;  ///< also simulates, to compare
  bool json = false;
  std::string prices;
  SimulateArguments how;
  std::string colour = "auto";
};

int estimate(const EstimateArguments& arguments) {
  const LoadedScenario scenario = load(arguments.scenario);
  const PriceBook prices = read_prices(arguments.prices);
  print_warnings(scenario.plan);
  if (const std::string unknown = unknown_facts_warning(scenario.plan.root); !unknown.empty()) {
    std::fputs((wrap(printable(unknown) + ".", 80) + "\n").c_str(), stderr);
  }
  planning::Bill bill = planning::monthly_bill(scenario, prices);
  std::vector<planning::EstimateSection> sections = planning::estimate_of(scenario, bill);
  int status = kMet;
  if (arguments.run) {
    const RunResult result =
        simulate(scenario, file_name_of(arguments.scenario), arguments.how).result;
    bill = planning::monthly_bill(scenario, prices, {.run = &result});
    sections = planning::estimate_of(scenario, bill);
    add_simulated(result, sections);
    if (Interrupt::signal() != 0) {
      return Interrupt::exit_status();
    }
    status = trouble_status_of(result);
  }
  const std::string text =
      arguments.json ? reports::json_of(sections, bill).pretty() + "\n"
                     : reports::estimate_text(sections, summary_options(arguments.colour));
  std::fputs(text.c_str(), stdout);
  return status;
}

Command estimate_command() {
  const auto arguments = std::make_shared<EstimateArguments>();
  Command command{.name = "estimate",
                  .about = "Calculate load, storage and cost without a run",
                  .run = [arguments] { return estimate(*arguments); },
                  .footer =
                      "The workload of the scenario gives rates, bandwidth and storage. Its\n"
                      "components give the load, the first limit and the machines."};
  add_scenario_options(command, arguments->scenario);
  command.add("--run", &arguments->run, "Also simulate, and show the measured values");
  command.add("--json", &arguments->json, "Print JSON instead of tables");
  add_prices_option(command, arguments->prices);
  add_simulate_options(command, arguments->how);
  add_colour_option(command, arguments->colour);
  return command;
}

const CommandRegistration registration{estimate_command};

}  // namespace

}  // namespace napkin::cli
