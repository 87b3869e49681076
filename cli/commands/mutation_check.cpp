#include "cli/commands/mutation_check.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "cli/mutation/mutants.h"
#include "cli/output_paths.h"
#include "cli/process/deadline.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/process/progress.h"
#include "cli/summary_options.h"
#include "cli/warnings.h"
#include "reports/junit.h"
#include "reports/planning/mutation_report.h"
#include "reports/verdicts.h"
#include "sim/base/parallel.h"
#include "sim/base/ranges.h"
#include "sim/base/script_error.h"

namespace napkin::cli {

namespace {

using reports::Removal;

/// Empty if every objective and claim has another verdict.
std::string first_with(const RunResult& result, Verdict verdict) {
  const std::vector<reports::JudgedLine> lines = reports::judged_lines(result);
  const auto* const line = find_in(lines, verdict, &reports::JudgedLine::verdict);
  return line == nullptr ? "" : line->text;
}

/// `whole` is the check of the scenario itself. A removal may start a storm, so its run has a
/// limit.
void try_removal(const ScenarioArguments& scenario,
                 const Mutant& mutant,
                 const RunResult& whole,
                 Removal& removal) {
  constexpr std::uint64_t kEventsLeast = 100'000;
  LoadRequest request = request_of(scenario);
  request.rewrite = [&mutant, first = request.rewrite](Node& root, Diagnostics& diagnostics) {
    PlanCheck check = first(root, diagnostics);
    root = mutant.applied_to(root);
    return check;
  };
  Diagnostics mistakes;
  LoadedScenario loaded = load(scenario, request, mistakes);
  if (!mistakes.empty()) {
    removal.outcome = Removal::Outcome::kNeeded;
    removal.reason = mistakes.sorted().front().message;
    return;
  }
  const std::uint64_t events = std::clamp<std::uint64_t>(whole.events, kEventsLeast, 400'000'000);
  RunKeys& keys = loaded.plan.keys.run;
  keys.budget.events = keys.budget.events.value_or(static_cast<std::int64_t>(20 * events));
  const RunResult run =
      simulate(loaded,
               scenario.file,
               {.threads = 1,
                .quiet = true,
                .study = kStudyOfQuickCheck.with_effort(static_cast<int>(4 * events)),
                .replay = false})
          .result;
  if (!run.complete && !command_goes_on()) {
    return;
  }
  removal.reason = reports::trouble_of(run);
  const std::string missed = removal.reason.empty() ? first_with(run, Verdict::kMissed) : "";
  removal.reason = !removal.reason.empty() ? removal.reason
                   : missed.empty()        ? first_with(run, Verdict::kInconclusive)
                                           : missed;
  removal.outcome = !missed.empty()          ? Removal::Outcome::kNoticed
                    : removal.reason.empty() ? Removal::Outcome::kUnnoticed
                                             : Removal::Outcome::kUndecided;
}

/// Returns the exit status. Throws ScenarioError.
int mutate_file(const CheckArguments& arguments, reports::MutatedScenario& report) {
  ScenarioArguments scenario = arguments.scenario;
  scenario.file = report.file;
  const LoadedScenario loaded = load(scenario);
  print_warnings(loaded.plan);
  if (loaded.plan.expectations.empty() && loaded.plan.claims.empty()) {
    report.error = "it has no objective or claim of its own";
    return kBadInput;
  }
  SimulateArguments how = arguments.how;
  how.study.fault_runs = FaultRuns::kAsNeeded;
  how.study.later_effort = 0;
  const RunResult whole = simulate(loaded, report.file, how).result;
  if (const int status = check_status_of(whole); status != kMet) {
    report.error =
        whole.complete ? "it does not pass napkin check as it is" : "its own run was stopped";
    return status;
  }
  const std::vector<Mutant> mutants = mutants_of(loaded.tree.root, loaded.plan);
  report.removals = collected(mutants, [](const Mutant& one) {
    return Removal{one.what,
                   one.path,
                   {std::string(one.mark.file()),
                    static_cast<int>(one.mark.line),
                    static_cast<int>(one.mark.column)}};
  });
  const auto count = static_cast<std::size_t>(
      std::min<std::uint64_t>(mutants.size(),
                              static_cast<std::uint64_t>(arguments.mutation_effort) /
                                  std::max<std::uint64_t>(whole.events, 1)));
  Progress progress(
      fmt::format("{} removals", count), std::chrono::seconds(1), !arguments.how.quiet);
  run_in_parallel(
      count,
      threads_of(arguments.how),
      [&](std::size_t job) {
        Removal& removal = report.removals[job];
        try {
          try_removal(scenario, mutants[job], whole, removal);
        } catch (const ScriptError& error) {
          removal.outcome = Removal::Outcome::kNeeded;
          removal.reason = error.first_line();
        }
      },
      [&](std::size_t begun) {
        progress.show(static_cast<double>(begun), static_cast<std::int64_t>(count));
        return command_goes_on();
      });
  return report.count(Removal::Outcome::kUnnoticed) > 0   ? kMissed
         : report.count(Removal::Outcome::kUntried) > 0   ? kStopped
         : report.count(Removal::Outcome::kUndecided) > 0 ? kInconclusive
                                                          : kMet;
}

}  // namespace

int check_mutants(const CheckArguments& arguments) {
  if (!arguments.without.empty() || !arguments.folder.folder.empty() ||
      !arguments.scenario.slice.empty()) {
    return refuse("--mutate does not go with --without, --out or --slice",
                  "use --set for a smaller size");
  }
  check_outputs({arguments.junit, arguments.markdown}, arguments.files);
  std::vector<reports::MutatedScenario> all;
  std::string markdown;
  reports::SummaryOptions options = summary_options(arguments.colour);
  options.lines_max = 0;
  int status = kMet;
  for (const std::string& file : arguments.files) {
    reports::MutatedScenario& report = all.emplace_back(reports::MutatedScenario{file});
    try {
      status = worse_of(status, mutate_file(arguments, report));
    } catch (const ScenarioError& error) {
      print_mistakes(error);
      report.error = "it has a mistake";
      status = worse_of(status, kBadInput);
    } catch (const ScriptError& error) {
      std::fputs(error.what(), stderr);
      report.error = "its script fails";
      status = worse_of(status, kBadInput);
    }
    const reports::Findings answer = reports::findings_of(report);
    markdown += answer.markdown(file, "what the check does not guard") + "\n";
    fmt::print(text_stream_of(arguments), "{}{}", all.size() > 1 ? "\n" : "", answer.text(options));
    std::fflush(stdout);
  }
  std::fputs(arguments.json ? (reports::json_of(all).pretty() + "\n").c_str() : "", stdout);
  write_output(arguments.markdown, markdown);
  write_output(arguments.junit, reports::junit_xml(reports::as_checked(all)));
  return Interrupt::signal() != 0 ? Interrupt::exit_status() : status;
}

}  // namespace napkin::cli
