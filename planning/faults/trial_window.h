// How long a trial with a fault measures, and which objectives it judges.

#pragma once

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

[[nodiscard]] Duration in_whole_seconds(Duration time);

/// Long enough for the percentiles of a system with this load.
[[nodiscard]] Duration measured_time(const RunResult& healthy);

/// Long enough for some dozens of requests of the rarest operation, up to two minutes.
[[nodiscard]] Duration time_for_rare_requests(const RunResult& healthy);

/// True for an objective that describes a phase of the timeline, and no quality of the service: it
/// has a window, and it demands a bad value or an amount.
[[nodiscard]] bool describes_phase(const Expectation& objective);

/// True for a count that a component keeps, such as lost writes. It includes the outage.
[[nodiscard]] bool covers_outage(const Expectation& objective);

/// Keeps the objectives about the outage, or those about the time after it, without their windows.
void select_objectives(ScenarioPlan& plan, bool of_outage);

/// Long enough to prove each objective on failed or slow requests, if it holds with ease.
[[nodiscard]] Duration time_for_proof(const ScenarioPlan& plan, const RunResult& healthy);

/// The longest time after which callers try a dead part of this trial again. Times above `limit` do
/// not count.
[[nodiscard]] Duration time_between_probes(const ScenarioPlan& plan,
                                           const RunResult& trial,
                                           Duration limit);

}  // namespace napkin::planning
