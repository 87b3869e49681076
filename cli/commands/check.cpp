#include "cli/commands/check.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "cli/case_check.h"
#include "cli/command.h"
#include "cli/commands/mutation_check.h"
#include "cli/output_paths.h"
#include "cli/process/deadline.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/process/notices.h"
#include "cli/process/watchdog.h"
#include "cli/range_check.h"
#include "cli/removed_mechanism.h"
#include "cli/summary_options.h"
#include "cli/warnings.h"
#include "reports/check_json.h"
#include "reports/files/atomic_file.h"
#include "reports/files/format_registry.h"
#include "reports/junit.h"
#include "reports/markdown.h"
#include "reports/terminal/check_text.h"
#include "sim/base/parallel.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/run/stability.h"
#include "teaching/lessons/lesson_task.h"

namespace napkin::cli {

namespace {

using reports::CheckedScenario;

constexpr const char* kCheckFooter =
    "Status: 0 all met; 1 an objective was missed, or a claim did not have its known\n"
    "result; 2 a file could not be run; 3 a result is inconclusive, or the system is\n"
    "not stable; 4 stopped by a budget; 5 an audit failed. For several scenarios, the\n"
    "most severe status is returned, in the order 130 and 143, 5, 2, 1, 4, 3, 0.";

/// A scenario and the exit status for this scenario alone.
struct Checked {
  CheckedScenario scenario;
  int status = kMet;
  int lesson = 0;  ///< the number of the lesson whose task this scenario is
};

/// A scenario or row whose run did not begin, or has no results.
Checked not_finished(const std::string& file, const std::string& row, const std::string& reason) {
  Checked checked{{.file = file, .result = {}, .error = {}, .row = row}, kStopped};
  checked.scenario.result.complete = false;
  checked.scenario.result.incomplete_reason = reason;
  return checked;
}

Checked not_begun(const std::string& file, const std::string& row) {
  return not_finished(file, row, Interrupt::signal() != 0 ? "interrupted" : Deadline::reason());
}

bool judges_nothing(const CheckedScenario& scenario) {
  return scenario.error.empty() && scenario.result.complete &&
         scenario.result.expectations.empty() && scenario.result.claims.empty();
}

/// With `--out FOLDER`, each scenario and each row of a table gets its own subfolder.
std::optional<std::filesystem::path> folder_for(const CheckArguments& arguments,
                                                const std::string& file,
                                                const Case& row) {
  if (arguments.folder.folder.empty()) {
    return std::nullopt;
  }
  const std::string stem = std::filesystem::path(file).replace_extension().string();
  const std::string name = row.name.empty() ? stem : stem + " " + row.name;
  return std::filesystem::path(arguments.folder.folder) / reports::slug(name);
}

/// CI systems link to the path of a file. The expected values of a row are written in its table.
void locate_verdicts(const ScenarioPlan& plan, const Case& row, RunResult& result) {
  const auto locate = [&row](SourcePosition& position, const Mark& own) {
    const Mark& mark =
        row.mark.source && (!own.source || own.origin() == Origin::kSetting) ? row.mark : own;
    position = {
        std::string(mark.file()), static_cast<int>(mark.line), static_cast<int>(mark.column)};
  };
  for (std::size_t index = 0;
       index < std::min(result.expectations.size(), plan.expectations.size());
       ++index) {
    locate(result.expectations[index].position, plan.expectations[index].mark);
  }
  for (std::size_t index = 0; index < result.claims.size(); ++index) {
    locate(result.claims[index].position,
           index < plan.claims.size() ? plan.claims[index].node.mark() : Mark{});
  }
}

/// `row` is empty for a scenario without a table. `scenario` has its settings.
Checked check_scenario(const CheckArguments& arguments,
                       const ScenarioArguments& scenario,
                       const LoadedScenario& loaded,
                       const Case& row,
                       const SimulateArguments& how) {
  const std::optional<std::filesystem::path> folder = folder_for(arguments, scenario.file, row);
  if (folder) {
    prepare_result_folder(*folder, arguments.folder.force);
  }
  FinishedRun run = simulate(loaded, file_name_of(scenario), how);
  if (row.capacity && run.result.complete) {
    check_capacity(scenario, how, row, run.result);
  }
  judge_stability(loaded.plan, run.result);
  std::string trouble;
  if (folder) {
    trouble = try_to_write_results(
        run.result,
        run.performance,
        *folder,
        {.force = arguments.folder.force, .bytes_max = loaded.plan.keys.run.budget.output});
    std::fputs(trouble.c_str(), stderr);
  }
  const int status = check_status_of(run.result);
  Checked checked{reports::checked_scenario(scenario.file, run.result),
                  trouble.empty() ? status : worse_of(status, kBadInput)};
  checked.scenario.row = row.name;
  locate_verdicts(loaded.plan, row, checked.scenario.result);
  return checked;
}

/// Objectives define the capacity of a table that expects one. They do not judge its rows, because
/// some of them load the system up to its limit.
Checked check_row(const CheckArguments& arguments,
                  const ScenarioArguments& scenario,
                  const Case& row,
                  bool has_objectives,
                  const SimulateArguments& how) {
  try {
    const ScenarioArguments own = arguments_of(scenario, row);
    LoadedScenario loaded = load(own);
    if (!has_objectives) {
      loaded.plan.expectations.clear();
    }
    for (Claim& claim : loaded.plan.claims) {
      claim.is_test = claim.node.mark().origin() == Origin::kSetting;
    }
    return check_scenario(arguments, own, loaded, row, how);
  } catch (const ScenarioError& error) {
    const std::string text = fmt::format("{}:{}:{}: error: this row cannot be run\n{}",
                                         printable(row.mark.file()),
                                         row.mark.line,
                                         row.mark.column,
                                         error.what());
    std::fputs(text.c_str(), stderr);
    return {{.file = scenario.file, .result = {}, .error = text, .row = row.name}, kBadInput};
  }
}

SimulateArguments how_to_check(const CheckArguments& arguments) {
  SimulateArguments how = arguments.how;
  how.steering.fault_runs = arguments.is_thorough ? FaultRuns::kSeveral : FaultRuns::kAsNeeded;
  return how;
}

/// The status is that of the middles of the ranges.
Checked check_with_ranges(const CheckArguments& arguments,
                          const ScenarioArguments& scenario,
                          LoadedScenario& loaded) {
  const std::vector<ValueRange>& ranges = loaded.tree.ranges;
  const bool has_verdicts = !loaded.plan.expectations.empty() || !loaded.plan.claims.empty();
  std::erase_if(loaded.plan.warnings, [&](const Diagnostic& warning) {
    return has_verdicts && warning.hint == kHintOfRanges;
  });
  print_warnings(loaded.plan);
  const SimulateArguments how = how_to_check(arguments);
  Checked checked = check_scenario(arguments, scenario, loaded, {}, how);
  RunResult& result = checked.scenario.result;
  if (has_verdicts && result.complete) {
    checked.scenario.range_ends = check_range_ends(scenario, ranges, result, how);
    result.warnings = joined(std::move(result.warnings), reports::range_warnings(checked.scenario));
  }
  return checked;
}

/// Runs several rows at once, each on its own thread.
std::vector<Checked> check_table(const CheckArguments& arguments,
                                 const ScenarioArguments& scenario,
                                 std::span<const Case> rows) {
  const bool has_objectives =
      std::ranges::none_of(rows, [](const Case& row) { return row.capacity.has_value(); });
  const int threads = threads_of(arguments.how);
  SimulateArguments how = how_to_check(arguments);
  how.threads = std::max(1, threads / static_cast<int>(rows.size()));
  how.quiet = true;
  const bool is_shown = !arguments.how.quiet && can_show_progress();
  std::vector<Checked> checked(rows.size());
  std::size_t begun = 0;
  run_in_parallel(
      rows.size(),
      threads,
      [&](std::size_t job) {
        checked[job] = check_row(arguments, scenario, rows[job], has_objectives, how);
      },
      [&](std::size_t next) {
        if (is_shown) {
          show_count(scenario.file, next, rows.size(), "rows");
        }
        const bool goes_on = command_goes_on();
        begun = goes_on ? next + 1 : next;
        return goes_on;
      });
  if (is_shown) {
    erase_progress();
  }
  for (std::size_t row = begun; row < rows.size(); ++row) {
    checked[row] = not_begun(scenario.file, rows[row].name);
  }
  return checked;
}

/// Checks a scenario, or the rows of its table.
std::vector<Checked> check_file(const CheckArguments& arguments, const std::string& file) {
  ScenarioArguments scenario = arguments.scenario;
  scenario.file = file;
  try {
    if (!arguments.without.empty()) {
      scenario.places = settings_that_remove(file, arguments.without);
      scenario.settings =
          joined(collected(scenario.places, &SettingPlace::setting), scenario.settings);
    }
    LoadedScenario loaded = load(scenario);
    const std::optional<Lesson> lesson = check_lesson_changes(loaded.plan.root);
    if (lesson) {
      migrate_objectives(*lesson, loaded.plan.expectations);
    }
    std::span<const Case> rows = loaded.plan.cases;
    if (rows.empty() && !lesson && arguments.is_thorough) {
      return {check_with_ranges(arguments, scenario, loaded)};
    }
    print_warnings(loaded.plan);
    if (rows.empty()) {
      Checked checked = check_scenario(arguments, scenario, loaded, {}, arguments.how);
      checked.lesson = lesson ? lesson->number : 0;
      return {std::move(checked)};
    }
    if (arguments.rows_max > 0) {
      rows = rows.first(std::min(rows.size(), static_cast<std::size_t>(arguments.rows_max)));
    }
    std::vector<Checked> checked = check_table(arguments, scenario, rows);
    if (rows.size() == loaded.plan.cases.size() &&
        std::ranges::all_of(checked, judges_nothing, &Checked::scenario)) {
      Diagnostics diagnostics;
      diagnostics.error(loaded.plan.root.at("cases"),
                        "the table has no expected value, and the scenario no objective",
                        "add a column such as p99(page) within 10%, or write expect:");
      diagnostics.throw_if_any();
    }
    return checked;
  } catch (const ScenarioError& error) {
    print_mistakes(error);
    return {{{.file = file, .result = {}, .error = error.what()}, kBadInput}};
  }
}

int check(const CheckArguments& arguments) {
  if (arguments.json && (arguments.markdown == "-" || arguments.junit == "-")) {
    return refuse("--json takes the standard output", "name files for the other formats");
  }
  if (arguments.mutate) {
    return check_mutants(arguments);
  }
  CheckedFiles checked = check_files(arguments, arguments.files);
  // With --out, the results are a purpose of their own.
  if (checked.status == kMet && arguments.folder.folder.empty() &&
      std::ranges::all_of(checked.scenarios, judges_nothing)) {
    const std::string reason = "there is no objective or claim to check";
    checked.status = refuse(reason, "write expect: [...]");
    for (CheckedScenario& scenario : checked.scenarios) {
      scenario.error = reason;
    }
  }
  report(arguments, checked.scenarios);
  return checked.status;
}

Command check_command() {
  const auto arguments = std::make_shared<CheckArguments>();
  arguments->is_thorough = true;
  Command command{.name = "check",
                  .about = "Run scenarios and check objectives and claims",
                  .run = [arguments] { return check(*arguments); },
                  .footer = kCheckFooter};
  command.add("files", &arguments->files, "Scenarios", {.type = "FILE...", .required = true});
  add_setting_options(command, arguments->scenario);
  command.add("--without",
              &arguments->without,
              "Remove a mechanism that fails_without names",
              {.type = "NAME"});
  command.add("--mutate", &arguments->mutate, "List calls and protections that nothing guards");
  command.add("--mutate-effort",
              &arguments->mutation_effort,
              "Events for the removals of a scenario (200M)",
              {.type = "EVENTS", .range = {0, 2'000'000'000}});
  command.add("--json", &arguments->json, "Print the verdicts as JSON");
  command.add("--junit", &arguments->junit, "Write the verdicts as JUnit XML", {.type = "FILE"});
  command.add(
      "--markdown", &arguments->markdown, "Write the verdicts as Markdown", {.type = "FILE"});
  command.add("--out",
              &arguments->folder.folder,
              "Save each scenario's results below this folder",
              {.type = "FOLDER"});
  command.add("--force", &arguments->folder.force, "Write even if a folder contains other files");
  command.add("--rows",
              &arguments->rows_max,
              "Check only the first rows of each table",
              {.type = "NUMBER", .range = {1, 1000}});
  add_simulate_options(command, arguments->how);
  command.add("--effort",
              &arguments->how.effort,
              "Further events for faults and open verdicts (20M)",
              {.type = "EVENTS", .range = {0, 2'000'000'000}});
  add_colour_option(command, arguments->colour);
  return command;
}

const CommandRegistration registration{check_command};

}  // namespace

std::FILE* text_stream_of(const CheckArguments& arguments) {
  return arguments.json ? stderr : text_stream({arguments.junit, arguments.markdown});
}

CheckedFiles check_files(const CheckArguments& arguments, const std::vector<std::string>& files) {
  const reports::SummaryOptions options = summary_options(arguments.colour);
  check_outputs({arguments.junit, arguments.markdown}, files);
  set_deadline(arguments.scenario.budget);
  CheckedFiles result;
  std::size_t done = 0;
  std::mutex mutex;  // of `result` and `done`
  // A run that cannot be stopped ends the program. The reports are still written.
  const Watchdog::LastWords last_words([&](const Watchdog::Reason& reason) {
    const std::lock_guard lock(mutex);
    for (const std::string& file : std::span(files).subspan(done)) {
      result.scenarios.push_back(not_finished(file, "", reason.text).scenario);
    }
    try {
      report(arguments, result.scenarios);
    } catch (const reports::FileError& error) {
      return refuse(error.what());
    }
    return worse_of(result.status, reason.status);
  });
  for (const std::string& file : files) {
    std::vector<Checked> of_file =
        command_goes_on() ? check_file(arguments, file) : std::vector{not_begun(file, "")};
    const std::lock_guard lock(mutex);
    ++done;
    const std::size_t before = result.scenarios.size();
    for (Checked& checked : of_file) {
      result.status = worse_of(result.status, checked.status);
      result.scenarios.push_back(std::move(checked.scenario));
    }
    const std::span<const CheckedScenario> added = std::span(result.scenarios).subspan(before);
    const bool is_table = reports::rows_of_table(added) > 0;
    std::fputs((is_table        ? reports::check_text(added, options)
                : added.empty() ? std::string()
                                : reports::check_text(added.front(), options))
                   .c_str(),
               text_stream_of(arguments));
    if (of_file.size() == 1 && of_file.front().lesson != 0 && of_file.front().status == kMet) {
      fmt::print(text_stream_of(arguments), "Lesson {} is solved.\n", of_file.front().lesson);
    }
    std::fflush(stdout);
  }
  if (Interrupt::signal() != 0) {
    result.status = Interrupt::exit_status();
  }
  return result;
}

void report(const CheckArguments& arguments, const std::vector<CheckedScenario>& scenarios) {
  std::fputs(reports::check_totals(scenarios).c_str(), text_stream_of(arguments));
  std::fputs(arguments.json ? reports::check_json(scenarios).c_str() : "", stdout);
  std::fflush(stdout);
  if (!arguments.junit.empty()) {
    write_output(arguments.junit, reports::junit_xml(scenarios));
  }
  if (!arguments.markdown.empty()) {
    write_output(arguments.markdown, reports::markdown_summary(scenarios));
  }
}

}  // namespace napkin::cli
