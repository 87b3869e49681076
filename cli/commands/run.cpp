#include <cstdio>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "cli/command.h"
#include "cli/output_paths.h"
#include "cli/price_arguments.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/process/supervised_run.h"
#include "cli/result_files.h"
#include "cli/scenario_arguments.h"
#include "cli/simulate.h"
#include "cli/summary_options.h"
#include "cli/warnings.h"
#include "reports/planning/estimate_text.h"
#include "sim/base/printable.h"
#include "sim/run/audit_aside.h"
#include "sim/run/run_twice.h"
#include "sim/run/simulation.h"
#include "sim/stats/trace_keeper.h"

namespace napkin::cli {

namespace {

/// Arguments of `napkin run`.
struct RunArguments {
  ScenarioArguments scenario;
  ResultFolderArguments folder;
  bool json = false;
  SimulateArguments how;
  bool twice = false;
  std::string history;  ///< file for the calls to stores; empty: none
  std::string traces = "some";
  std::string colour = "auto";
  bool bill = false;
  std::string prices;  ///< a file; it implies `bill`
};

/// `--twice`: runs the scenario twice and expects identical events.
int run_twice(const LoadedScenario& scenario, bool is_quiet) {
  const ScenarioPlan& plan = scenario.plan;
  SupervisedRun supervised(plan, scenario.machine, !is_quiet);
  RunTwice twice([&](int run) {
    Simulation::Options options =
        supervised.options(plan.keys.run.seed, static_cast<std::uint32_t>(run));
    options.jumps.may_jump = plan.keys.run.skip_quiet.value_or(false);
    return std::make_unique<Simulation>(plan, std::move(options));
  });
  const std::optional<RunDifference> difference = twice.compare();
  if (Interrupt::signal() != 0) {
    return Interrupt::exit_status();
  }
  if (!twice.is_compared()) {
    fmt::print(stderr,
               "napkin: {}. The two runs were not compared.\n",
               printable(twice.result().incomplete_reason));
    return kStopped;
  }
  if (!difference) {
    fmt::print("Two runs, {} events each: equal. Fingerprint {}, seed {}.\n",
               twice.result().events,
               twice.result().fingerprint,
               twice.result().seed);
    return kMet;
  }
  fmt::print(
      "The two runs differ from event {} of region {} on:\n  first run   {}\n  second run  {}\n",
      difference->event,
      difference->region,
      difference->first,
      difference->second);
  return kDefect;
}

/// Prints the summary, or with `--json` the whole result, to standard output.
void print_run(const FinishedRun& run, const RunArguments& arguments, const std::string& folder) {
  if (arguments.json) {
    std::fputs(result_json(run.result).c_str(), stdout);
    return;
  }
  reports::SummaryOptions options = summary_options(arguments.colour, arguments.how.verbose);
  options.folder = folder;
  options.scenario = invocation_of(arguments.scenario);
  const std::string summary = reports::terminal_summary(run.result, options);
  std::fputs(summary.c_str(), text_stream({arguments.history}));
}

/// The page for a browser. The folder, if the page exceeded the budget for files.
std::string page_in(const std::filesystem::path& folder) {
  const std::filesystem::path page = folder / "report.html";
  std::error_code error;
  return (std::filesystem::exists(page, error) ? page : folder).string();
}

/// Removes all traces but the usual selection from the result, and returns all of them.
std::vector<Trace> take_traces(RunResult& result) {
  TraceKeeper usual({.seed = result.seed});
  for (const Trace& trace : result.traces) {
    usual.keep(trace);
  }
  return std::exchange(result.traces, usual.traces());
}

void print_bill(const planning::Bill& bill, const RunArguments& arguments) {
  const std::string text = reports::bill_text(bill, summary_options(arguments.colour));
  std::fputs(("\n" + text).c_str(), text_stream({arguments.history}));
}

int run_scenario(const RunArguments& arguments) {
  const bool has_bill = arguments.bill || !arguments.prices.empty();
  if (has_bill && (arguments.json || arguments.twice)) {
    throw UsageError(
        "napkin: the bill is part of the summary\n  hint: napkin estimate --run --json gives it as "
        "JSON\n");
  }
  if (arguments.twice && !arguments.history.empty()) {
    throw UsageError("napkin: --twice writes no files; leave out --history.\n");
  }
  if (arguments.json && arguments.history == "-") {
    throw UsageError("napkin: --json takes the standard output; name a file for --history.\n");
  }
  check_outputs({arguments.history}, {arguments.scenario.file, arguments.prices});
  const PriceBook prices = read_prices(arguments.prices);
  const LoadedScenario scenario = load(arguments.scenario);
  print_warnings(scenario.plan);
  if (arguments.twice) {
    return run_twice(scenario, arguments.how.quiet);
  }
  const std::filesystem::path folder =
      result_folder_of(arguments.folder, arguments.scenario.file, arguments.scenario.settings);
  prepare_result_folder(folder, kResultFile, arguments.folder.force);
  SimulateArguments how = arguments.how;
  how.study = kStudyOfRun;
  how.is_whole_work = true;
  how.record = !arguments.history.empty();
  how.all_traces = arguments.traces == "all";
  how.advises_jumps = !how.record && !how.all_traces;
  FinishedRun run = simulate(scenario, file_name_of(arguments.scenario), how);
  const std::vector<Trace> traces = how.all_traces ? take_traces(run.result) : std::vector<Trace>();
  const bool is_partial = !run.result.complete;  // the budget for files does not limit the history
  // If the files cannot be written, still print the results.
  const SavedFolder saved = try_to_write_results(run.result,
                                                 run.performance,
                                                 folder,
                                                 {.force = arguments.folder.force,
                                                  .bytes_max = scenario.plan.keys.run.budget.output,
                                                  .traces = how.all_traces ? &traces : nullptr});
  calculate_aside("the summary", run.result, [&] {
    print_run(run, arguments, saved.path.empty() ? "no files" : page_in(saved.path));
  });
  if (has_bill) {
    print_bill(planning::monthly_bill(scenario, prices, {.run = &run.result}), arguments);
  }
  const int status = exit_status_of(run.result);
  tell_of_saving(saved);
  write_result_file(arguments.history, run.history, is_partial);
  return saved.path.empty() ? worse_of(status, kBadInput) : status;
}

Command run_command() {
  const auto arguments = std::make_shared<RunArguments>();
  Command command{.name = "run",
                  .about = "Simulate a scenario and save its results",
                  .run = [arguments] { return run_scenario(*arguments); }};
  add_scenario_options(command, arguments->scenario);
  add_result_folder_options(command, arguments->folder);
  command.add("--json", &arguments->json, "Print result.json instead of the summary");
  command.add("--twice", &arguments->twice, "Run twice and show the first difference");
  command.add("--history",
              &arguments->history,
              "Write all calls to stores (napkin help history)",
              {.type = "FILE"});
  command.add("--traces",
              &arguments->traces,
              "Requests in traces.otlp.json: some, or all",
              {.type = "WHICH", .choices = {"some", "all"}});
  command.add("--bill", &arguments->bill, "Also print the monthly bill at this load");
  add_prices_option(command, arguments->prices);
  add_answer_options(command, arguments->how);
  add_colour_option(command, arguments->colour);
  return command;
}

const CommandRegistration registration{run_command};

}  // namespace

}  // namespace napkin::cli
