// Finds overloads and lags that only a longer run would reach.
#pragma once

#include <span>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Adds a notice if the system is on its way to a state whose load it cannot carry.
void note_later_overloads(const ScenarioPlan& plan, RunResult& result);

/// Adds a notice if the lag that an objective limits still grows when the run ends.
void note_rising_lag(const Expectation& objective,
                     std::span<const RunResult> replications,
                     RunResult& result);

}  // namespace napkin
