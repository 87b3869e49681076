// The load of every resource in the steady state, as one list. `estimate`, `validate`, the searches
// and the judge read it.
#pragma once

#include <vector>

#include "sim/model/resource_forecast.h"

namespace napkin {

/// Cores, logs, pools, locks, cards and lines, and the instances that are busier than their mean.
/// The plan must outlive the results of these functions.
[[nodiscard]] ResourceForecasts steady_loads(const Traffic& traffic);

/// Those that certainly cannot keep up with a constant load, unless they are there to reject it.
[[nodiscard]] std::vector<ResourceForecast> forecast_overloads(const ScenarioPlan& plan);

/// A resource, and the multiple of a load that fills it.
struct FullResource {
  ResourceForecast resource;
  double times = 1;
};

/// The first `count` resources to fill as the load grows, while caches and fleets follow it.
[[nodiscard]] std::vector<FullResource> first_full(const Traffic& traffic, std::size_t count);

/// The multiple of the load that fills a resource which a run has found `busy`. Behind a cache, the
/// work does not grow in proportion to the load. Nothing if the cache keeps it from filling.
[[nodiscard]] std::optional<double> times_until_full(const Traffic& traffic,
                                                     const std::string& component,
                                                     const std::string& resource,
                                                     double busy);

}  // namespace napkin
