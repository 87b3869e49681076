#include "sim/model/system_model.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/yaml/yaml_text.h"

namespace napkin {

namespace {

Node at_path(Node node, std::string_view path) {
  while (!path.empty()) {
    std::string_view step = take_until(path, ".");
    node = node.at(take_until(step, "["));
    while (!step.empty()) {
      std::string_view item = take_until(step, "[");
      const auto index = parse_number<std::size_t>(take_until(item, "]"));
      node = index && *index < node.items().size() ? node.items()[*index] : Node();
    }
  }
  return node;
}

}  // namespace

SystemModel::SystemModel(const ScenarioPlan& plan) : plan_(plan) {
  const PartIndex parts = plan.part_index();
  components_ = collected(
      plan.parts, [&](const ScenarioPlan::Part& part) { return model_of(plan, parts, part); });
  // A quiet timeout ends only the connections of devices, so it delays nothing without them.
  const auto has_devices = [](const ComponentModel& one) { return one.profile().has_connections; };
  if (std::ranges::none_of(components_, has_devices)) {
    for (ComponentModel& component : components_) {
      std::erase_if(component.delays, [&component](const Fact<Duration>& delay) {
        return delay.key == component.key + ".quiet_timeout";
      });
    }
  }
}

const ComponentModel& SystemModel::of(const ScenarioPlan::Part& part) const {
  return components_.at(static_cast<std::size_t>(&part - plan_.parts.data()));
}

const ComponentModel* SystemModel::find(std::string_view name) const {
  return find_in(components_, name, &ComponentModel::name);
}

std::vector<const LoadShape*> SystemModel::loads() const {
  std::vector<const LoadShape*> loads;
  std::set<std::string> seen;
  for (const ComponentModel& component : components_) {
    if (component.load && seen.insert(component.key).second) {
      loads.push_back(&*component.load);
    }
  }
  return loads;
}

std::vector<KeyChange> SystemModel::without_spikes() const {
  std::vector<KeyChange> changes;
  for (const LoadShape* const load : loads()) {
    if (!load->spikes.empty()) {
      changes.push_back(load->with_spikes({}));
    }
  }
  return changes;
}

std::optional<SystemModel::Parameter> SystemModel::find_parameter(const std::string& name) const {
  if (const Node value = plan_.root.at("params").at(name)) {
    return Parameter{"params." + name, value};
  }
  const Node value = name.empty() ? Node() : at_path(plan_.root.at("workload"), name);
  return value ? std::optional(Parameter{"workload." + name, value}) : std::nullopt;
}

std::vector<std::string> SystemModel::parameter_names(bool with_workload) const {
  const Node params = plan_.root.at("params");
  const Node workload = with_workload ? plan_.root.at("workload") : Node();
  std::vector<std::string> names = collected(params.entries(), &NodeEntry::key);
  for (const NodeEntry& entry : workload.entries()) {
    if (entry.value.is_scalar()) {
      names.push_back(entry.key);
    }
  }
  return names;
}

std::string SystemModel::value_text(const std::string& path) const {
  const Node& root = plan_.root;
  for (const Node& start : {root, root.at("params"), root.at("components"), root.at("groups")}) {
    if (const Node value = at_path(start, path); value.is_scalar()) {
      return value.text();
    }
  }
  const std::size_t dot = path.rfind('.');
  const std::string entry = path.substr(0, dot);
  for (const ComponentModel& component : components_) {
    const ComponentKind* const kind = ComponentKinds::find(component.part->kind);
    if (kind != nullptr && (entry == component.key || entry == component.part->path)) {
      const KeyInfo* const key = kind->keys().find(path.substr(dot + 1));
      return key == nullptr ? "" : key->default_text.value_or("");
    }
  }
  return "";
}

bool SystemModel::has_components_of(const SystemModel& other) const {
  // A name such as `send.peak` has the same text at each load.
  const auto text = [](const ScenarioPlan::Part& part) {
    const Profile& profile = part.plan.profile;
    const LoadShape load = profile.load.value_or(LoadShape{});
    return std::tuple(yaml_text(part.node),
                      collected(profile.sources, &Profile::Source::per_second),
                      collected(load.curve, &LoadShape::Point::rate),
                      load.scale.value);
  };
  return std::ranges::equal(plan_.parts, other.plan_.parts, {}, text, text);
}

std::vector<std::string> zones_of(const ScenarioPlan::Region& region) {
  std::vector<std::string> zones;
  zones.reserve(static_cast<std::size_t>(region.keys.zones));
  for (std::int64_t zone = 0; zone < region.keys.zones; ++zone) {
    zones.push_back(fmt::format("{}.zone[{}]", region.name, zone));
  }
  return zones;
}

std::vector<std::string> settings_of(const std::vector<KeyChange>& changes) {
  return collected(changes, &KeyChange::text);
}

}  // namespace napkin
