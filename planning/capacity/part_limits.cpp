#include "planning/capacity/part_limits.h"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "planning/changing_load.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/model/forecast.h"
#include "sim/model/states.h"
#include "sim/model/steady_loads.h"
#include "sim/model/system_model.h"
#include "sim/run/full_at.h"
#include "sim/run/later/later_servers.h"

namespace napkin::planning {

namespace {

constexpr std::string_view kLog = "log";

PartLimit::Arithmetic arithmetic_of(const ForecastLoad& forecast) {
  return {forecast.requests_per_second, forecast.work_seconds_per_second, forecast.cores()};
}

/// Leaves out logs, which have lines of their own.
std::optional<BusiestInstance> busiest_besides_logs(const ScenarioPlan& plan,
                                                    const RunResult& result,
                                                    const ComponentResult& component) {
  std::optional<BusiestInstance> found;
  double most = 0;
  for (const InstanceResult& instance : component.instances) {
    for (const ResourceResult& resource : instance.resources) {
      if (const double busy = taken_in_worst_state(plan, result, resource).busy;
          resource.name != kLog && busy > most) {
        found = {&instance, &resource};
        most = busy;
      }
    }
  }
  return found;
}

/// Adds the arithmetic for the resource of `limit`, which a run has measured at `busiest`.
void add_forecast(const std::vector<StateLoad>& forecasts,
                  const BusiestInstance& busiest,
                  PartLimit& limit) {
  const ResourceResult& resource = *busiest.resource;
  const bool is_processor = resource.role == ResourceRole::kHardware && resource.name != "disk";
  for (const auto& [forecast, state] : forecasts) {
    if (state.empty() && !limit.state.empty()) {
      continue;  // arithmetic does not know what that state does to this resource
    }
    const bool is_own = forecast.part != nullptr && forecast.part->name == limit.component;
    if (is_processor && is_own && forecast.servers && forecast.resource != kLog &&
        forecast.load > limit.forecast) {
      limit.forecast = forecast.load;
      limit.arithmetic = arithmetic_of(*forecast.servers);
    } else if (forecast.name == limit.component + "." + resource.name ||
               forecast.name == busiest.instance->address + "." + resource.name ||
               (is_own && forecast.resource == resource.name && !forecast.bound.may_be_more)) {
      limit.forecast = std::max(limit.forecast, forecast.load);
    }
  }
}

}  // namespace

std::vector<PartLimit> part_limits(const RunResult& result, const ScenarioPlan& plan, double load) {
  const Traffic traffic = Traffic::at_peak(plan);
  std::vector<StateLoad> forecasts = worst_loads(traffic, states_of_timeline(SystemModel(plan)));
  std::erase_if(forecasts, [](const StateLoad& one) { return one.resource.bound.may_be_less; });
  std::vector<PartLimit> limits;
  for (const ComponentResult& component : result.components) {
    const std::optional<BusiestInstance> busiest = busiest_besides_logs(plan, result, component);
    if (!busiest || busiest->resource->utilisation <= 0) {
      continue;
    }
    const ResourceResult& resource = *busiest->resource;
    const StateUse worst = taken_in_worst_state(plan, result, resource);
    PartLimit limit{.component = component.name,
                    .resource = resource.name,
                    .state = worst.state,
                    .busy = worst.busy};
    add_forecast(forecasts, *busiest, limit);
    // Without a state that lasts, the figure is that of a peak, and not the one of an estimate.
    if (constexpr double kNoise = 1.1; limit.state.empty() && limit.forecast > 0 &&
                                       limit.busy > kNoise * limit.forecast &&
                                       !result.timeline.empty() && !has_curve_of_load(plan) &&
                                       limit.busy > kNoise * resource.utilisation) {
      limit.state = "in its busiest moment";
    }
    if (is_still_changing(result, component.name)) {  // the run has not had its later servers
      limit.busy = std::max(limit.busy, limit.forecast);
    }
    const std::optional<double> times =
        times_to_fill(traffic, component.name, resource, limit.busy);
    limit.full_at = load * times.value_or(1 / limit.busy);
    limit.is_shielded = !times;
    limits.push_back(std::move(limit));
  }
  for (const auto& [log, state] : forecasts) {
    if (!log.servers || log.resource != kLog) {
      continue;
    }
    limits.push_back({.component = log.part->name,
                      .resource = std::string(kLog),
                      .state = state,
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

void PartLimit::scale(double times) {
  busy *= times;
  forecast *= times;
  if (arithmetic) {
    arithmetic->requests_per_second *= times;
    arithmetic->work_seconds_per_second *= times;
  }
}

std::string PartLimit::name() const {
  return resource == "cores" ? component : component + " (" + resource + ")";
}

}  // namespace napkin::planning
