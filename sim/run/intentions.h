#pragma once

#include <string>
#include <vector>

// Tells the overloads and rejections that a scenario intends from those that are flaws.

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// True for an objective such as `p99(page) > 5s` or `rate(page) < 100/s`.
[[nodiscard]] bool demands_bad_value(const Expectation& objective);

/// True if the scenario has claims, or objectives that demand a bad value.
[[nodiscard]] bool expects_overload(const ScenarioPlan& plan);

/// True if the objectives or claims of the scenario are about this overload.
[[nodiscard]] bool is_described(const ScenarioPlan& plan,
                                const RunResult& result,
                                const Overload& overload);

/// The limits that are there to reject requests, and that the load of the plan exceeds:
/// "gate.limit". That of a free tier is an example.
[[nodiscard]] std::vector<std::string> full_limiters(const ScenarioPlan& plan);

/// Marks those of the `limiters` that are meant to reject. They are not if no objective sees
/// rejections, or if an objective may fail because of them.
void mark_intended_rejections(const std::vector<std::string>& limiters,
                              const ScenarioPlan& plan,
                              RunResult& result);

}  // namespace napkin
