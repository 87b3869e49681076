// The sizes at which autoscalers come to rest.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "sim/model/system_model.h"
#include "sim/model/traffic.h"

namespace napkin {

/// The controller that resizes the part; null if there is none.
[[nodiscard]] const Control* autoscaler_of(const ScenarioPlan& plan, const std::string& part);

/// The number of instances of a part that its work would keep busy.
[[nodiscard]] double busy_instances(const Traffic& traffic, const ScenarioPlan::Part& part);

/// The size at which an autoscaler comes to rest, if it keeps the utilisation of its own fleet.
[[nodiscard]] std::optional<double> settled_size(const Control& control, double busy_instances);

/// The size of a fleet under any controller, if its work keeps `busy` instances busy. If only a run
/// shows the size, it is the `written` one, or the smallest one that can do the work. It is always
/// within the limits of the controller.
[[nodiscard]] Frequency steady_size(const Control& control, Frequency busy, double written);

/// The `steady_size` of each fleet that a controller resizes.
[[nodiscard]] std::map<const ScenarioPlan::Part*, Frequency> settled_fleets(const Traffic& traffic);

/// True if a controller replaces the value at this path, so that it holds only at the start, or if
/// a stated hit ratio replaces its effect.
[[nodiscard]] bool is_overridden(const SystemModel& model, const std::string& path);

}  // namespace napkin
