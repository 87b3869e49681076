#include "sim/model/later_fleet.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/ranges.h"
#include "sim/model/autoscaling.h"
#include "sim/model/system_model.h"
#include "sim/model/timeline_moves.h"

namespace napkin {

namespace {

/// The planned entries that happen once and stay, by time.
std::multimap<Time, std::size_t> lasting_changes(const ScenarioPlan& plan, Time until) {
  std::multimap<Time, std::size_t> entries;
  for (std::size_t index = 0; index < plan.keys.timeline.size(); ++index) {
    const TimelineEntry& entry = plan.keys.timeline[index];
    if (entry.kind->traits.is_planned && entry.when.at && *entry.when.at <= until &&
        !entry.when.lasting && !entry.when.every) {
      entries.emplace(*entry.when.at, index);
    }
  }
  return entries;
}

}  // namespace

FleetSizes sizes_at(const SystemModel& model, Time until) {
  const ScenarioPlan& plan = model.plan();
  const std::multimap<Time, std::size_t> entries = lasting_changes(plan, until);
  const std::vector<TimelineMove> moves =
      entries.empty() ? std::vector<TimelineMove>() : moves_of(plan);
  FleetSizes sizes;
  for (const ComponentModel& component : model.components()) {
    const auto address = parse_address(component.name());
    if (entries.empty() || !address || autoscaler_of(plan, component.name()) != nullptr) {
      continue;
    }
    const FleetSize first{.instances = component.instances, .copies = component.copies.value};
    FleetSize size = first;
    for (const auto& [time, index] : entries) {
      const TimelineVerb& verb = *plan.keys.timeline[index].verb;
      const auto move = std::ranges::find_if(moves, [&, entry = index](const TimelineMove& one) {
        return one.entry == entry && one.component == component.name() &&
               !one.plan.size_key.empty();
      });
      if (move != moves.end() && (move->rolled_back_by || move->plan.servers == 0)) {
        continue;  // a split gives the same servers more shards
      }
      if (move != moves.end()) {
        size.instances = size.instances * move->plan.size_after / move->plan.size_before;
        size.copies = move->size_path == component.copies.key ? move->plan.size_after : size.copies;
      } else if (const std::optional<MoveCause> cause = verb.move_at(*address)) {
        const bool is_of_each_shard =
            component.profile().addable_replicas > 0 && !cause->is_of_one_part;
        const std::int64_t shards = is_of_each_shard ? size.instances / size.copies : 1;
        size.instances = std::max(size.instances + shards * cause->added, shards);
        size.copies = is_of_each_shard ? size.instances / shards : size.copies;
      }
      if (const auto cause = verb.move_at(*address); cause && !cause->region.empty()) {
        size.added_in[cause->region] += cause->added;
      }
      if (const std::int64_t cores = verb.parts_of(*address, "core"); cores > 0) {
        size.cores = cores;
      }
    }
    if (size != first) {
      sizes[component.name()] = size;
    }
  }
  return sizes;
}

FleetSizes sizes_after_timeline(const SystemModel& model) {
  return sizes_at(model, kTimeMax);
}

}  // namespace napkin
