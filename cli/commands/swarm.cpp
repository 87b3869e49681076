#include "sim/swarm/swarm.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/command.h"
#include "cli/output_paths.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/process/progress.h"
#include "cli/process/supervised_run.h"
#include "cli/scenario_arguments.h"
#include "cli/sweep/crew.h"
#include "cli/sweep/shared_trials.h"
#include "cli/warnings.h"
#include "reports/files/atomic_file.h"
#include "reports/files/format_registry.h"
#include "reports/files/json.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/shell_word.h"
#include "sim/base/terminal_text.h"
#include "sim/scenario/with_products.h"
#include "sim/swarm/recovery.h"
#include "sim/swarm/repeat_command.h"
#include "sim/swarm/shrink.h"

namespace napkin::cli {

namespace {

namespace fs = std::filesystem;

constexpr const char* kSwarmFooter =
    "Each seed runs the scenario with random faults, which its stores must survive,\n"
    "and with random values for some keys that the file leaves open. With\n"
    "--recovery, faults hit every part, and the system must return to its normal\n"
    "state. See `napkin help swarm`. Status: 0 every promise was kept; 1 a promise\n"
    "was broken; 2 the input has a mistake; 3 the seeds cannot be judged; 4 stopped\n"
    "by a budget; 5 an audit failed.";

/// Arguments of `napkin swarm`.
struct SwarmArguments {
  ScenarioArguments scenario;
  int seeds = 1000;
  int failures = 1;
  int effort = 0;  ///< 0: no limit
  int threads = std::max(1, static_cast<int>(std::thread::hardware_concurrency()));
  std::string folder = "results/swarm";
  bool recovery = false;
  bool quiet = false;
  bool json = false;
};

/// The smallest scenario that breaks the promise of a seed.
struct SmallScenario {
  ScenarioTree scenario;
  std::size_t events = 0;
  std::size_t events_before = 0;
};

/// One kind of trials. Both functions own the source of the trials.
struct Search {
  std::function<TrialOutcome(std::uint64_t seed)> run;
  std::function<SmallScenario(const TrialFailure&, const std::function<bool()>& go_on)> shrink;
  std::vector<std::string> untried_losses{};
};

Search search_for_promises(const ScenarioTree& scenario, const Simulation::Options& supervision) {
  const auto trials = std::make_shared<TrialSource>(scenario);
  trials->supervise(supervision);
  return {.run = [trials](std::uint64_t seed) { return trials->run(trials->draw(seed)); },
          .shrink =
              [trials](const TrialFailure& failure, const std::function<bool()>& go_on) {
                const Trial found = trials->draw(failure.seed);
                const Trial smallest =
                    Shrinker(*trials, failure.broken.front(), go_on).shrink(found);
                return SmallScenario{
                    trials->scenario_of(smallest), smallest.events.size(), found.events.size()};
              }};
}

Search search_for_recovery(const ScenarioTree& scenario, const Simulation::Options& supervision) {
  const auto trials = std::make_shared<RecoveryTrials>(scenario);
  trials->supervise(supervision);
  return {.run = [trials](std::uint64_t seed) { return trials->run(seed).outcome; },
          .shrink =
              [trials](const TrialFailure& failure, const std::function<bool()>& go_on) {
                const RecoveryTrials::Finding found = trials->run(failure.seed);
                const Trial smallest = trials->shrink(found, go_on);
                return SmallScenario{trials->scenario_of(smallest),
                                     smallest.events.size(),
                                     found.trial.events.size()};
              },
          .untried_losses = trials->untried_losses()};
}

/// A seed whose history is too hard to check only makes the sample smaller. A system without
/// answers shows no recovery.
bool is_inconclusive(const SwarmReport& report, bool is_recovery) {
  return report.undecided > 0 && (is_recovery || report.undecided == report.seeds);
}

/// "17 of 2,000 seeds broke a promise".
void print_verdict(const SwarmReport& report, std::uint64_t wanted, bool is_recovery) {
  const std::uint64_t finished = report.seeds - report.stopped;
  if (report.failed > 0) {
    fmt::print("BROKEN  {} of {} seeds broke a promise.\n",
               reports::grouped(report.failed),
               reports::grouped(report.seeds));
  } else if (finished == wanted && is_inconclusive(report, is_recovery)) {
    fmt::print("INCONCLUSIVE  {} of {} seeds could not be judged.\n",
               reports::grouped(report.undecided),
               reports::grouped(finished));
  } else if (finished == wanted) {
    fmt::print("KEPT  {} with {} seeds.\n",
               is_recovery ? "The system recovered" : "No promise was broken",
               reports::grouped(finished));
  } else {
    fmt::print("STOPPED  {} of {} seeds ran to their end{}.\n",
               reports::grouped(finished),
               reports::grouped(wanted),
               finished > 0 ? ", and broke no promise" : "");
  }
}

/// The events that happened, and the objectives that were missed.
void print_report(const SwarmReport& report) {
  if (report.stopped == 0 && !report.has_fault) {
    fmt::print("No fault happened. Without --recovery, only stores get faults.\n");
  }
  if (!report.events.empty()) {
    fmt::print("\n  Events that happened\n");
  }
  for (const auto& [name, count] : report.events) {
    fmt::print("    {:<24}{:>12}\n", name, reports::grouped(static_cast<std::uint64_t>(count)));
  }
  if (!report.missed_anyway.empty()) {
    fmt::print("\n  Missed even without faults, and so no promise\n");
  }
  for (const auto& [objective, seeds] : report.missed_anyway) {
    fmt::print("    {} in {} seed{}\n", printable(objective), seeds, seeds == 1 ? "" : "s");
  }
  if (!report.unjudged.empty()) {
    fmt::print("\n  Not judged\n");
  }
  for (const auto& [subject, seeds] : report.unjudged) {
    fmt::print("    {}, in {} seed{}\n", printable(subject), seeds, seeds == 1 ? "" : "s");
  }
  if (!report.failures.empty()) {
    fmt::print("\n  Seeds that broke a promise\n");
  }
  for (const TrialFailure& failure : report.failures) {
    fmt::print("    {:<7} {}\n", failure.seed, printable(failure.broken.front()));
    if (!failure.explanation.empty()) {
      constexpr std::size_t kIndent = 12;
      const std::string text = wrap(printable(failure.explanation), 80, kIndent, kIndent);
      fmt::print("{:{}}{}\n", "", kIndent, text);
    }
  }
}

/// Writes the smallest scenario that breaks the promise of this seed, and returns its path.
std::string shrink_failure(const Search& search,
                           const TrialFailure& failure,
                           const SwarmArguments& arguments,
                           const std::function<bool()>& go_on) {
  const std::string& broken = failure.broken.front();
  SmallScenario smallest = search.shrink(failure, go_on);
  // The file names its products, so it needs none of their values.
  smallest.scenario.root =
      with_removals(smallest.scenario.root,
                    [](const std::string&, const std::string&) { return std::vector<Node>(); });
  const std::string stem = fs::path(arguments.scenario.file).stem().string();
  const fs::path path =
      fs::path(arguments.folder) / fmt::format("{}-{}.yaml", reports::slug(stem), failure.seed);
  fs::create_directories(path.parent_path());
  const std::string written =
      write_result_file(path.string(),
                        scenario_file(smallest.scenario,
                                      fmt::format("# Seed {} of {}: {}\n",
                                                  failure.seed,
                                                  printable(file_name_of(arguments.scenario)),
                                                  printable(broken))),
                        !go_on());
  fmt::print(arguments.json ? stderr : stdout,
             "\n  Seed {} with {} instead of {} events\n    napkin check {}\n",
             failure.seed,
             smallest.events,
             smallest.events_before,
             printable(shell_word(written)));
  return written;
}

/// The command for one seed, without its number.
std::string repeat_command(const SwarmArguments& arguments) {
  return command_line("napkin swarm", arguments.scenario.file, arguments.scenario.settings) +
         (arguments.recovery ? " --recovery" : "") + " --seeds 1 --seed ";
}

/// Throws FileError if the folder could not be created or written. Creates nothing.
void check_swarm_folder(const fs::path& folder) {
  fs::path missing = folder / "seed.yaml";
  std::error_code error;
  while (missing.has_parent_path() && !fs::exists(missing.parent_path(), error)) {
    missing = missing.parent_path();
  }
  reports::check_output_file(missing);
}

int status_of(const SwarmReport& report, std::uint64_t wanted, bool is_recovery) {
  if (Interrupt::signal() != 0) {
    return Interrupt::exit_status();
  }
  if (report.has_defect) {
    return kDefect;
  }
  const bool is_whole = report.seeds - report.stopped == wanted;
  return report.failed > 0                      ? kMissed
         : !is_whole                            ? kStopped
         : is_inconclusive(report, is_recovery) ? kInconclusive
                                                : kMet;
}

reports::Json swarm_json(const SwarmReport& report,
                         const Search& search,
                         int status,
                         const std::string& smallest) {
  using reports::Json;
  const auto failure = [](const TrialFailure& one) -> Json {
    return Json::Object{
        {"broken", one.broken}, {"explanation", one.explanation}, {"seed", one.seed}};
  };
  const auto counts = [](const auto& map) { return Json::Object(map.begin(), map.end()); };
  return Json::Object{{"events", counts(report.events)},
                      {"failed", report.failed},
                      {"failures", collected(report.failures, failure)},
                      {"missed_without_faults", counts(report.missed_anyway)},
                      {"not_judged", counts(report.unjudged)},
                      {"seeds", report.seeds},
                      {"smallest_scenario", smallest},
                      {"stopped", report.stopped},
                      {"undecided", report.undecided},
                      {"untried_losses", search.untried_losses},
                      {"verdict",
                       report.failed > 0         ? "broken"
                       : status == kMet          ? "kept"
                       : status == kInconclusive ? "inconclusive"
                                                 : "stopped"},
                      {"version", 1}};
}

int swarm(const SwarmArguments& arguments) {
  const LoadedScenario loaded = load(arguments.scenario);
  if (!Crew::is_helping()) {
    print_warnings(loaded.plan);
    check_swarm_folder(arguments.folder);
  }
  SupervisedRun supervised(loaded.plan, loaded.machine, false);
  const Search search = (arguments.recovery ? search_for_recovery : search_for_promises)(
      loaded.tree, supervised.options(loaded.plan.keys.run.seed));
  const RepeatCommand repeat(repeat_command(arguments), kDefect);
  const BudgetKeys& budget = loaded.plan.keys.run.budget;
  const double seconds = to_seconds(loaded.plan.keys.run.duration);
  const auto go_on = [&] {
    return Interrupt::signal() == 0 && !supervised.alarm() && !spent(budget, supervised.use());
  };
  SwarmOptions options{.first_seed = loaded.plan.keys.run.seed,
                       .seeds = static_cast<std::uint64_t>(arguments.seeds),
                       .threads = arguments.threads,
                       .failures_max = static_cast<std::uint64_t>(arguments.failures)};
  if (arguments.effort > 0) {
    options.effort = static_cast<std::uint64_t>(arguments.effort);
  }
  SwarmReport report;
  {
    Progress progress(loaded.plan.keys.name,
                      loaded.plan.keys.run.duration,
                      !arguments.quiet && !Crew::is_helping());
    options.go_on = [&](std::uint64_t done) {
      progress.show(static_cast<double>(done) * seconds, arguments.seeds);
      return go_on();
    };
    report = run_shared_swarm(search.run, options);
  }
  if (Crew::is_helping()) {
    return kMet;
  }
  const std::uint64_t wanted = report.effort >= options.effort ? report.seeds : options.seeds;
  if (!arguments.json) {
    print_verdict(report, wanted, arguments.recovery);
    if (!search.untried_losses.empty()) {
      const std::string text = fmt::format(
          "Not tried: the permanent loss of {}. napkin plan --survive tries such losses.",
          fmt::join(search.untried_losses, "; "));
      fmt::print("{}\n", wrap(printable(text), 80));
    }
    print_report(report);
  }
  std::fflush(stdout);
  if (const std::optional<StopCause> cause = spent(budget, supervised.use());
      cause || report.stopped > 0) {
    fmt::print(stderr,
               "napkin: {}.\n",
               printable(cause ? in_words(*cause, budget) : report.stopped_reason));
  }
  const std::string smallest =
      !report.failures.empty() && Interrupt::signal() == 0
          ? shrink_failure(search, report.failures.front(), arguments, go_on)
          : "";
  const int status = status_of(report, wanted, arguments.recovery);
  if (arguments.json) {
    fmt::print("{}\n", swarm_json(report, search, status, smallest).pretty());
  }
  return status;
}

Command swarm_command() {
  const auto arguments = std::make_shared<SwarmArguments>();
  Command command{.name = "swarm",
                  .about = "Search for faults that break promises or recovery",
                  .run = [arguments] { return swarm(*arguments); },
                  .footer = kSwarmFooter};
  add_scenario_options(command, arguments->scenario);
  command.add("--recovery", &arguments->recovery, "Check that the whole system recovers");
  command.add("--seeds",
              &arguments->seeds,
              "Number of random runs, from run.seed on (1000)",
              {.type = "NUMBER", .range = {1, 1'000'000'000}});
  command.add("--failures",
              &arguments->failures,
              "End after this number of broken seeds (1)",
              {.type = "NUMBER", .range = {1, 1'000'000'000}});
  command.add("--effort",
              &arguments->effort,
              "Events after which no seed starts (no limit)",
              {.type = "EVENTS", .range = {1, 2'000'000'000}});
  command.add("--out",
              &arguments->folder,
              "Folder of the failing scenario (results/swarm)",
              {.type = "FOLDER"});
  command.add("-j,--threads",
              &arguments->threads,
              "Runs at the same time (all cores)",
              {.type = "NUMBER", .range = {1, 1024}});
  command.add("--json", &arguments->json, "Print JSON instead of text");
  command.add("-q,--quiet", &arguments->quiet, "Do not show progress");
  return command;
}

const CommandRegistration registration{swarm_command};

}  // namespace

}  // namespace napkin::cli
