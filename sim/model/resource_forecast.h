#pragma once

#include <string>
#include <vector>

#include "sim/model/traffic.h"

namespace napkin {

/// The load of a resource besides cores and logs before the run. It is a lower bound: requests are
/// assumed to wait nowhere.
struct ResourceForecast {
  std::string name;  ///< "web.connections_rows"
  double load = 0;
  double requests_per_second = 0;  ///< that use it
  double hold_ns = 0;              ///< the mean time for which a request uses it
  double capacity = 1;             ///< units in all instances
};

struct ResourceForecasts {
  std::vector<ResourceForecast> known;
  std::vector<std::string> unknown;  ///< the names of resources whose load only a run shows
};

/// Applies Little's law to each pool, limit, lock, network card and line.
[[nodiscard]] ResourceForecasts forecast_resources(const Traffic& traffic);

}  // namespace napkin
