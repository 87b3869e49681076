#include "planning/capacity/part_limits.h"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "planning/changing_load.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/model/forecast.h"
#include "sim/model/steady_loads.h"
#include "sim/model/system_model.h"
#include "sim/run/later/later_servers.h"

namespace napkin::planning {

namespace {

constexpr std::string_view kLog = "log";

PartLimit::Arithmetic arithmetic_of(const ForecastLoad& forecast) {
  return {forecast.requests_per_second, forecast.work_seconds_per_second, forecast.cores()};
}

/// Halfway from the last event whose effect stays to the end of the run, so that the system has had
/// time to react. kTimeMax if there is no such event.
Time after_last_change(const RunResult& result) {
  std::optional<Time> last;
  for (const TimelineEvent& event : result.timeline) {
    if (event.happened && !event.target.empty() && !event.until) {
      last = std::max(last.value_or(event.since), event.since);
    }
  }
  return last ? *last + (result.duration - *last) / 2 : kTimeMax;
}

/// The times of a run that may be busier than its mean.
struct BusyTimes {
  Time change;    ///< from here on
  bool has_peak;  ///< and the peak of a curve of load
};

/// The mean of a run would hide its busy times.
double lasting_share(const ResourceResult& resource, BusyTimes times) {
  constexpr std::size_t kWindowsMin = 5;
  if (times.has_peak) {
    return std::max(taken_share(resource), peak_of(resource));
  }
  const Windows& windows = resource.queue.windows();
  double sum = 0;
  std::size_t count = 0;
  for (std::size_t index = 0; index < resource.windows.size(); ++index) {
    if (windows.begin_of(index) >= times.change) {
      sum += static_cast<double>(resource.windows[index].use);
      ++count;
    }
  }
  return std::max(taken_share(resource),
                  count < kWindowsMin ? 0 : sum / static_cast<double>(count));
}

/// Those of the written fleet, and those of the fleets that the timeline leaves.
std::vector<ResourceForecast> forecasts_of_all_fleets(const Traffic& traffic) {
  std::vector<ResourceForecast> forecasts = steady_loads(traffic).known;
  if (traffic.plan().keys.timeline.empty()) {
    return forecasts;
  }
  const SystemModel model(traffic.plan());
  for (const Survivors& later : joined(survivors_of_timeline(model),
                                       {{.sizes = sizes_after_timeline(model), .lasts = true}})) {
    if (!later.lasts || later.sizes.empty()) {
      continue;
    }
    for (ResourceForecast& one : steady_loads(traffic.with_sizes(later.sizes)).known) {
      if (ResourceForecast* const same = find_in(forecasts, one.name, &ResourceForecast::name);
          same != nullptr && one.load > same->load) {
        *same = std::move(one);
      }
    }
  }
  return forecasts;
}

/// Leaves out logs, which have lines of their own.
std::optional<BusiestInstance> busiest_besides_logs(const ComponentResult& component,
                                                    BusyTimes times) {
  std::optional<BusiestInstance> found;
  for (const InstanceResult& instance : component.instances) {
    for (const ResourceResult& resource : instance.resources) {
      if (resource.name != kLog &&
          (!found || lasting_share(resource, times) > lasting_share(*found->resource, times))) {
        found = {&instance, &resource};
      }
    }
  }
  return found;
}

}  // namespace

std::vector<PartLimit> part_limits(const RunResult& result, const ScenarioPlan& plan, double load) {
  const Traffic traffic = Traffic::at_peak(plan);
  const BusyTimes busy_times{after_last_change(result), has_curve_of_load(plan)};
  std::vector<ResourceForecast> forecasts = forecasts_of_all_fleets(traffic);
  std::erase_if(forecasts, [](const ResourceForecast& one) { return one.bound.may_be_less; });
  std::vector<PartLimit> limits;
  for (const ComponentResult& component : result.components) {
    const std::optional<BusiestInstance> busiest = busiest_besides_logs(component, busy_times);
    if (!busiest || busiest->resource->utilisation <= 0) {
      continue;
    }
    const ResourceResult& resource = *busiest->resource;
    PartLimit limit{.component = component.name,
                    .resource = resource.name,
                    .busy = lasting_share(resource, busy_times)};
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
    if (is_still_changing(result, component.name)) {  // the run has not had its later servers
      limit.busy = std::max(limit.busy, limit.forecast);
    }
    const std::optional<double> times =
        times_until_full(traffic, component.name, resource.name, limit.busy);
    limit.full_at = load * times.value_or(1 / limit.busy);
    limit.is_shielded = !times;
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
