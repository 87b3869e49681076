#include "planning/settled_start.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "planning/changing_load.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/first_traffic.h"
#include "sim/model/steady_loads.h"

namespace napkin::planning {
namespace {

/// The smallest fleet that has each written instance that an event names.
double named_size(const ScenarioPlan& plan, const ComponentModel& fleet) {
  for (std::int64_t size = fleet.instances; size > 0 && !plan.keys.timeline.empty(); --size) {
    const std::string last = fleet.address_of(size - 1);
    if (std::ranges::any_of(plan.keys.timeline, [&last](const TimelineEntry& one) {
          return is_among(last, one.verb->target());
        })) {
      return static_cast<double>(size);
    }
  }
  return 0;
}

}  // namespace

std::vector<std::string> settled_sizes(const ScenarioPlan& plan) {
  if (plan.controls.empty()) {
    return {};
  }
  const Traffic first(plan, [](const LoadShape& load, const Profile::Source& source) {
    return rate_without_spikes(load, source, Time{0});
  });
  const SystemModel model(plan);
  std::map<std::string, double> sizes;  // the copies in several regions may share a key
  std::map<std::string, bool> are_changed;
  for (const ComponentModel& component : model.components()) {
    const Control* const control = autoscaler_of(plan, component.name());
    if (control == nullptr || !control->keep || component.sizes.empty()) {
      continue;
    }
    const double size =
        std::max(first.instances(*component.part).times, named_size(plan, component));
    if (const Fact<double>& written = component.sizes.front(); !written.key.empty()) {
      are_changed[written.key] = are_changed[written.key] || size != written.value;
      sizes[written.key] = std::max(sizes[written.key], size);
    }
  }
  std::erase_if(sizes, [&](const auto& one) { return !are_changed[one.first]; });
  return collected(sizes,
                   [](const auto& one) { return fmt::format("{}={:.0f}", one.first, one.second); });
}

std::vector<std::string> settled_settings(const ScenarioPlan& plan) {
  std::vector<std::string> settings = settled_sizes(plan);
  const Traffic traffic = first_traffic(plan);
  const SystemModel model(plan);
  for (const Traffic::Cache& cache : traffic.caches()) {
    const CacheProfile& own = *cache.profile;
    if (cache.contents && !own.starts_settled && !own.hit_ratio) {
      add_once(settings,
               model.of(*cache.part).key + (own.name.empty() ? "" : ".holds." + own.name) +
                   ".warm=settled");
    }
  }
  return settings;
}

Notices cold_start_notices(const RunResult& written,
                           const RunResult& settled,
                           const std::vector<std::string>& settings) {
  Notices notices;
  for (const ExpectationResult& objective : written.expectations) {
    const auto* const later =
        find_in(settled.expectations, objective.text, &ExpectationResult::text);
    const bool is_missed_later = objective.invalid == NoticeCode::kLaterOverload;
    if ((objective.verdict == Verdict::kMissed || is_missed_later) && later != nullptr &&
        later->verdict == Verdict::kMet) {
      notices.add(
          {NoticeCode::kColdStart,
           objective.text,
           fmt::format(
               "{} {}. It is met in the steady state: --set {}",
               is_missed_later ? "Some time after a cold start, the system misses"
               : find_in(written.episodes, EpisodeState::kLasting, &Episode::state) != nullptr
                   ? "After a cold start, the system does not recover, and misses"
                   : "Only the start of the run misses",
               objective.text,
               fmt::join(settings, " --set ")),
           objective.position});
    }
  }
  return notices;
}

std::vector<EmptyCacheLimit> empty_cache_limits(const ScenarioPlan& plan, double load) {
  const Traffic traffic = Traffic::at_peak(plan);
  const SystemModel model(plan);
  std::map<std::string, std::map<std::string, double>> copies;  // these are emptied together
  for (const Traffic::Cache& cache : traffic.caches()) {
    if (cache.reads > 0) {
      copies[model.of(*cache.part).key + cache.name().substr(cache.part->name.size())]
            [cache.name()] = 1;
    }
  }
  std::vector<EmptyCacheLimit> limits;
  const Traffic later = traffic.with_sizes(sizes_after_timeline(model));
  for (auto& [name, misses] : copies) {
    // The next cache has only the objects of its usual load.
    for (const Traffic::Cache& other : traffic.caches()) {
      if (other.is_known()) {
        misses.try_emplace(other.name(), other.fetch_share);
      }
    }
    if (const std::vector<FullResource> full = joined(first_full(traffic.with_misses(misses), 1),
                                                      first_full(later.with_misses(misses), 1));
        !full.empty()) {
      const auto [resource, times] = std::ranges::min(full, {}, &FullResource::times);
      limits.push_back(
          {name, resource.name, load * times, resource.rejects && resource.resource == "limit"});
    }
  }
  std::ranges::sort(
      limits, {}, [](const EmptyCacheLimit& one) { return std::pair(one.load, one.cache); });
  return limits;
}

}  // namespace napkin::planning
