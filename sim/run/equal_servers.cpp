#include "sim/run/equal_servers.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "sim/base/ranges.h"
#include "sim/model/steady_loads.h"
#include "sim/random/math.h"
#include "sim/stats/phases.h"

namespace napkin {

namespace {

using EqualResources = std::vector<ResourceResult*>;

/// Of the busy time of an instance, for one request. It is 2 for exponential work.
constexpr double kVarianceOfWork = 3;

double mean_of_values(const std::vector<double>& values) {
  double sum = 0;
  for (const double value : values) {
    sum += value;
  }
  return sum / static_cast<double>(values.size());
}

/// The distance of a value from the mean, in standard deviations. `variance` is relative to the
/// square of the mean. The roots of the values are nearly normal, also for small counts.
double deviation_of(double value, double mean, double variance) {
  return 2 * std::abs(std::sqrt(value / mean) - 1) / std::sqrt(variance);
}

/// Chance seldom takes the farthest of so many values beyond this deviation.
double largest_deviation(double values) {
  constexpr double kMargin = 0.8;
  return std::sqrt(2 * math::log(values)) + kMargin;
}

/// The simulated requests of the first replication.
double simulated_requests(const ResourceResult& resource, const RunResult& result) {
  return load_in(resource, {result.warm_up, result.duration}).arrived *
         to_seconds(result.simulated()) / to_seconds(result.duration);
}

/// Requests that choose their instance at random have Poisson counts.
bool differ_by_chance(const EqualResources& group, double use, const RunResult& result) {
  const std::vector<double> counts =
      collected(group, [&](const ResourceResult* one) { return simulated_requests(*one, result); });
  const double count = mean_of_values(counts);
  const auto size = static_cast<double>(group.size());
  double farthest = 0;
  double spread = 0;
  for (std::size_t index = 0; index < group.size() && count > 0; ++index) {
    const double of_count = deviation_of(counts[index], count, 1 / count);
    const double of_work =
        deviation_of(group[index]->utilisation, use, kVarianceOfWork / count / result.replications);
    farthest = std::max({farthest, of_count, of_work});
    spread += of_count * of_count / size;
  }
  return count > 0 && farthest <= largest_deviation(size) && spread <= 1 + 3 * std::sqrt(2 / size);
}

/// The mean load of a group; nothing if it has no equals, or they differ by more than chance. One
/// resource may stand for the busiest of several, such as the partitions of a queue.
std::optional<PooledLoad> pool_of(const EqualResources& group, const RunResult& result) {
  const PooledLoad mean{
      mean_of_values(collected(group, [](const auto* one) { return one->utilisation; })),
      mean_of_values(collected(group, [](const auto* one) { return one->demand; }))};
  if (group.size() > 1) {
    return mean.utilisation > 0 && differ_by_chance(group, mean.utilisation, result)
               ? std::optional(mean)
               : std::nullopt;
  }
  const ResourceResult& busiest = *group.front();
  const double times = busiest.share_of_work * busiest.key.value;
  const double count = times > 1 ? simulated_requests(busiest, result) / times : 0;
  return count > 0 && deviation_of(times, 1, 1 / count) <= largest_deviation(busiest.key.value)
             ? std::optional(PooledLoad{mean.utilisation / times, mean.demand / times})
             : std::nullopt;
}

/// False if the resource has had trouble of its own.
bool is_ordinary(const ResourceResult* resource) {
  const std::optional<Phase> full = hidden_phase(*resource);
  return resource->exhaustion == Exhaustion::kWaits && resource->refused == 0 &&
         (!full || full->until - full->since < 1s);
}

/// A short run may be too noisy to show the instance with the most popular key.
bool has_busier_instance(const std::vector<ResourceForecast>& forecasts,
                         const std::string& component,
                         const ResourceResult& resource,
                         double mean) {
  constexpr double kClearlyBusier = 1.1;
  return std::ranges::any_of(forecasts, [&](const ResourceForecast& one) {
    return one.part != nullptr && one.part->name == component && one.resource == resource.name &&
           !one.servers && one.load > kClearlyBusier * mean;
  });
}

}  // namespace

void pool_equal_servers(const ScenarioPlan& plan, RunResult& result) {
  if (!result.steady || !result.overloads.empty() || result.duration <= result.warm_up) {
    return;
  }
  std::optional<std::vector<ResourceForecast>> forecasts;
  for (ComponentResult& component : result.components) {
    std::map<std::tuple<std::string, std::string, std::int64_t>, EqualResources> groups;
    for (InstanceResult& instance : component.instances) {
      for (ResourceResult& resource : instance.resources) {
        groups[{instance.label, resource.name, resource.capacity}].push_back(&resource);
      }
    }
    for (const auto& [kind, group] : groups) {
      const std::optional<PooledLoad> pool = pool_of(group, result);
      if (!pool || !std::ranges::all_of(group, is_ordinary)) {
        continue;
      }
      if (!forecasts) {
        forecasts = steady_loads(Traffic(plan)).known;
      }
      if (!has_busier_instance(*forecasts, component.name, *group.front(), pool->utilisation)) {
        std::ranges::for_each(group, [&pool](ResourceResult* one) { one->pool = pool; });
      }
    }
  }
}

}  // namespace napkin
