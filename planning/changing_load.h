// Arithmetic for loads that change over time, and for the fleets that follow them.

#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/model/autoscaling.h"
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

[[nodiscard]] bool has_daily_load(const ScenarioPlan& plan);

/// True if the curves of several groups of users have their peaks at different times.
[[nodiscard]] bool has_separate_peaks(const ScenarioPlan& plan);

/// The traffic at each of those times; only that of `Traffic::at_peak` if they are the same.
[[nodiscard]] std::vector<Traffic> traffic_at_peaks(const ScenarioPlan& plan);

/// The requests per second of a part; of all parts if it is null.
[[nodiscard]] double requests_of(const Traffic& traffic, const ScenarioPlan::Part* part = nullptr);

/// The factor that an entry of the timeline gives the rate of some users; 1 for any other entry.
[[nodiscard]] double load_factor_of(const ScenarioPlan& plan, const TimelineEntry& entry);

/// The largest factor of a spike or of such an entry, and at least 1.
[[nodiscard]] double highest_load_factor(const ScenarioPlan& plan);

}  // namespace napkin::planning
