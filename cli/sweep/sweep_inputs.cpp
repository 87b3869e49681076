#include "cli/sweep/sweep_inputs.h"

#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "cli/process/deadline.h"
#include "cli/process/interrupt.h"
#include "reports/files/digest.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/scenario/bases.h"
#include "sim/schema/data_file_watch.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::cli {

namespace {

void throw_if_ended() {
  if (!command_goes_on()) {
    throw BudgetSpent(Interrupt::signal() != 0 ? "interrupted" : Deadline::reason());
  }
}

/// Throws unless every axis still has its value after the overrides that follow it. A value is in
/// force if setting it again changes nothing, however the paths are spelled.
void check_in_force(Node root,
                    const ScenarioArguments& scenario,
                    const std::vector<Setting>& point) {
  Diagnostics ignored;  // reading the variant has reported the mistakes
  std::vector<Setting> overrides = joined(point, settings_of(scenario.budget));
  if (!scenario.seed.empty()) {
    overrides.push_back({"run.seed", scenario.seed});
  }
  for (const Setting& setting : overrides) {
    root = apply_setting(root, setting, {}, ignored);
  }
  const std::string text = yaml_text(root);
  for (const Setting& setting : point) {
    // A key can be removed only once.
    if (setting.value != "null" && setting.value != "~" &&
        yaml_text(apply_setting(root, setting, {}, ignored)) != text) {
      throw UsageError(
          fmt::format("napkin: the sweep would not use {}={}\n"
                      "  hint: another --vary, --seed or a budget sets the same value\n",
                      printable(setting.path),
                      printable(setting.value)));
    }
  }
}

/// Checks the values of one axis, with the first values of the other axes.
void check_axis(const ScenarioArguments& scenario,
                const Node& root,
                const Grid& grid,
                std::size_t number) {
  const Axis& axis = grid.axes()[number];
  std::vector<Setting> point =
      collected(grid.axes(), [](const Axis& one) { return Setting{one.path, one.values.front()}; });
  std::vector<std::string> settings = grid.settings(0);
  std::string first;  // variant, as text
  bool has_effect = false;
  bool varies = false;
  for (const std::string& value : axis.values) {
    throw_if_ended();
    point[number].value = value;
    settings[number] = axis.path + "=" + value;
    const std::string text =
        yaml_text(without(load_with(scenario, settings).plan.root, {"params"}));
    check_in_force(root, scenario, point);
    first = first.empty() ? text : first;
    has_effect = has_effect || text != first;
    varies = varies || value != axis.values.front();
  }
  if (varies && !has_effect) {
    throw UsageError(
        fmt::format("napkin: the values of {} change nothing in the scenario\n"
                    "  hint: no value uses this parameter, or --set replaces that value\n",
                    printable(axis.path)));
  }
}

/// Reads the scenario with all combinations of the values of these axes.
void read_combinations(const ScenarioArguments& scenario,
                       const Grid& grid,
                       std::span<const std::size_t> axes,
                       std::vector<std::string> settings) {
  if (axes.empty()) {
    throw_if_ended();
    static_cast<void>(load_with(scenario, settings));
    return;
  }
  const Axis& axis = grid.axes()[axes.front()];
  for (const std::string& value : axis.values) {
    settings[axes.front()] = axis.path + "=" + value;
    read_combinations(scenario, grid, axes.subspan(1), settings);
  }
}

}  // namespace

LoadedScenario load_with(const ScenarioArguments& scenario,
                         const std::vector<std::string>& settings) {
  LoadRequest request = request_of(scenario);
  request.settings = joined(std::move(request.settings), settings);
  Diagnostics diagnostics;
  LoadedScenario loaded = load(scenario, request, diagnostics);
  diagnostics.throw_if_any();
  return loaded;
}

std::string check_inputs(const ScenarioArguments& scenario, const Grid& grid) {
  std::set<std::string> known;
  std::string data;  // the hashes of the files, in the order of their first use
  const DataFileWatch watch([&](std::string_view content) {
    const std::string hash = reports::sha256_hex(content);
    data += known.insert(hash).second ? hash : "";
  });
  ScenarioArguments timeless = scenario;  // a sweep may be resumed with another deadline
  timeless.budget.wall.clear();
  const Node root = load(timeless).plan.root;
  read_combinations(scenario, grid, {}, grid.settings(0));
  std::vector<std::size_t> choosing;  // the axes whose values choose further files
  for (std::size_t axis = 0; axis < grid.axes().size(); ++axis) {
    const std::size_t files_before = known.size();
    check_axis(scenario, root, grid, axis);
    if (known.size() > files_before) {
      choosing.push_back(axis);
    }
  }
  if (choosing.size() > 1) {  // they may form one name: "{site}_{day}.csv"
    read_combinations(scenario, grid, choosing, grid.settings(0));
  }
  return reports::sha256_hex(yaml_text(root) + data);
}

}  // namespace napkin::cli
