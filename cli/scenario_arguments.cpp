#include "cli/scenario_arguments.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <filesystem>
#include <memory>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "cli/process/deadline.h"
#include "cli/process/exit_status.h"
#include "cli/process/interrupt.h"
#include "cli/process/watchdog.h"
#include "planning/growth/section_check.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/compile/slice.h"
#include "sim/schema/table_reading.h"
#include "sim/yaml/files.h"
#include "teaching/questions/answer_loading.h"

namespace napkin::cli {

namespace {

/// Checks the text of a seed. Returns an error message, or an empty text if the seed is valid.
std::string check_seed(const std::string& text) {
  return parse_number<std::uint64_t>(text)
             ? std::string()
             : "expected a whole number from 0 to 18446744073709551615, found " + quote(text);
}

std::string check_single_load(const std::string& text) {
  return text.find(',') == text.npos && text.find("..") == text.npos
             ? ""
             : "expected one load; for several, write napkin sweep FILE --vary load=100/s,200/s";
}

std::string check_slice(const std::string& text) {
  return read_slice(text) ? std::string() : "expected a part such as 1/4, found " + quote(text);
}

}  // namespace

void add_everyday_options(Command& command, std::vector<std::string>& settings) {
  command.add("--load",
              &settings,
              "Requests of all users, such as 2k/s or 1.5x",
              {.type = "RATE", .check = check_single_load, .prefix = "load="});
  command.add("--duration",
              &settings,
              "Simulated time, such as 5min",
              {.type = "TIME", .prefix = "run.duration="});
  command.add("--kill",
              &settings,
              "Kill one server or primary: db@30s, db@30s..50s",
              {.type = "PART@TIME", .prefix = "kill="});
  command.add("--skip-quiet",
              &settings,
              "Skip steady time, and estimate it",
              {.adds = "run.skip_quiet=true"});
  command.add("--exact", &settings, "Simulate all of the time", {.adds = "run.skip_quiet=false"});
}

reports::Invocation invocation_of(const ScenarioArguments& arguments) {
  return {arguments.file,
          arguments.settings,
          (arguments.seed.empty() ? "" : " --seed " + arguments.seed) +
              (arguments.slice.empty() ? "" : " --slice " + arguments.slice)};
}

void add_setting_options(Command& command, ScenarioArguments& arguments) {
  command.add("--set",
              &arguments.settings,
              "Override a value of the scenario: path=value",
              {.type = "PATH=VALUE"});
  if (command.name != "judge") {  // a question owns its load and its faults
    add_everyday_options(command, arguments.settings);
  }
  command.add("--seed",
              &arguments.seed,
              "Seed of all random numbers (run.seed)",
              {.type = "NUMBER", .check = check_seed});
  command.add("--slice",
              &arguments.slice,
              "Simulate only a part of the users and instances",
              {.type = "PART", .check = check_slice});
  add_budget_options(command, arguments.budget);
}

void add_scenario_options(Command& command, ScenarioArguments& arguments) {
  command.add("file",
              &arguments.file,
              "Scenario file, or a name such as first/three_tier",
              {.type = "FILE", .required = true});
  add_setting_options(command, arguments);
}

namespace {

/// Why reading must stop: it exceeds a budget that is ample for any reasonable scenario.
std::optional<Watchdog::Reason> reason_to_stop_reading(const ScenarioArguments& arguments,
                                                       const BudgetKeys& budget,
                                                       const MachineUse& use) {
  const std::optional<StopCause> cause = spent(budget, use);
  if (!cause) {
    const bool is_late = TableReading::is_in_progress() && Deadline::has_passed() &&
                         budget.wall == reading_budget({}).wall;
    return is_late
               ? std::optional(Watchdog::Reason{"napkin: " + Deadline::reason() + ".", kStopped})
               : std::nullopt;
  }
  const bool is_wall = cause == StopCause::kWall;
  const std::string& given = is_wall ? arguments.budget.wall : arguments.budget.memory;
  const BudgetKeys usual = reading_budget({});
  if (is_wall ? budget.wall < usual.wall : budget.memory < usual.memory) {
    return Watchdog::Reason{fmt::format("napkin: stopped by the budget of {} {} while {} was read.",
                                        printable(given),
                                        is_wall ? "of real time" : "of memory",
                                        printable(arguments.file)),
                            kStopped};
  }
  return Watchdog::Reason{fmt::format("{}:1:1: error: reading this scenario takes more than {}\n"
                                      "      = write fewer copies, steps or parameters",
                                      printable(arguments.file),
                                      is_wall ? "10s" : "2GiB of memory"),
                          kBadInput};
}

/// Measures the time for reading a scenario. Unless the user sets a lower budget, it counts
/// processor time, so that a busy machine rejects no scenario. It counts at least a tenth of the
/// real time, because a file may never end. The first ten minutes of tables do not count.
class ReadingTime {
 public:
  explicit ReadingTime(const BudgetKeys& budget)
      : is_real_(budget.wall < reading_budget({}).wall), before_(std::clock()) {}

  /// Must be called often, because it samples whether a table is being read.
  [[nodiscard]] Duration of(Duration real) {
    if (is_real_) {
      return real;
    }
    constexpr Duration kTablesMax = std::chrono::minutes(10);
    const std::chrono::duration<double> computed(static_cast<double>(std::clock() - before_) /
                                                 CLOCKS_PER_SEC);
    const Duration all = std::max(std::chrono::duration_cast<Duration>(computed), real / 10);
    const Duration step = all - std::exchange(last_, all);
    for_tables_ += TableReading::is_in_progress() ? step : Duration::zero();
    return all - std::min(for_tables_, kTablesMax);
  }

