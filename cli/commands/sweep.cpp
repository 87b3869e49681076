#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/command.h"
#include "cli/process/deadline.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/process/progress.h"
#include "cli/result_files.h"
#include "cli/scenario_arguments.h"
#include "cli/simulate.h"
#include "cli/summary_options.h"
#include "cli/sweep/crew.h"
#include "cli/sweep/other_version.h"
#include "cli/sweep/sweep_inputs.h"
#include "cli/sweep/sweep_report.h"
#include "cli/warnings.h"
#include "reports/checked_scenario.h"
#include "reports/files/atomic_file.h"
#include "reports/planning/sweep_table.h"
#include "sim/base/parallel.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/script_error.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"
#include "sim/stats/analysis/clusters.h"

namespace napkin::cli {

namespace {

constexpr const char* kSweepFooter =
    "Status: 0 all points have results; 2 bad input; 4 a budget stopped a point.\n"
    "Several machines: run each part with --shard 1/8 to 8/8 and another --out, then\n"
    "napkin merge FOLDER... A Slurm array uses --shard\n"
    "$SLURM_ARRAY_TASK_ID/$SLURM_ARRAY_TASK_COUNT, from --array=1-8.";

/// Arguments of `napkin sweep`.
struct SweepArguments {
  ScenarioArguments scenario;
  std::vector<std::string> vary;
  std::string shard = "1/1";
  bool resume = false;
  bool json = false;
  ResultFolderArguments folder;
  SimulateArguments how{.study = kStudyOfSweep};
  std::string colour = "auto";
};

/// A part of the points: those whose number has this remainder.
struct Shard {
  std::size_t number = 0;  ///< from 0
  std::size_t count = 1;

