#include "sim/compile/plan_scenario.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "sim/base/nearest_name.h"
#include "sim/compile/connection_checks.h"
#include "sim/compile/load_checks.h"
#include "sim/compile/measure_targets.h"
#include "sim/compile/part_reader.h"
#include "sim/compile/places.h"
#include "sim/compile/plan_checks.h"
#include "sim/compile/store_checks.h"
#include "sim/model/forecast.h"
#include "sim/scenario/product.h"
#include "sim/scenario/workload_figures.h"
#include "sim/spec/planning_keys.h"
#include "sim/spec/timeline_check.h"

namespace napkin {

namespace {

void check_links(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  for (const NodeEntry& region : plan.root.at("regions").entries()) {
    for (const NodeEntry& line : region.value.entries()) {
      if (const NodeEntry* const bandwidth = line.value.find("bandwidth")) {
        diagnostics.error(*bandwidth,
                          "expected bandwidth only between regions, found it within one",
                          "remove it, and write bandwidth in the components that send");
      }
    }
  }
  const std::vector<std::string> names = plan.region_names();
  const std::vector<Node>& nodes = plan.root.at("links").items();
  for (std::size_t index = 0; index < plan.keys.links.size(); ++index) {
    const LinkKeys& link = plan.keys.links[index];
    if (index < nodes.size()) {
      check_line(link, nodes[index], diagnostics);
    }
    for (std::size_t other = 0; other < index; ++other) {
      const std::vector<std::string>& ends = plan.keys.links[other].between;
      if (std::is_permutation(ends.begin(), ends.end(), link.between.begin(), link.between.end())) {
        diagnostics.error(nodes[index], "between: these two regions already have a line", "");
      }
    }
    for (const std::string& name : link.between) {
      if (std::ranges::find(names, name) == names.end()) {
        diagnostics.error(index < nodes.size() ? nodes[index].at("between") : plan.root.at("links"),
                          "unknown region \"" + name + "\"",
                          suggestion(name, names));
      }
    }
  }
}

/// Reads the objectives. The examples in the hints of mistakes name an operation of this scenario.
std::vector<Expectation> read_objectives(const ScenarioPlan& plan, Diagnostics& diagnostics) {
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (const std::vector<std::string>& measured = part.plan.profile.measured; !measured.empty()) {
      return read_expectations(plan.keys.expect, diagnostics, measured.front());
    }
  }
  return read_expectations(plan.keys.expect, diagnostics);
}

/// A stated size replaces a default, but not a larger size that is written.
void state_sizes(ScenarioPlan& plan) {
  if (!plan.root.at("planning").at("data")) {
    return;
  }
  const PlanningKeys planning = planning_keys(plan);
  for (ScenarioPlan::Part& part : plan.parts) {
    for (const auto& [name, keys] : planning.data) {
      if (names_part(name, part)) {
        Profile& profile = part.plan.profile;
        const auto is_written = [&part](const std::string& key) {
          return part.node.find(key) != nullptr;
        };
        profile.stated_bytes =
            std::max(static_cast<double>(keys.size),
                     std::ranges::any_of(profile.data_keys, is_written) ? profile.data_bytes : 0);
      }
    }
  }
}

void read_plan(const ScenarioTree& tree, ScenarioPlan& plan, Diagnostics& diagnostics) {
  const ReadContext context = tree.context(diagnostics);
  plan.keys = declaration_of<ScenarioKeys>().read(tree.root, context);
  for (const auto& [name, keys] : plan.keys.regions) {
    plan.regions.push_back({name, keys});
  }
  if (plan.regions.empty()) {
    plan.regions.push_back({"region", RegionKeys{}});
  }
  add_places(plan, diagnostics);
  const std::size_t mistakes_before = diagnostics.count();
  read_parts(plan, context);
  const bool parts_are_sound = diagnostics.count() == mistakes_before;
  plan.expectations = read_objectives(plan, diagnostics);
  plan.claims = plan.keys.claims;
  read_claimed_values(plan.claims, context, named_figures(*tree.workload));
  plan.cases = read_cases(plan.root, context);
  if (plan.keys.run.until) {
    plan.until = read_precision_goal(plan.keys.run.until, diagnostics);
  }
  plan.controls = read_controls(plan, context);
  check_measure_targets(plan, parts_are_sound, diagnostics);
  resolve_regions(plan);
  check_links(plan, diagnostics);
  check_timeline(plan, context);
  check_times(plan, diagnostics);
  if (diagnostics.empty()) {
    check_region_names(plan, diagnostics);
    check_held_names(plan, diagnostics);
    check_accepted_gaps(plan, diagnostics);
    check_pools(plan, diagnostics);
    check_repetitions(plan, diagnostics);
    check_connections(plan, diagnostics);
    check_memory(plan, diagnostics);
    check_circles(plan, diagnostics);
    check_planning(plan, diagnostics);
    state_sizes(plan);
    check_loads(plan);
    check_empty_stores(plan, diagnostics);
  }
  if (plan.keys.run.warm_up.length >= plan.keys.run.duration && diagnostics.empty()) {
    diagnostics.error(plan.root.at("run"),
                      "the warm-up leaves nothing to measure",
                      "make warm_up shorter than duration");
  }
}

}  // namespace

ScenarioPlan plan_scenario(const ScenarioTree& tree, Diagnostics& diagnostics) {
  ScenarioPlan plan;
  plan.root = tree.root;
  plan.tree = std::make_shared<const ScenarioTree>(tree);
  if (tree.root) {
    try {
      read_plan(tree, plan, diagnostics);
    } catch (const TooManyMistakes&) {
      // Report only the mistakes found so far.
    }
  }
  for (const Diagnostic& warning : diagnostics.warnings()) {
    if (warning.mark.origin() != Origin::kProduct) {
      plan.warnings.push_back(warning);
    }
  }
  return plan;
}

std::optional<ScenarioPlan> with_changed_components(const ScenarioPlan& plan,
                                                    const std::vector<std::string>& settings) {
  if (settings.empty()) {
    return plan;
  }
  Diagnostics diagnostics;
  ScenarioTree tree = *plan.tree;
  for (const std::string& setting : settings) {
    tree.root = apply_setting(tree.root, read_setting(setting, diagnostics), {}, diagnostics);
  }
  ScenarioPlan read = plan_scenario(tree, diagnostics);
  if (!diagnostics.empty()) {
    return std::nullopt;
  }
  ScenarioPlan changed = plan;
  changed.parts = std::move(read.parts);
  changed.controls = std::move(read.controls);
  changed.root = std::move(read.root);
  changed.tree = std::move(read.tree);
  return changed;
}

}  // namespace napkin
