#include "planning/capacity/part_limits.h"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "sim/measure/result_queries.h"
#include "sim/model/forecast.h"
#include "sim/model/steady_loads.h"

namespace napkin::planning {

namespace {

constexpr std::string_view kLog = "log";

PartLimit::Arithmetic arithmetic_of(const ForecastLoad& forecast) {
  return {forecast.requests_per_second, forecast.work_seconds_per_second, forecast.cores()};
}

/// Leaves out logs, which have lines of their own.
std::optional<BusiestInstance> busiest_besides_logs(const ComponentResult& component) {
  std::optional<BusiestInstance> found;
  for (const InstanceResult& instance : component.instances) {
    for (const ResourceResult& resource : instance.resources) {
      if (resource.name != kLog &&
          (!found || taken_share(resource) > taken_share(*found->resource))) {
        found = {&instance, &resource};
      }
    }
  }
  return found;
}

}  // namespace

std::vector<PartLimit> part_limits(const RunResult& result, const ScenarioPlan& plan, double load) {
  const Traffic traffic(plan);
  std::vector<ResourceForecast> forecasts = steady_loads(traffic).known;
  std::erase_if(forecasts, [](const ResourceForecast& one) { return one.bound.may_be_less; });
  std::vector<PartLimit> limits;
  for (const ComponentResult& component : result.components) {
    const std::optional<BusiestInstance> busiest = busiest_besides_logs(component);
    if (!busiest || busiest->resource->utilisation <= 0) {
      continue;
    }
    const ResourceResult& resource = *busiest->resource;
    PartLimit limit{
        .component = component.name, .resource = resource.name, .busy = taken_share(resource)};
    const std::optional<double> times =
        times_until_full(traffic, component.name, resource.name, limit.busy);
    limit.full_at = load * times.value_or(1 / limit.busy);
    limit.is_shielded = !times;
    const bool is_processor = resource.role == ResourceRole::kHardware && resource.name != "disk";
    for (const ResourceForecast& forecast : forecasts) {
      if (is_processor && forecast.servers && forecast.resource != kLog &&
          forecast.part->name == component.name && forecast.load > limit.forecast) {
        limit.forecast = forecast.load;
        limit.arithmetic = arithmetic_of(*forecast.servers);
      } else if (forecast.name == component.name + "." + resource.name ||
                 forecast.name == busiest->instance->address + "." + resource.name) {
        limit.forecast = std::max(limit.forecast, forecast.load);
      }
    }
    limits.push_back(std::move(limit));
  }
  for (const ResourceForecast& log : forecasts) {
    if (!log.servers || log.resource != kLog) {
      continue;
    }
    limits.push_back({.component = log.part->name,
                      .resource = std::string(kLog),
                      .busy = log.load,
                      .full_at = load / log.load,
                      .forecast = log.load,
                      .arithmetic = arithmetic_of(*log.servers)});
  }

  std::ranges::sort(limits, [](const PartLimit& one, const PartLimit& other) {
    return std::tuple(one.is_shielded, one.full_at, one.name()) <
           std::tuple(other.is_shielded, other.full_at, other.name());
  });
  return limits;
}

std::string PartLimit::name() const {
  return resource == "cores" ? component : component + " (" + resource + ")";
}

}  // namespace napkin::planning