  [[nodiscard]] bool holds(std::size_t point) const { return point % count == number; }
};

/// Nothing if the text is not such as 2/8.
std::optional<Shard> read_shard(std::string_view text) {
  const auto number = parse_number<std::size_t>(take_until(text, "/"));
  const auto count = parse_number<std::size_t>(text);
  if (!number || !count || *number < 1 || *number > *count) {
    return std::nullopt;
  }
  return Shard{*number - 1, *count};
}

std::string mistake_in_shard(const std::string& text) {
  return read_shard(text) ? "" : "expected a part such as 2/8, found " + text;
}

/// Replications are needed for intervals. The user may choose another number.
std::uint32_t replications_of(const LoadedScenario& scenario) {
  return sets_replications(scenario.settings)
             ? scenario.plan.keys.run.replications
             : std::max(scenario.plan.keys.run.replications, std::uint32_t{kReplicationsMin});
}

/// The results of a point as a line; empty if a signal or the deadline cut the run short.
std::string run_point(const SweepArguments& arguments,
                      const Grid& grid,
                      std::size_t point,
                      int threads) {
  LoadedScenario scenario = load_with(arguments.scenario, grid.settings(point));
  scenario.plan.keys.run.replications = replications_of(scenario);
  scenario.plan.keys.run.trace = false;
  SimulateArguments how = arguments.how;
  how.quiet = true;
  how.threads = threads;
  how.replay = false;
  RunResult result;
  try {
    result = simulate(scenario, file_name_of(arguments.scenario), how).result;
  } catch (const ScriptError& error) {
    fmt::print(stderr,
               "napkin: at the point {}, a script fails:\n{}",
               printable(fmt::format("{}", fmt::join(grid.settings(point), " "))),
               error.what());
    return to_line({.point = point,
                    .values = grid.values(point),
                    .trouble = error.first_line(),
                    .has_script_error = true});
  }
  if (!result.complete && !command_goes_on()) {
    return {};
  }
  SweepRow row = planning::sweep_row(point, grid.values(point), result);
  if (row.is_defect) {
    row.trouble = reports::trouble_of(result);
  }
  return to_line(row);
}

/// The finished points of an interrupted sweep, or none. Throws if they belong to another sweep, or
/// would be lost.
SweepLines known_lines(const std::filesystem::path& journal,
                       const std::string& header,
                       const SweepArguments& arguments) {
  SweepLines known{.header = header};
  if (!std::filesystem::exists(journal)) {
    return known;
  }
  SweepLines found = read_sweep_lines(journal);
  if (!arguments.resume && !arguments.folder.force && !found.rows.empty()) {
    throw reports::FileError(journal,
                             fmt::format("holds {} points of an interrupted sweep; add --resume to "
                                         "continue, or --force to start again",
                                         found.rows.size()));
  }
  if (arguments.resume && found.header != header) {
    throw reports::FileError(journal,
                             "belongs to another sweep: the scenario, the grid or the version of "
                             "napkin has changed; add --force instead of --resume to start again");
  }
  return arguments.resume ? found : known;
}

/// The points of the shard that are not in the journal.
std::vector<std::size_t> missing_points(const Grid& grid,
                                        const Shard& shard,
                                        const SweepLines& known) {
  std::vector<std::size_t> points;
  for (std::size_t point = 0; point < grid.size(); ++point) {
    if (shard.holds(point) && !known.rows.contains(point)) {
      points.push_back(point);
    }
  }
  return points;
}

/// Runs points with threads, or with a crew if there is one, and saves each one in the journal.
void run_points(const SweepArguments& arguments,
                const std::vector<std::size_t>& points,
                const std::function<std::string(std::size_t point, int threads)>& run,
                SweepJournal& journal) {
  Progress progress(
      fmt::format("{} points", points.size()), std::chrono::seconds(1), !arguments.how.quiet);
  const auto go_on = [&](std::size_t begun) {
    progress.show(static_cast<double>(begun), static_cast<std::int64_t>(points.size()));
    return command_goes_on();
  };
  const auto save = [&journal](std::size_t point, const std::string& line) {
    if (!line.empty()) {
      journal.add(point, line);
    }
  };
  if (Crew* const crew = Crew::find()) {
    const int threads = std::max(1, arguments.how.threads);
    crew->run(
        {points.size(), [&points](std::size_t job) { return points[job]; }},
        [&](std::size_t point) { return run(point, threads); },
        save,
        go_on);
    return;
  }
  const int threads = threads_of(arguments.how);
  const int threads_of_point =
      std::max(1, threads / static_cast<int>(std::max<std::size_t>(points.size(), 1)));
  run_in_parallel(
      points.size(),
      threads,
      [&](std::size_t job) { save(points[job], run(points[job], threads_of_point)); },
      go_on);
}

/// The exit status for the finished points.
int status_of_points(const SweepLines& lines) {
  int status = kMet;
  for (const SweepRow& row : lines.parsed()) {
    if (row.is_defect) {
      fmt::print(stderr, "napkin: point {}: {}. Please report it.\n", row.point, row.trouble);
      return kDefect;
    }
    status = row.trouble.empty() ? status
                                 : worse_of(status, row.has_script_error ? kBadInput : kStopped);
  }
  return status;
}

void print_points(const SweepArguments& arguments,
                  const Grid& grid,
                  const SweepLines& lines,
                  bool is_complete,
                  std::uint32_t replications,
                  const std::filesystem::path& folder) {
  reports::Findings answer = findings_of(lines, grid);
  answer.label(
      "Runs",
      sets_replications(grid.settings(0)) ? "" : fmt::format("{} for each point", replications));
  answer.label("Results", (folder / "sweep.html").string());
  const reports::Json json = reports::Json::Object{{"answer", answer.json()},
                                                   {"axes", grid.paths()},
                                                   {"complete", is_complete},
                                                   {"points", collected(lines.parsed(), row_json)},
                                                   {"version", 1}};
  fmt::print("{}",
             arguments.json
                 ? json.pretty() + "\n"
                 : answer.text(summary_options(arguments.colour, arguments.how.verbose)));
}

int sweep(SweepArguments arguments) {
  add_varied_places(arguments.scenario, arguments.vary);
  Diagnostics diagnostics;
  const Grid grid = Grid::read(arguments.vary, diagnostics);
  diagnostics.throw_if_any();
  const LoadedScenario scenario = load(arguments.scenario);
  const std::uint32_t replications = replications_of(scenario);
  const auto run = [&](std::size_t point, int threads) {
    return run_point(arguments, grid, point, threads);
  };
  if (Crew* const crew = Crew::find(); crew != nullptr && !crew->is_first()) {
    crew->help([&](std::size_t point) { return run(point, std::max(1, arguments.how.threads)); });
    return kMet;
  }
  print_warnings(scenario.plan);
  const SweepHeader header{.file = file_name_of(arguments.scenario),
                           .hash = check_inputs(arguments.scenario, grid),
                           .settings = scenario.settings,
                           .replications = replications,
                           .grid = grid};
  const std::filesystem::path named = result_folder_of(
      arguments.folder, "sweep-" + file_name_of(arguments.scenario), arguments.scenario.settings);
  const std::filesystem::path folder = (named / "").parent_path();  // the journal lies beside it
  prepare_result_folder(folder, kSweepFile, arguments.folder.force);
  const std::filesystem::path file = folder.string() + ".journal";
  const std::optional<SweepLines> adopted =
      arguments.resume ? adopt_other_version(folder, header, run, threads_of(arguments.how))
                       : std::nullopt;
  if (Interrupt::signal() != 0) {
    return Interrupt::exit_status();
  }
  SweepJournal journal(file, adopted ? *adopted : known_lines(file, header.to_line(), arguments));
  const Shard shard = *read_shard(arguments.shard);
  run_points(arguments, missing_points(grid, shard, journal.lines()), run, journal);
  if (Interrupt::signal() != 0) {
    fmt::print(stderr, "napkin: interrupted; add --resume to continue this sweep.\n");
    if (reports::content_of_result_folder(folder).is_complete) {
      fmt::print(stderr,
                 "napkin: {} keeps its complete result; the finished points are in {}.\n",
                 printable(folder.string()),
                 printable(file.string()));
    }
    return Interrupt::exit_status();
  }
  const SweepLines lines = journal.lines();
  const std::size_t missing = missing_points(grid, shard, lines).size();
  const SavedFolder saved = write_sweep(folder, lines, grid, arguments.folder, missing > 0);
  if (missing == 0) {
    journal.remove();
  }
  print_points(arguments, grid, lines, missing == 0, replications, saved.path);
  tell_of_saving(saved);
  if (missing > 0) {
    fmt::print(stderr,
               "napkin: stopped by --max-wall; add --resume to run the other {} points.\n",
               missing);
  }
  return worse_of(status_of_points(lines), missing > 0 ? kStopped : kMet);
}

Command sweep_command() {
  const auto arguments = std::make_shared<SweepArguments>();
  Command command{.name = "sweep",
                  .about = "Run all combinations of some values",
                  .run = [arguments] { return sweep(*arguments); },
                  .footer = kSweepFooter};
  add_scenario_options(command, arguments->scenario);
  command.add("--vary",
              &arguments->vary,
              "Values to combine: web.cores=2,4 or 2..4",
              {.type = "PATH=VALUES"});
  command.add("--shard",
              &arguments->shard,
              "Run only a part of the points, such as 2/8",
              {.type = "PART", .check = mistake_in_shard});
  command.add("--resume", &arguments->resume, "Continue an interrupted sweep");
  command.add("--json", &arguments->json, "Print JSON instead of a table");
  add_result_folder_options(command, arguments->folder);
  add_answer_options(command, arguments->how);
  command.add("--effort",
              &arguments->how.study.later_effort,
              "Events for each point to run on past its end (20M)",
              {.type = "EVENTS", .range = {0, 2'000'000'000}});
  add_colour_option(command, arguments->colour);
  return command;
}

const CommandRegistration registration{sweep_command};

}  // namespace

}  // namespace napkin::cli
