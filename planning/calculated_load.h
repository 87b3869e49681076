#pragma once

#include <string>

#include "sim/model/resource_forecast.h"

namespace napkin::planning {

/// A resource that is too busy by arithmetic.
struct CalculatedLoad {
  std::string component;  ///< empty for a line between regions
  std::string resource;   ///< as a run names it
  std::string name;       ///< "web", "the busiest of db", "web.threads"
  double load = 0;
  std::string state{};             ///< "without web[0]"; may be empty
  double requests_per_second = 0;  ///< Traffic::kEndless or more in a loop of calls
  double needed = 0;               ///< cores, or places that are taken at once
  double capacity = 0;             ///< in the same unit
  bool is_of_cores = false;
  bool is_in_order = false;  ///< a server applies one write after the other

  friend bool operator==(const CalculatedLoad&, const CalculatedLoad&) = default;
};

[[nodiscard]] CalculatedLoad calculated_load(const ResourceForecast& forecast,
                                             std::string state = "");

}  // namespace napkin::planning
