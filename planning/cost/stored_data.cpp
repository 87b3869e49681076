#include "planning/cost/stored_data.h"

#include <algorithm>

#include "planning/cost/fleet_bill.h"
#include "sim/base/parse_number.h"
#include "sim/component/component_kind.h"
#include "sim/spec/part_owner.h"

namespace napkin::planning {

namespace {

const KeyInfo* declared_key(const ScenarioPlan::Part& part, std::string_view key) {
  const ComponentKind* const kind = ComponentKinds::find(part.kind);
  return kind == nullptr ? nullptr : kind->keys().find(key);
}

}  // namespace

std::string key_text(const ScenarioPlan::Part& part, std::string_view key) {
  if (const Node written = part.node.at(key)) {
    return written.text();
  }
  const KeyInfo* const info = declared_key(part, key);
  return info == nullptr ? "" : info->default_text.value_or("");
}

std::int64_t instances_in(const ScenarioPlan::Part& part) {
  std::int64_t instances = 1;
  for (const InstanceStep& step : part.plan.profile.instance_steps) {
    instances *= step.count;
  }
  return instances;
}

std::int64_t copies_in(const ScenarioPlan::Part& part) {
  const Profile& profile = part.plan.profile;
  if (profile.instance_steps.size() > 1) {
    return profile.instance_steps.back().count;
  }
  if (profile.are_instances_interchangeable) {
    return instances_in(part);
  }
  std::int64_t in_regions = 0;
  for (const NodeEntry& region : part.node.at("copies").entries()) {
    in_regions += parse_number<std::int64_t>(region.value.text()).value_or(0);
  }
  if (in_regions > 0) {
    return in_regions;
  }
  for (const std::string_view key : {"copies", "n", "replicas"}) {
    const auto copies = parse_number<std::int64_t>(key_text(part, key));
    if (copies && key != profile.instances) {
      return std::min(*copies, instances_in(part));
    }
  }
  return 1;
}

bool has_storage_engine(const ScenarioPlan::Part& part) {
  return declared_key(part, "engine") != nullptr && is_in_system(part);
}

std::string StoredData::name() const {
  return part->name + (keys.is_in_memory ? " (memory)" : " (disk space)");
}

double StoredData::level() const {
  return room ? bytes * static_cast<double>(copies_in(*part)) /
                    (*room * static_cast<double>(instances_in(*part)))
              : 0;
}

std::vector<StoredData> stored_data(const ScenarioPlan& plan, const DataGrowth& growth) {
  std::vector<StoredData> all;
  const PlanningKeys section = planning_keys(plan);
  for (const auto& [name, keys] : section.data) {
    const auto size = static_cast<double>(keys.size);
    const double bytes = keys.adds ? size + static_cast<double>(*keys.adds) * growth.load_months
                                   : size * growth.load;
    for (const ScenarioPlan::Part& part : plan.parts) {
      const double memory = keys.is_in_memory ? memory_of_instance(part) : 0;
      const double room = keys.room ? static_cast<double>(*keys.room) : memory;
      if (names_part(name, part) && !part.plan.profile.instance_steps.empty()) {
        all.push_back({&part, keys, bytes, room > 0 ? std::optional(room) : std::nullopt});
      }
    }
  }
  return all;
}

}  // namespace napkin::planning
