// MET says that the written system met its objectives. So a run is compared with its file: did the
// load come, did the events happen, and did the messages have receivers? This needs no further run.
#pragma once

#include <span>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Adds the notices about the file. Makes each objective that the runs have not tested
/// inconclusive, unless it is missed. Adds a missed objective for each event that did not happen.
/// Requires: `result` has pooled the replications, and has their verdicts.
void judge_validity(const ScenarioPlan& plan,
                    std::span<const RunResult> replications,
                    RunResult& result);

}  // namespace napkin
