// When the fault of a trial comes, how long the trial measures, and which objectives it judges.

#pragma once

#include "sim/run/later/system_timers.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

[[nodiscard]] Duration in_whole_seconds(Duration time);

/// Until this time a trial skips the copies of planned moves, so that its failure hits the smaller
/// fleet that they leave. 0 if no fleet becomes smaller.
[[nodiscard]] Time time_for_shrinking(const ScenarioPlan& plan);

/// A failure comes after the warm-up, and after the planned changes that stay.
[[nodiscard]] Time time_of_failure(const ScenarioPlan& plan);

/// The time in which a run like this one has so many events.
[[nodiscard]] Duration time_for_events(const RunResult& run, double events);

/// Long enough for the percentiles of a system with this load.
[[nodiscard]] Duration measured_time(const RunResult& healthy);

/// Long enough for some dozens of requests of the rarest operation, up to two minutes.
[[nodiscard]] Duration time_for_rare_requests(const RunResult& healthy);

/// True for an objective that describes a phase of the timeline, and no quality of the service: it
/// has a window, and it demands a bad value or an amount.
[[nodiscard]] bool describes_phase(const Expectation& objective);

/// True for a count of harm, such as failed requests or lost writes, and for the figures of the
/// failover itself. They include the outage.
[[nodiscard]] bool covers_outage(const Measure& measure);

/// Keeps the objectives on the quality of the service, without their windows.
void select_objectives(ScenarioPlan& plan);

/// Long enough to prove each objective on failed or slow requests, if it holds with ease.
[[nodiscard]] Duration time_for_proof(const ScenarioPlan& plan, const RunResult& healthy);

/// True if the cores of a component are overloaded, by arithmetic its remaining instances have too
/// few, and nothing adds any.
[[nodiscard]] bool lacks_cores_for_good(const ScenarioPlan& plan, const RunResult& stretch);

/// True if a controller may add instances to it, or replace dead ones.
[[nodiscard]] bool is_resized(const ScenarioPlan& plan, const ScenarioPlan::Part& part);

}  // namespace napkin::planning
