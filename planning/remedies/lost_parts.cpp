#include "planning/remedies/lost_parts.h"

#include <algorithm>

#include "planning/settled_start.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/autoscaling.h"
#include "sim/model/system_model.h"
#include "sim/spec/part_owner.h"

namespace napkin::planning {

std::vector<LostPart> lost_parts(const ScenarioPlan& plan, const RunResult& result) {
  constexpr double kFirst = 100;
  const SystemModel model(plan);
  std::vector<LostPart> lost;
  for (const Cause& cause : result.causes) {
    const ComponentModel* const part = model.find(cause.component);
    const Fact<std::int64_t> copies = part == nullptr ? Fact<std::int64_t>() : copies_of(*part);
    if (part == nullptr || !cause.event || !is_among(cause.event->name, "kill crash") ||
        !cause.event->components.contains(cause.component) || !is_in_system(*part->part) ||
        copies.key.empty() || is_overridden(model, copies.key) ||
        plan.common_name(*part->part) != part->name() ||
        find_in(lost, part->name(), &LostPart::component) != nullptr) {
      continue;
    }
    const std::string& target = cause.event->target;
    const bool is_whole = target == part->name() || (target.starts_with(part->name() + ".shard[") &&
                                                     target.find(']') + 1 == target.size());
    const auto is_own = [&](const std::string& host) {
      return host.starts_with(part->name() + "[") || host.starts_with(part->name() + ".shard[");
    };
    const std::string& key = copies.key;
    if (copies.value == 1 || is_whole ||
        std::ranges::count_if(cause.event->hosts, is_own) >= part->instances) {
      lost.push_back(
          {part->name(),
           copies.value == 1,
           is_whole,
           {.path = key,
            .values = {model.value_text(part->key + ".replication") == "raft" ? "3" : "2"},
            .relieves = "the loss of an instance",
            .is_hardware = true,
            .is_of_cause = true,
            .weight = kFirst,
            .key = key,
            .present = "1"}});
      add_servers_for_copies(*part, lost.back().replica);
    }
  }
  return lost;
}

}  // namespace napkin::planning
