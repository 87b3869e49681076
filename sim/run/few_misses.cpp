#include "sim/run/few_misses.h"

#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "sim/base/hit_percent.h"
#include "sim/base/ranges.h"
#include "sim/measure/verdicts.h"
#include "sim/model/durations.h"
#include "sim/model/steady_loads.h"

namespace napkin {
namespace {

/// The median of Twitter's published caches that mostly serve reads, and the share of new keys that
/// a design should bear.
constexpr double kUsualMissShare = 0.01;
constexpr double kNewShare = 0.02;

/// Fewer keys are probably a closed set, such as a catalogue or settings.
constexpr double kKeysLeast = 100'000;

/// The utilisation that the objectives allow a resource.
double load_limit(const ScenarioPlan& plan,
                  const RunResult& result,
                  const ResourceForecast& resource) {
  double limit = 1;
  for (std::size_t index = 0; index < plan.expectations.size(); ++index) {
    const Measure& measure = plan.expectations[index].measure;
    const ExpectationResult& own = result.expectations[index];
    if (measure.function == "utilisation" && own.comparison.starts_with('<') &&
        resource.part != nullptr && resource.resource == "cores" &&
        measure.target.text() == plan.common_name(*resource.part)) {
      limit = std::min(limit, own.limit);
    }
  }
  return limit;
}

/// Names a resource that only the further misses take beyond its limit; empty if there is none.
std::string harm_by_load(const Traffic& usual, const Traffic& worse, const RunResult& result) {
  const std::vector<ResourceForecast> before = steady_loads(usual).known;
  for (const ResourceForecast& resource : steady_loads(worse).known) {
    const ResourceForecast* const same = find_in(before, resource.name, &ResourceForecast::name);
    const double limit = load_limit(usual.plan(), result, resource);
    if (!resource.rejects && resource.load > limit && (same == nullptr || same->load <= limit)) {
      return resource.load > 1
                 ? resource.name + " would be overloaded"
                 : fmt::format("{} would be {:.0f}% busy", resource.name, 100 * resource.load);
    }
  }
  return {};
}

/// Names a percentile that would then be the time of a miss, if that exceeds its limit.
std::string harm_by_latency(const Traffic& traffic,
                            const Traffic::Cache& cache,
                            const RunResult& result) {
  const ScenarioPlan& plan = traffic.plan();
  const Traffic empty = traffic.with_misses({{cache.name(), 1}});
  const Durations of_hit(traffic, Durations::Unknown::kNever);
  const Durations of_miss(empty, Durations::Unknown::kNever);
  for (std::size_t index = 0; index < plan.expectations.size(); ++index) {
    const Measure& measure = plan.expectations[index].measure;
    const ExpectationResult& own = result.expectations[index];
    const auto is_too_slow = [&](const Traffic::Source& source) {
      return source.profile->to.operation == measure.target.text() &&
             of_hit.mean_duration(source.callee) < own.limit &&
             of_miss.mean_duration(source.callee) > own.limit;
    };
    if (measure.quantile.value_or(0) > 1 - kNewShare && own.comparison.starts_with('<') &&
        std::ranges::any_of(traffic.sources(), is_too_slow)) {
      return own.text + " would be missed";
    }
  }
  return {};
}

}  // namespace

void note_few_misses(const Traffic& traffic,
                     const Traffic::Cache& cache,
                     const CacheFill& fill,
                     RunResult& result) {
  const ScenarioPlan& plan = traffic.plan();
  const Traffic::Source* const users =
      find_in(traffic.sources(), true, [](const Traffic::Source& one) {
        return one.part->plan.profile.load && one.profile->keys &&
               !one.profile->keys->is_constant();
      });
  const auto is_stated = [](const Traffic::Source& one) { return one.profile->states_new_keys; };
  if (cache.profile->hit_ratio || !cache.is_known() || cache.keys < kKeysLeast ||
      fill.miss_share >= kUsualMissShare || users == nullptr || !result.overloads.empty() ||
      std::ranges::any_of(traffic.sources(), is_stated) ||
      find_in(result.expectations, Verdict::kMissed, &ExpectationResult::verdict) != nullptr) {
    return;
  }
  const auto with = [&](double misses) { return traffic.with_misses({{cache.name(), misses}}); };
  std::string harm = harm_by_load(with(fill.miss_share), with(fill.miss_share + kNewShare), result);
  harm = harm.empty() ? harm_by_latency(traffic, cache, result) : harm;
  if (!harm.empty()) {
    const std::string name = cache.common_name(plan);
    result.notices.merge({{notice_of(
        NoticeCode::kFewMisses,
        name,
        worded("{cache} answers {hits} of the reads only because no key is ever new. With 2% new "
               "keys, {harm}; state their share, as in --set {users}.new_keys=2%",
               {{"cache", name},
                {"hits", reports::hit_percent(1 - fill.miss_share)},
                {"harm", harm},
                {"users", plan.common_name(*users->part)}}),
        position_of(cache.part->mark()))}});
  }
}

}  // namespace napkin
