#include "teaching/questions/design_variants.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/component/cache_profile.h"
#include "sim/model/system_model.h"
#include "sim/random/math.h"
#include "teaching/questions/design_rules.h"
#include "teaching/questions/outage_round.h"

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

constexpr double kIdsLeast = 10'000;  // a smaller range chooses a bucket or a shard

/// How often the loops around a step repeat it, as for the characters of a code.
double repetitions_of(const SystemModel& model, const std::string& key) {
  double times = 1;
  for (std::size_t at = key.find(".steps["); at != key.npos; at = key.find(".steps[", at + 1)) {
    const auto count =
        parse_quantity(model.value_text(key.substr(0, at) + ".repeat"), QuantityKind::kCount);
    times *= count ? count->value : 1;
  }
  return times;
}

/// The small draws of an operation may form one id together.
bool is_digit_of_id(const Fact<DrawnRange>& draw) {
  return draw.value.high - draw.value.low < kIdsLeast &&
         draw.key.find(".set.") != std::string::npos;
}

/// Shrinks the draws that form one id, until a run meets taken ids if all years would.
void crowd_ranges(const SystemModel& model,
                  const std::vector<Fact<DrawnRange>>& draws,
                  const RoundRequest& request,
                  std::vector<KeyChange>& changes) {
  constexpr double kIdsForEachRecord = 10;
  const Question& question = *request.question;
  const bool is_about_ids = question.rounds.at(request.round).second.ids.has_value();
  const auto width = [](const Fact<DrawnRange>& one) {
    return std::max(one.value.high - one.value.low, 1.0);
  };
  double ids = 1;
  for (const Fact<DrawnRange>& draw : draws) {
    ids *= is_digit_of_id(draw) ? math::pow(width(draw), repetitions_of(model, draw.key))
                                : width(draw);
  }
  if (request.share_of_records >= 1 || !std::isfinite(ids) ||
      ids < (is_about_ids ? 2 : kIdsLeast)) {
    return;
  }
  const double records = question.real.value().data.value_or(RecordKeys()).items;
  const bool repeats = records * records / 2 > ids;
  const double left = std::max(
      request.share_of_records * (repeats ? std::min(ids, kIdsForEachRecord * records) : ids), 1.0);
  for (const Fact<DrawnRange>& draw : draws) {
    // A formula rounds only its result, so a sum of draws shrinks as each of them does.
    const double high =
        draw.value.low + (ids > width(draw) ? width(draw) * left / ids : std::ceil(left));
    changes.push_back({draw.key,
                       fmt::format("{:.{}f}",
                                   std::max(high, draw.value.low * (1 + 1e-15) + 1e-15),
                                   high == std::floor(high) ? 0 : 15)});
  }
}

/// A round begins with empty stores, so a warm cache would have objects that no user wrote.
void empty_the_caches(const ScenarioPlan& design, std::vector<KeyChange>& changes) {
  if (std::ranges::all_of(design.parts,
                          [](const auto& one) { return one.plan.profile.caches.empty(); })) {
    return;
  }
  const SystemModel model(design);
  for (const ComponentModel& component : model.components()) {
    for (const auto& cache : component.profile().caches) {
      const std::string key =
          component.key + (cache->name.empty() ? "" : ".holds." + cache->name) + ".warm";
      if (cache->starts_settled && !cache->hit_ratio &&
          find_in(changes, key, &KeyChange::path) == nullptr) {
        changes.push_back({key, "empty"});
      }
    }
  }
}

}  // namespace

std::vector<KeyChange> changes_for_round(const ScenarioPlan& design, const RoundRequest& request) {
  const Question& question = *request.question;
  const Round& round = question.rounds.at(request.round).second;
  std::vector<KeyChange> changes =
      collected(request.cold_caches, [](const std::string& ttl) { return KeyChange{ttl, "1us"}; });
  empty_the_caches(design, changes);
  const bool is_small = question.real && !request.is_for_bill && !round.times;
  if (!is_small && request.away.empty()) {
    return joined(std::move(changes), request.changes);
  }
  const SystemModel model(design);
  for (const Dependency& dependency : dependencies_of(design, question)) {
    if (dependency.name == request.away) {
      changes = joined(std::move(changes), changes_for_outage(model, question, round, dependency));
    }
  }
  for (const ComponentModel& component : model.components()) {
    if (!is_small || !is_in_design(*component.part, question)) {
      continue;
    }
    shrink_fleet(component, changes);
    if (round.is_after_years) {
      shorten_timers(component.lifetimes, std::chrono::milliseconds(900), changes);
      shorten_timers(component.pauses, std::chrono::milliseconds(1), changes);
      std::map<std::string, std::vector<Fact<DrawnRange>>> by_operation;
      for (const Fact<DrawnRange>& draw : component.draws) {
        by_operation[is_digit_of_id(draw) ? draw.key.substr(0, draw.key.find('[')) : draw.key]
            .push_back(draw);
      }
      for (const auto& [operation, draws] : by_operation) {
        crowd_ranges(model, draws, request, changes);
      }
    }
  }
  return joined(std::move(changes), request.changes);
}

}  // namespace napkin::questions
