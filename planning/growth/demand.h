#pragma once

#include <vector>

#include "planning/cost/stored_data.h"
#include "sim/model/load_parameter.h"

namespace napkin::planning {

/// The load of a month, in the unit of the parameter that grows.
struct MonthDemand {
  double load = 0;  ///< at the busiest time of a usual day
  double peak = 0;  ///< with the peaks of the plan
  /// The peak with the reserve. It ignores a fall of less than a tenth, which is not worth a
  /// change.
  double needed = 0;
  DataGrowth data{};
};

/// From month 0 to the last one. Throws ScenarioError.
[[nodiscard]] std::vector<MonthDemand> demand_by_month(const PlanningKeys& keys,
                                                       const LoadParameter& parameter);

}  // namespace napkin::planning
