#pragma once

#include <optional>
#include <string>

#include "planning/cost/stored_data.h"
#include "sim/model/traffic.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// The month that a bill is for.
struct BilledMonth {
  /// A run of the scenario. Without one, arithmetic gives the bytes and the work of a request.
  const RunResult* run = nullptr;
  const ScenarioPlan* run_plan = nullptr;  ///< if the run had another shape of the load
  double traffic = 1;   ///< the load of the month as a multiple of that of the scenario
  double workload = 1;  ///< the same for the volumes of `workload`
  DataGrowth data{};
};

/// The mean size of a fleet that a controller resizes.
struct PaidFleet {
  double instances = 0;
  double least = 0;      ///< that any run can show
  bool is_known = true;  ///< false: only a run of the whole cycle shows it
};

/// Turns the rates of a scenario and of its run into the means of a month.
class MonthlyLoad {
 public:
  /// The arguments must outlive it.
  MonthlyLoad(const ScenarioPlan& plan, const BilledMonth& month);

  /// The means over the cycle of the load. They lack `factor`.
  [[nodiscard]] const Traffic& traffic() const { return traffic_; }

  /// The steady state at the load of the run. Requires: there is a run.
  [[nodiscard]] const Traffic& of_run() const { return of_run_.value(); }

  [[nodiscard]] double factor() const { return factor_; }

  /// The load of a part in the month, as a multiple of its load in the run; else `factor`.
  [[nodiscard]] double factor_of(const std::string& part) const;

  /// `written` is the size in the scenario.
  [[nodiscard]] PaidFleet fleet_of(const std::string& part, double written) const;

 private:
  /// The mean of `steady_size` over the cycle of the load. Its `least` and `is_known` are valid
  /// only for a controller that has a `settled_size`.
  [[nodiscard]] PaidFleet steady_fleet(const ScenarioPlan::Part& part,
                                       const Control& control,
                                       double written) const;

  const ScenarioPlan& plan_;
  const RunResult* run_;
  double factor_;
  Traffic traffic_;
  std::optional<Traffic> of_run_;
};

}  // namespace napkin::planning
