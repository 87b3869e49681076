#include "teaching/questions/design_variants.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/model/system_model.h"
#include "teaching/questions/design_rules.h"

namespace napkin::questions {

namespace {

/// A tenth of its servers, but enough of them for its copies and for three zones.
void shrink_fleet(const ComponentModel& component, std::vector<KeyChange>& changes) {
  constexpr double kZones = 3;
  constexpr double kPartitionsLeast = 256;  // they limit the work in progress
  const Profile& profile = component.profile();
  const auto copies = profile.are_instances_interchangeable ? 1 : component.copies.value;
  // Stand-ins exist only on a ring with more nodes than copies.
  const bool is_ring = component.is_database && profile.instance_steps.size() == 1;
  const double servers = std::max(kZones, static_cast<double>(copies)) * (is_ring ? 2 : 1);
  for (const Fact<double>& size : component.sizes) {
    const double least = &size == &component.sizes.front() ? servers : kPartitionsLeast;
    if (size.is_written && !size.key.empty() && size.value > least) {
      changes.push_back(
          {size.key, fmt::format("{:.0f}", std::max(least, std::ceil(size.value / 10)))});
    }
  }
}

void shorten_timers(const std::vector<Fact<std::optional<Duration>>>& timers,
                    Duration most,
                    std::vector<KeyChange>& changes) {
  for (const auto& timer : timers) {
    if (timer.value.value_or(kNever) > most) {
      changes.push_back({timer.key, format_quantity(most)});
    }
  }
}

void crowd_ranges(const ComponentModel& component,
                  double share,
                  const Round& round,
                  std::vector<KeyChange>& changes) {
  constexpr double kIdsLeast = 10'000;  // a smaller range chooses a bucket or a shard
  for (const Fact<DrawnRange>& draw : component.draws) {
    if (const double ids = draw.value.high - draw.value.low;
        (round.ids || ids >= kIdsLeast) && share < 1) {
      changes.push_back({draw.key, fmt::format("{:.0f}", draw.value.low + std::ceil(ids * share))});
    }
  }
}

}  // namespace

std::vector<KeyChange> changes_for_round(const ScenarioPlan& design, const RoundRequest& request) {
  const Question& question = *request.question;
  const Round& round = question.rounds.at(request.round).second;
  std::vector<KeyChange> changes =
      collected(request.cold_caches, [](const std::string& ttl) { return KeyChange{ttl, "1us"}; });
  if (!question.real || request.is_for_bill || round.times) {
    return changes;
  }
  const SystemModel model(design);
  for (const ComponentModel& component : model.components()) {
    if (!is_in_design(*component.part, question)) {
      continue;
    }
    shrink_fleet(component, changes);
    if (round.is_after_years) {
      shorten_timers(component.lifetimes, std::chrono::milliseconds(900), changes);
      shorten_timers(component.pauses, std::chrono::milliseconds(1), changes);
      crowd_ranges(component, request.share_of_records, round, changes);
    }
  }
  return changes;
}

}  // namespace napkin::questions
