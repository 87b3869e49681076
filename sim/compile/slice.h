#pragma once

#include <cstdint>      // int64_t
#include <optional>     // optional
#include <string>       // string
#include <string_view>  // string_view
#include <vector>       // vector

#include "sim/model/component_model.h"
#include "sim/model/forecast.h"
#include "sim/scenario/setting.h"
#include "sim/spec/scenario_plan.h"

namespace napkin {

/// Reads `1/4` and returns 4. Nothing for another text.
[[nodiscard]] std::optional<std::int64_t> read_slice(std::string_view text);

/// The overrides that reduce a system to one of `parts` parts: a part of the users on a part of the
/// instances, such as a quarter of the shards with a quarter of the rows. Machines, the bandwidth
/// of links and the bounds of autoscalers are divided too.
///
/// If `parts` divides all numbers of instances, each instance has the load that it has in the whole
/// system. Otherwise the numbers are those of `instances_in_slice`, and some have less.
[[nodiscard]] std::vector<Setting> slice_settings(const ScenarioPlan& plan, std::int64_t parts);

/// Rounds a large fleet up to a multiple of its zones, and keeps a small one whole. The shards of a
/// store take no zones in turn, so one is enough.
[[nodiscard]] std::int64_t instances_in_slice(const ScenarioPlan& plan,
                                              const ComponentModel& component,
                                              std::int64_t instances,
                                              std::int64_t parts);

/// The servers that are clearly busier in the whole system than in its slice, with their loads in
/// the whole system.
[[nodiscard]] std::vector<ForecastLoad> idler_in_slice(const ScenarioPlan& whole,
                                                       const ScenarioPlan& slice);

/// "This is a slice: 1/4 of the system. The whole system gets 200k/s, and by arithmetic ...".
[[nodiscard]] std::string slice_text(const ScenarioPlan& whole,
                                     const ScenarioPlan& slice,
                                     std::int64_t parts);

/// The overrides that remove the events and objectives in which reading the slice found mistakes:
/// they are about instances outside of it. Adds them to `left_out` as text.
[[nodiscard]] std::vector<Setting> settings_without(const ScenarioPlan& slice,
                                                    const Diagnostics& mistakes,
                                                    std::vector<std::string>& left_out);

/// The keys that are so popular that their instances limit the system. A slice divides the load of
/// such a key, although the whole system cannot. Requires: the plan of the whole system.
[[nodiscard]] std::vector<Diagnostic> popular_keys(const ScenarioPlan& whole);

/// Services with fewer instances than a balancer needs to find an idle one as often as in the whole
/// system: "api has 10 instances in this slice, ...".
[[nodiscard]] std::vector<std::string> small_fleets(const ScenarioPlan& slice);

}  // namespace napkin
