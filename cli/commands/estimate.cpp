#include <cstdio>
#include <memory>
#include <string>
#include <vector>

#include "cli/command.h"
#include "cli/commands/plan_output.h"
#include "cli/price_arguments.h"
#include "cli/process/deadline.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/scenario_arguments.h"
#include "cli/simulate.h"
#include "cli/summary_options.h"
#include "cli/warnings.h"
#include "reports/planning/estimate_text.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/terminal_text.h"
#include "sim/scenario/input_basis.h"
#include "teaching/judge/real_estimate.h"
#include "teaching/questions/answer_loading.h"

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

void print_estimate(const EstimateArguments& arguments,
                    const std::vector<planning::EstimateSection>& sections,
                    const planning::Bill& bill) {
  print_plan({.json = arguments.json, .colour = arguments.colour, .verbose = arguments.how.verbose},
             reports::findings_of(sections, bill, invocation_of(arguments.scenario)),
             reports::json_of(sections, bill),
             {});
}

LoadedScenario load_as(const ScenarioArguments& arguments, TreeRewrite rewrite) {
  LoadRequest request = request_of(arguments);
  request.rewrite = std::move(rewrite);
  Diagnostics diagnostics;
  LoadedScenario scenario = load(arguments, request, diagnostics);
  diagnostics.throw_if_any();
  return scenario;
}

/// An answer with a real size stands for its peak round, and sets `question`.
TreeRewrite as_peak_round(std::shared_ptr<const questions::Question>& question) {
  return [&question](Node& root, Diagnostics& diagnostics) -> PlanCheck {
    if (root.find("answers") != nullptr) {
      Diagnostics ignored;  // the first round reports them
      const auto named = questions::question_of(root, ignored);
      if (const auto round =
              named && ignored.empty() ? planning::peak_round_of(*named) : std::nullopt) {
        question = named;
        return questions::as_answer_in({named, *round})(root, diagnostics);
      }
    }
    return questions::as_first_round()(root, diagnostics);
  };
}

int estimate_by_judge(const EstimateArguments& arguments,
                      const ScenarioPlan& peak,
                      const std::shared_ptr<const questions::Question>& question) {
  const PriceBook prices =
      read_prices(arguments.prices.empty() ? question->prices.string() : arguments.prices);
  const LoadedScenario fleet = load_as(
      arguments.scenario, questions::as_answer_in({.question = question, .is_for_bill = true}));
  planning::Runner runner = runner_of(arguments.scenario, {.threads = 1, .quiet = true}, false);
  runner.go_on = command_goes_on;
  const planning::DesignVerdict verdict = planning::judge_design(
      {.answer = request_of(arguments.scenario),
       .question = question,
       .runner = std::move(runner),
       .prices = prices,
       .threads = threads_of(arguments.how),
       .round = question->rounds[planning::peak_round_of(*question).value()].first});
  if (Interrupt::signal() != 0) {
    return Interrupt::exit_status();
  }
  const auto [sections, bill] = planning::estimate_answer({peak, fleet.plan}, verdict, prices);
  print_estimate(arguments, sections, bill);
  return verdict.rounds.front().loads.empty() ? kStopped : kMet;
}

/// The figures of the whole system, beside those of a slice.
planning::EstimateSection whole_system_section(ScenarioArguments arguments,
                                               const ScenarioPlan& slice,
                                               const PriceBook& prices) {
  arguments.slice.clear();
  const planning::Bill bill =
      planning::monthly_bill(load_as(arguments, questions::as_first_round()), prices);
  planning::EstimateSection section{"The whole system", {}, {}, false};
  if (!bill.lines.empty()) {
    planning::EstimateLine& total = section.lines.emplace_back(bill.lines.back());
    total.subject = "whole system";
  }
  if (const auto* const about = find_in(slice.warnings, NoticeCode::kSlice, &Diagnostic::code)) {
    section.notes.push_back(about->message + ".");
  }
  return section;
}

int estimate(const EstimateArguments& arguments) {
  std::shared_ptr<const questions::Question> question;
  const LoadedScenario scenario = load_as(
      arguments.scenario, arguments.run ? questions::as_first_round() : as_peak_round(question));
  if (question) {
    print_warnings(scenario.plan);
    return estimate_by_judge(arguments, scenario.plan, question);
  }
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
  if (!arguments.scenario.slice.empty()) {
    sections.push_back(whole_system_section(arguments.scenario, scenario.plan, prices));
  }
  print_estimate(arguments, sections, bill);
  return status;
}

Command estimate_command() {
  const auto arguments = std::make_shared<EstimateArguments>();
  Command command{.name = "estimate",
                  .about = "Calculate load, storage and cost",
                  .run = [arguments] { return estimate(*arguments); },
                  .footer =
                      "The workload of the scenario gives rates, bandwidth and storage. Its\n"
                      "components give the load, the first limit and the machines. A design\n"
                      "for a question gets the figures of its judge, from a few short runs.\n"
                      "If a budget stops them, it gets those of the arithmetic, and status 4."};
  add_scenario_options(command, arguments->scenario);
  command.add("--run", &arguments->run, "Also simulate, and show the measured values");
  command.add("--json", &arguments->json, "Print JSON instead of tables");
  add_prices_option(command, arguments->prices);
  add_answer_options(command, arguments->how);
  add_colour_option(command, arguments->colour);
  return command;
}

const CommandRegistration registration{estimate_command};

}  // namespace

}  // namespace napkin::cli
