// Arithmetic for loads that change over time, and for the fleets that follow them.

#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/model/traffic.h"

namespace napkin::planning {

/// The mean traffic of a part of a run, with its curves and spikes. The plan must outlive the
/// result of each function here.
[[nodiscard]] Traffic traffic_between(const ScenarioPlan& plan,
                                      Time since,
                                      Time until,
                                      double times = 1);

/// The mean traffic of a month. A daily load repeats its day, and any other load repeats the run or
/// its curve, whichever is longer. `from` and `to` choose a part of that cycle.
[[nodiscard]] Traffic traffic_of_month(const ScenarioPlan& plan, double from = 0, double to = 1);

/// With each curve at its highest point, and without spikes.
[[nodiscard]] Traffic traffic_at_peak(const ScenarioPlan& plan);

[[nodiscard]] bool has_daily_load(const ScenarioPlan& plan);

/// The requests per second of a part; of all parts if it is null.
[[nodiscard]] double requests_of(const Traffic& traffic, const ScenarioPlan::Part* part = nullptr);

/// The number of instances of a part that its work would keep busy.
[[nodiscard]] double busy_instances(const Traffic& traffic, const ScenarioPlan::Part& part);

/// The controller that resizes the part; null if there is none.
[[nodiscard]] const Control* autoscaler_of(const ScenarioPlan& plan, const std::string& part);

/// The size at which an autoscaler comes to rest, if it keeps the utilisation of its own fleet.
[[nodiscard]] std::optional<double> settled_size(const Control& control, double busy_instances);

/// The overrides that start each autoscaled fleet with at least the size that the first load of the
/// run needs. A real fleet has followed its load for hours.
[[nodiscard]] std::vector<std::string> settled_settings(const ScenarioPlan& plan);

}  // namespace napkin::planning
