#include "sim/spec/scenario_plan.h"

#include <algorithm>
#include <map>
#include <string_view>

#include <fmt/format.h>

#include "sim/base/ranges.h"

namespace napkin {

const ScenarioPlan::Part* ScenarioPlan::find_part(std::string_view name) const {
  return find_in(parts, name, &Part::name);
}

std::vector<const Measure*> ScenarioPlan::measures() const {
  std::map<std::string, const Measure*> by_text;
  for (const Expectation& expectation : expectations) {
    by_text.emplace(to_text(expectation.measure), &expectation.measure);
  }
  for (const Claim& claim : claims) {
    if (!claim.estimated) {
      by_text.emplace(to_text(claim.measure), &claim.measure);
    }
  }
  if (until) {
    by_text.emplace(to_text(until->measure), &until->measure);
  }
  for (std::size_t index = 0; compared && index < compared->size(); ++index) {
    by_text.emplace(to_text((*compared)[index].measure), &(*compared)[index].measure);
  }
  std::vector<const Measure*> measures;
  measures.reserve(by_text.size());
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

std::vector<std::string> ScenarioPlan::data_centre_names() const {
  std::vector<std::string> names;
  for (const Region& region : regions) {
    if (!region.is_place()) {
      names.push_back(region.name);
    }
  }
  return names;
}

std::vector<ScenarioPlan::Receiver> ScenarioPlan::receivers(std::size_t callee,
                                                            std::size_t region) const {
  if (!parts[callee].population || parts[callee].region == region) {
    return {{.part = callee}};
  }
  std::vector<Receiver> found;
  for (std::size_t index = 0; index < parts.size(); ++index) {
    if (parts[index].population == parts[callee].population) {
      found.push_back({index, *regions[parts[index].region].share});
    }
  }
  return found;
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

LinkOptions line_options(const LineKeys& keys, LinkOptions defaults) {
  if (keys.latency) {
    defaults.latency = *keys.latency;
  }
  if (keys.bandwidth) {
    defaults.bandwidth_bps = *keys.bandwidth;
  }
  defaults.loss = keys.loss;
  defaults.packet_loss = keys.packet_loss;
  defaults.duplicate = keys.duplicate;
  defaults.reorder = keys.reorder;
  defaults.reorder_delay = keys.reorder_delay;
  return defaults;
}

}  // namespace napkin
