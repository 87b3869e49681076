// What the lumps that a run has not seen mean for its objectives.
#pragma once

#include <span>

#include "sim/model/lumps/lumps.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// A time must have so many lumps of a sort to show their harm.
inline constexpr double kLumpsToSee = 8;

/// The calls between two states of the components. `before` may be empty.
[[nodiscard]] SeenService service_between(const RunResult& before,
                                          const RunResult& after,
                                          Duration time);

/// Withholds each MET of a run with jumps whose margin is smaller than the bounds of the lumps in
/// the skipped time. `result` has the verdicts of the replications.
void judge_unseen_lumps(const ScenarioPlan& plan,
                        std::span<const RunResult> replications,
                        RunResult& result);

/// Adds the lumps that are too rare for the length of this run, and could turn an objective.
void add_pending_lumps(const ScenarioPlan& plan, const RunResult& result, SlowProcesses& all);

}  // namespace napkin
