#include "planning/settled_start.h"

#include <algorithm>

#include <fmt/format.h>

#include "planning/changing_load.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/first_traffic.h"
#include "sim/model/steady_caches.h"
#include "sim/model/steady_loads.h"

namespace napkin::planning {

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
  std::vector<EmptyCacheLimit> limits;
  const Traffic later = traffic.with_sizes(sizes_after_timeline(model));
  for (const auto& [cache, misses] : emptied_caches(traffic)) {
    const std::string name =
        model.of(*cache->part).key + cache->name().substr(cache->part->name.size());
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
