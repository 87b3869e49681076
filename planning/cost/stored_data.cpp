#include "planning/cost/stored_data.h"

#include <algorithm>

#include "sim/model/system_model.h"

namespace napkin::planning {

std::string StoredData::name() const {
  return part->name + (keys.is_in_memory ? " (memory)" : " (disk space)");
}

double StoredData::level() const {
  return room ? bytes * static_cast<double>(copies) / (*room * static_cast<double>(instances)) : 0;
}

std::vector<StoredData> stored_data(const ScenarioPlan& plan, const DataGrowth& growth) {
  std::vector<StoredData> all;
  const SystemModel model(plan);
  const PlanningKeys section = planning_keys(plan);
  for (const auto& [name, keys] : section.data) {
    const auto size = static_cast<double>(keys.size);
    const double bytes = keys.adds ? size + static_cast<double>(*keys.adds) * growth.load_months
                                   : size * growth.load;
    for (const ScenarioPlan::Part& part : plan.parts) {
      const double memory = keys.is_in_memory ? model.of(part).memory_bytes() : 0;
      const double room = keys.room ? static_cast<double>(*keys.room) : memory;
      if (names_part(name, part) && !part.plan.profile.instance_steps.empty()) {
        all.push_back({&part,
                       keys,
                       bytes,
                       room > 0 ? std::optional(room) : std::nullopt,
                       model.of(part).instances,
                       model.of(part).copies.value});
      }
    }
  }
  return all;
}

}  // namespace napkin::planning
