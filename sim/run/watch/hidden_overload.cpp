#include "sim/run/watch/hidden_overload.h"

#include <algorithm>
#include <string>

#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/model/forecast.h"
#include "sim/model/steady_loads.h"
#include "sim/model/traffic.h"
#include "sim/stats/fullness.h"

namespace napkin {

namespace {

/// True if the run shows an overload, but too small a one for its failures: timeouts have cut the
/// arrivals down to the capacity.
bool understates_overload(const RunResult& result) {
  constexpr double kSlightLoad = 1.1;
  constexpr double kMostFail = 0.5;
  const std::optional<Overload>& overload = result.bottleneck->overload;
  return overload && overload->load < kSlightLoad &&
         overload->component != result.bottleneck->component &&
         std::ranges::any_of(
             result.operations,
             [](const OperationResult& operation) {
               return operation.tally.error_ratio() > kMostFail;
             });
}

}  // namespace

std::optional<Overload> hidden_overload(const ScenarioPlan& plan, const RunResult& result) {
  if (!result.bottleneck || !(result.bottleneck->is_unsure || understates_overload(result))) {
    return std::nullopt;
  }
  const Bottleneck& full = *result.bottleneck;
  Overload overload{.address = full.address,
                    .component = full.component,
                    .since = result.warm_up,
                    .resource = full.resource};
  const ComponentResult& owner =
      *find_in(result.components, full.component, &ComponentResult::name);
  double level = full.level;
  if (const auto* const instance =
          find_in(owner.instances, full.address, &InstanceResult::address)) {
    const auto* const resource = find_in(instance->resources, full.resource, &ResourceResult::name);
    level = resource == nullptr ? level : std::max(level, taken_share(*resource));
    if (resource != nullptr && resource->credits_end && *resource->credits_end < result.duration) {
      overload.since = std::max(overload.since, *resource->credits_end);
    }
  }
  if (!is_full(level)) {
    return std::nullopt;
  }
  const auto consider = [&overload](double load, double requests_per_second) {
    if (load > overload.load) {
      overload.load = load;
      overload.arrivals_per_second = requests_per_second;
      overload.capacity_per_second = requests_per_second / load;
    }
  };
  const auto instances = static_cast<double>(owner.instances.size());
  for (const ResourceForecast& resource : steady_loads(Traffic(plan)).known) {
    if (resource.bound.may_be_less) {
      continue;
    }
    if (resource.servers && resource.part->name == full.component && resource.resource == "cores" &&
        full.resource == "cores") {
      consider(resource.load,
               resource.requests_per_second / static_cast<double>(resource.servers->instances));
    } else if (resource.name == full.component + "." + full.resource) {
      consider(resource.load, resource.requests_per_second / instances);
    } else if (resource.name == full.address + "." + full.resource) {
      consider(resource.load, resource.requests_per_second);
    }
  }
  return overload.load > 1 ? std::optional(overload) : std::nullopt;
}

void count_whole_requests(const ScenarioPlan& plan, RunResult& result) {
  constexpr double kNoise = 1.15;
  if (!result.steady || find_in(result.overloads, "cores", &Overload::resource) == nullptr) {
    return;
  }
  const Traffic traffic(plan);
  for (const ForecastLoad& cores : forecast_loads(traffic)) {
    Overload* const overload = find_in(result.overloads, cores.part->name, &Overload::component);
    const double requests = cores.requests_per_second / static_cast<double>(cores.instances);
    if (overload != nullptr && overload->resource == "cores" && cores.load > overload->load &&
        overload->arrivals_per_second > kNoise * requests) {
      overload->load = cores.load;
      overload->arrivals_per_second = requests;
      overload->capacity_per_second = requests / cores.load;
    }
  }
}

}  // namespace napkin
