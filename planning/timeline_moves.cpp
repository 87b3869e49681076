#include "planning/timeline_moves.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "sim/base/numbers.h"
#include "sim/model/component_model.h"

namespace napkin::planning {

std::string TimelineMove::setting_for(double rate) const {
  return rate_path + "=" + reports::with_prefix(rate / plan.streams) + "B/s";
}

std::vector<TimelineMove> moves_of(const ScenarioPlan& plan) {
  std::multimap<Time, std::size_t> entries;
  for (std::size_t index = 0; index < plan.keys.timeline.size(); ++index) {
    const TimelineEntry& entry = plan.keys.timeline[index];
    // The copy after a fault begins when the server is back.
    if (const bool is_planned = entry.kind->traits.is_planned;
        entry.when.at && (is_planned || entry.when.lasting)) {
      entries.emplace(
          add_saturating(*entry.when.at, is_planned ? 0s : entry.when.lasting.value_or(0s)), index);
    }
  }
  std::vector<TimelineMove> moves;
  std::map<std::string, MovedSizes> sizes;
  for (const auto& [time, index] : entries) {
    for (const ScenarioPlan::Part& part : plan.parts) {
      const auto address = parse_address(part.name);
      std::optional<MoveCause> cause = address && part.plan.profile.plan_move
                                           ? plan.keys.timeline[index].verb->move_at(*address)
                                           : std::nullopt;
      if (cause) {
        cause->stated_bytes = part.plan.profile.stated_bytes;
      }
      const std::optional<PlannedMove> move =
          cause ? part.plan.profile.plan_move(*cause, sizes[part.name]) : std::nullopt;
      if (!cause || !move) {
        continue;
      }
      sizes[part.name][move->size_key] = move->size_after;
      const std::string key = model_of(plan, plan.part_index(), part).key + ".";
      moves.push_back({index,
                       time,
                       part.name,
                       *move,
                       (cause->keys.has_value() ? fmt::format("timeline[{}].with.", index) : key) +
                           move->rate_key,
                       move->size_key.empty() ? "" : key + move->size_key});
    }
  }
  return moves;
}

}  // namespace napkin::planning
