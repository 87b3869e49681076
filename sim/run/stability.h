#pragma once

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

/// The objectives of an overloaded system may hold only because the run is short. Adds an
/// inconclusive verdict for such a run, unless the scenario describes the overload.
void judge_stability(const ScenarioPlan& plan, RunResult& result);

}  // namespace napkin
