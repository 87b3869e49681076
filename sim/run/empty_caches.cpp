#include "sim/run/empty_caches.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/measure/verdicts.h"
#include "sim/model/apart_names.h"
#include "sim/model/steady_caches.h"
#include "sim/model/steady_loads.h"
#include "sim/model/system_model.h"

namespace napkin {
namespace {

/// True if the timeline has cleared or stopped a part of the cache before this time.
bool was_emptied_before(Time end, const Traffic::Cache& cache, const RunResult& result) {
  return std::ranges::any_of(result.timeline, [&](const TimelineEvent& event) {
    return event.since < end && event.components.contains(cache.part->name) &&
           (event.is_fault() ? event.verb.harm == Harm::kStops : event.text.ends_with(".clear"));
  });
}

bool certainly_overflows(const ResourceForecast& resource) {
  return resource.load > 1 && !resource.rejects && !resource.bound.may_be_less;
}

/// The busiest resource that only the misses overload; null if there is none.
const ResourceForecast* overloaded_by_misses(const Traffic::Cache& cache,
                                             const std::vector<ResourceForecast>& usual,
                                             const std::vector<ResourceForecast>& empty) {
  const ResourceForecast* worst = nullptr;
  for (const ResourceForecast& one : empty) {
    const ResourceForecast* const before = find_in(usual, one.name, &ResourceForecast::name);
    // A resource that loads all keys within a second has filled the cache before that matters.
    const bool is_brief = cache.keys > 0 && cache.keys * one.load < cache.reads;
    if (one.load > 1 && !one.rejects && !is_brief && (before == nullptr || before->load <= 1) &&
        (worst == nullptr || one.load > worst->load)) {
      worst = &one;
    }
  }
  return worst;
}

/// True if the objective is missed even with these loads, which are those without any miss.
bool is_missed_with_all_hits(const ScenarioPlan& plan,
                             const ExpectationResult& objective,
                             const std::vector<ResourceForecast>& loads) {
  if (objective.measure.function != "utilisation") {
    return std::ranges::any_of(loads, certainly_overflows);
  }
  return !objective.comparison.starts_with('<') ||
         std::ranges::any_of(loads, [&](const ResourceForecast& one) {
           return one.part != nullptr && one.resource == "cores" && !one.bound.may_be_less &&
                  plan.common_name(*one.part) == objective.measure.target &&
                  one.load > objective.limit;
         });
}

}  // namespace

void note_empty_caches(const Traffic& traffic, RunResult& result) {
  const ScenarioPlan& plan = traffic.plan();
  std::vector<EmptiedCache> caches = emptied_caches(traffic);
  std::erase_if(caches, [&result](const EmptiedCache& one) {
    const Traffic::Cache& cache = *one.cache;
    return !(cache.starts_settled() || cache.profile->first_objects > 0) ||
           was_emptied_before(kTimeMax, cache, result);
  });
  if (caches.empty() || !result.overloads.empty()) {
    return;
  }
  const std::vector<ResourceForecast> usual = steady_loads(traffic).known;
  for (const auto& [cache, misses] : caches) {
    const std::vector<ResourceForecast> empty = steady_loads(traffic.with_misses(misses)).known;
    if (const ResourceForecast* const full = overloaded_by_misses(*cache, usual, empty)) {
      const std::string name = cache->common_name(plan);
      const std::string& held = cache->profile->name;
      const bool is_of_cores = full->part != nullptr && full->resource == "cores";
      result.notices.add(
          NoticeCode::kEmptyCache,
          name,
          worded(
              "If {cache} is ever empty, its misses overload {resource}, with {load_percent:.0f}% "
              "of its capacity. To test that: --set {key}=empty",
              {{"cache", name},
               {"resource", is_of_cores ? plan.common_name(*full->part) : full->name},
               {"load_percent", 100 * full->load},
               {"key",
                SystemModel(plan).of(*cache->part).key + (held.empty() ? "" : ".holds." + held) +
                    ".warm"}}),
          position_of(cache->part->mark()));
    }
  }
}

void withhold_misses_while_filling(const Traffic& traffic,
                                   const Traffic::Cache& cache,
                                   const Notice& notice,
                                   RunResult& result) {
  constexpr double kNegligibleShare = 0.02;  // of a window
  // A cache that does not evict gets worse when it has filled.
  if (!cache.profile->evicts ||
      find_in(result.expectations, Verdict::kMissed, &ExpectationResult::verdict) == nullptr) {
    return;
  }
  const ScenarioPlan& plan = traffic.plan();
  const std::set<std::string> apart = names_apart_from(traffic, cache.part->name);
  const std::vector<ResourceForecast> least =
      steady_loads(traffic.with_misses({{cache.name(), 0}})).known;
  const CacheRules& rules = cache.profile->rules;
  for (std::size_t index = 0; index < plan.expectations.size(); ++index) {
    ExpectationResult& objective = result.expectations[index];
    const MeasureName& measure = objective.measure;
    const Time until = measure.until.value_or(result.duration);
    const double since = to_seconds(measure.since.value_or(result.warm_up));
    // A cache has filled after one time to live, unless an overload has held it back.
    const bool has_filled =
        rules.ttl_seconds > 0 && !rules.renews_on_read && result.overloads.empty() &&
        rules.ttl_seconds <= since + kNegligibleShare * (to_seconds(until) - since);
    if (objective.verdict == Verdict::kMissed && !has_filled && !is_about_correctness(objective) &&
        measure.function != "lost" && !apart.contains(measure.target) &&
        !was_emptied_before(until, cache, result) &&
        !is_missed_with_all_hits(plan, objective, least)) {
      objective.verdict = Verdict::kInconclusive;
      objective.reason = notice.text;
      objective.times_longer = 0;
      objective.invalid = notice.code;
    }
  }
}

}  // namespace napkin
