#include "sim/run/scenario_plan.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sim/analysis/forecast.h"
#include "sim/base/nearest_name.h"
#include "sim/base/ranges.h"
#include "sim/run/measure_targets.h"
#include "sim/run/part_reader.h"
#include "sim/run/plan_checks.h"
#include "sim/timeline/timeline_check.h"

namespace napkin {

namespace {

void check_links(const ScenarioPlan& plan, Diagnostics& diagnostics) {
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
  constexpr std::string_view kExample = "(send_message)";
  std::string own;
  for (const ScenarioPlan::Part& part : plan.parts) {
    const std::vector<std::string>& measured = part.plan.profile.measured;
    own = own.empty() && !measured.empty() ? "(" + measured.front() + ")" : own;
  }
  Diagnostics mistakes;
  std::vector<Expectation> objectives = read_expectations(plan.keys.expect, mistakes);
  for (Diagnostic mistake : mistakes.sorted()) {
    const std::size_t place = mistake.hint.find(kExample);
    if (place != std::string::npos && !own.empty()) {
      mistake.hint.replace(place, kExample.size(), own);
    }
    diagnostics.add(std::move(mistake));
  }
  return objectives;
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
  const std::size_t mistakes_before = diagnostics.count();
  read_parts(plan, context);
  const bool parts_are_sound = diagnostics.count() == mistakes_before;
  plan.expectations = read_objectives(plan, diagnostics);
  plan.claims = plan.keys.claims;
  read_claimed_values(plan.claims, context);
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
    check_memory(plan, diagnostics);
    check_circles(plan, diagnostics);
  }
  if (plan.keys.run.warm_up.length >= plan.keys.run.duration && diagnostics.empty()) {
    diagnostics.error(plan.root.at("run"),
                      "the warm-up leaves nothing to measure",
                      "make warm_up shorter than duration");
  }
}

}  // namespace

const ScenarioPlan::Part* ScenarioPlan::find_part(std::string_view name) const {
  return find_in(parts, name, &Part::name);
}

std::vector<const Measure*> ScenarioPlan::measures() const {
  std::map<std::string, const Measure*> by_text;
  for (const Expectation& expectation : expectations) {
    by_text.emplace(to_text(expectation.measure), &expectation.measure);
  }
  for (const Claim& claim : claims) {
    by_text.emplace(to_text(claim.measure), &claim.measure);
  }
  if (until) {
    by_text.emplace(to_text(until->measure), &until->measure);
  }
  std::vector<const Measure*> measures;
  for (const auto& [text, measure] : by_text) {
    measures.push_back(measure);
  }
  return measures;
}

std::vector<std::string> ScenarioPlan::part_names() const {
  return collected(parts, &Part::name);
}

std::vector<std::string> ScenarioPlan::region_names() const {
  return collected(regions, &Region::name);
}

PartIndex ScenarioPlan::part_index() const {
  PartIndex index;
  for (const Part& part : parts) {
    index.add(part.name, regions[part.region].name);
  }
  return index;
}

std::string ScenarioPlan::mean_withheld(const std::string& operation) const {
  const auto has_none = [](const Part& part) { return part.laws_without_variance.empty(); };
  if (std::ranges::all_of(parts, has_none)) {
    return {};
  }
  const PartIndex names = part_index();
  std::vector<const Part*> reached;
  const auto reach = [&reached](const Part* part) {
    if (part != nullptr && std::ranges::find(reached, part) == reached.end()) {
      reached.push_back(part);
    }
  };
  for (const Part& part : parts) {
    const std::vector<std::string>& measured = part.plan.profile.measured;
    if (std::ranges::find(measured, operation) != measured.end()) {
      reach(&part);
    }
  }
  const std::size_t sources = reached.size();
  for (std::size_t index = 0; index < reached.size(); ++index) {
    const Part& part = *reached[index];
    const std::vector<const CallReference*> references = part.plan.profile.references();
    // The distributions of clients set the times of requests, not of replies.
    const bool is_caller = index < sources && !references.empty();
    if (!is_caller && !has_none(part)) {
      return fmt::format("the distribution {} of {} has no variance",
                         part.laws_without_variance.front(),
                         part.name);
    }
    for (const CallReference* const reference : references) {
      const std::optional<std::size_t> callee = names.resolve(reference->component, scope_of(part));
      reach(callee ? &parts[*callee] : nullptr);
    }
  }
  return {};
}

ScenarioPlan plan_scenario(const ScenarioTree& tree, Diagnostics& diagnostics) {
  ScenarioPlan plan;
  plan.root = tree.root;
  if (tree.root) {
    try {
      read_plan(tree, plan, diagnostics);
    } catch (const TooManyMistakes&) {
      // Report only the mistakes found so far.
    }
  }
  const std::vector<Diagnostic>& found = diagnostics.warnings();
  plan.warnings.insert(plan.warnings.end(), found.begin(), found.end());
  return plan;
}

LinkOptions line_options(const LineKeys& keys, LinkOptions defaults) {
  if (keys.latency) {
    defaults.latency = *keys.latency;
  }
  if (keys.bandwidth) {
    defaults.bandwidth_bps = *keys.bandwidth;
  }
  defaults.loss = keys.loss;
  defaults.duplicate = keys.duplicate;
  defaults.reorder = keys.reorder;
  defaults.reorder_delay = keys.reorder_delay;
  return defaults;
}

}  // namespace napkin
