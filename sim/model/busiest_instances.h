#pragma once

#include <vector>

#include "sim/model/forecast.h"
#include "sim/model/resource_forecast.h"

namespace napkin {

/// The instances that are clearly busier than the mean `all`: those of a region with few replicas
/// or many callers, the one with the most popular key or the largest part of a ring, and the one
/// with the largest weight.
[[nodiscard]] std::vector<ResourceForecast> busier_instances(const Traffic& traffic,
                                                             const KeyFlows& flows,
                                                             const ForecastLoad& all);

}  // namespace napkin