 private:
  bool is_real_;
  std::clock_t before_;
  Duration last_{0};
  Duration for_tables_{0};
};

/// Moves a mistake in a setting to the text from which napkin has made the setting.
Diagnostic at_its_origin(const Diagnostic& mistake,
                         const ScenarioArguments& arguments,
                         const LoadRequest& request) {
  const std::optional<Setting> setting = setting_with(mistake);
  if (!setting) {
    return mistake;
  }
  const std::string& path = setting->path;
  const std::string text = path + "=" + setting->value;
  const SettingPlace* known = find_in(arguments.places, text, &SettingPlace::setting);
  if (known == nullptr && find_in(arguments.settings, text) != nullptr) {
    return mistake;
  }
  known = known != nullptr ? known : find_in(arguments.places, path, &SettingPlace::setting);
  if (known != nullptr) {
    const bool is_named = known->place.text().starts_with(path);
    return moved_to(known->place, mistake, is_named ? "" : path);
  }
  if (find_in(request.budgets, path, &Setting::path) != nullptr) {
    const std::string option = "--max-" + path.substr(path.rfind('.') + 1);
    return moved_to(option_value(option, setting->value), mistake);
  }
  if (text == "run.seed=" + arguments.seed) {
    return moved_to(option_value("--seed", arguments.seed), mistake);
  }
  if (!arguments.slice.empty() && find_in(request.settings, text) == nullptr) {
    return moved_to(option_value("--slice", arguments.slice), mistake, path);
  }
  const auto file = std::make_shared<const Source>(Source{arguments.file, ""});
  return moved_to(Node::scalar("", {file}), mistake, "napkin tried " + text);
}

void move_to_origins(Diagnostics& diagnostics,
                     const ScenarioArguments& arguments,
                     const LoadRequest& request) {
  Diagnostics moved;
  bool has_moved = false;
  for (const Diagnostic& mistake : diagnostics.sorted()) {
    Diagnostic placed = at_its_origin(mistake, arguments, request);
    has_moved = has_moved || placed.mark.source != mistake.mark.source;
    moved.add(std::move(placed));
  }
  if (has_moved) {  // else the number of further mistakes stays
    diagnostics = std::move(moved);
  }
}

}  // namespace

void add_varied_places(ScenarioArguments& arguments, const std::vector<std::string>& axes) {
  const auto written = [](const std::string& axis) -> Place {
    return option_value("--vary", axis);
  };
  arguments.places = joined(std::move(arguments.places), places_of_axes(collected(axes, written)));
}

LoadRequest request_of(const ScenarioArguments& arguments) {
  return {.file = arguments.file,
          .settings = arguments.settings,
          .seed = arguments.seed,
          .slice = arguments.slice,
          .budgets = settings_of(arguments.budget),
          .rewrite = questions::as_first_round()};
}

LoadedScenario load(const ScenarioArguments& arguments, Diagnostics& diagnostics) {
  return load(arguments, request_of(arguments), diagnostics);
}

LoadedScenario load(const ScenarioArguments& arguments,
                    const LoadRequest& request,
                    Diagnostics& diagnostics) {
  set_deadline(arguments.budget);
  LoadedScenario loaded;
  const Interrupt::AtOnce nothing_to_save;
  const BudgetKeys budget = reading_budget(arguments.budget);
  const std::int64_t memory_before = loaded.machine.use().memory_bytes;
  ReadingTime time(budget);
  const Watchdog watchdog(loaded.machine, {.find_reason = [&](MachineUse use) {
                            use.wall = time.of(loaded.machine.age());
                            use.memory_bytes -= memory_before;
                            return reason_to_stop_reading(arguments, budget, use);
                          }});
  static_cast<CompiledScenario&>(loaded) = compile_scenario(request, diagnostics);
  move_to_origins(diagnostics, arguments, request);
  BudgetKeys& of_run = loaded.plan.keys.run.budget;
  of_run.memory_of_machine = Machine::memory_bytes_max() >> 20U << 20U;  // whole MiB
  of_run.memory = std::min(of_run.memory, *of_run.memory_of_machine);
  return loaded;
}

LoadedScenario load(const ScenarioArguments& arguments) {
  Diagnostics diagnostics;
  LoadedScenario loaded = load(arguments, diagnostics);
  diagnostics.throw_if_any();
  return loaded;
}

ScenarioArguments check_planning_section(ScenarioArguments arguments,
                                         const CompiledScenario& scenario,
                                         bool is_for_plan,
                                         Diagnostics& diagnostics) {
  if (!scenario.plan.root.at("planning")) {
    return arguments;
  }
  arguments.slice.clear();  // a plan is about the whole system
  const auto load_variant = [&arguments](const std::vector<std::string>& settings,
                                         Diagnostics& mistakes) -> CompiledScenario {
    LoadRequest request = request_of(arguments);
    request.settings = joined(std::move(request.settings), settings);
    LoadedScenario loaded = load(arguments, request, mistakes);
    return {std::move(loaded.tree), std::move(loaded.plan), std::move(loaded.settings)};
  };
  Diagnostics known;
  const ScenarioPlan whole = load_variant({}, known).plan;
  arguments.places = joined(std::move(arguments.places), planning::places_in_section(whole));
  for (const ValueRange& range : scenario.tree.ranges) {
    arguments.places.push_back({range.path, range.node});
  }
  planning::check_section(whole, {load_variant, is_for_plan}, diagnostics);
  return arguments;
}

std::string file_name_of(const ScenarioArguments& arguments) {
  return scenario_path(arguments.file).filename().string();
}

}  // namespace napkin::cli
