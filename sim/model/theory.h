#pragma once

#include <vector>  // vector

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Predictions of queueing theory next to the measured values: the utilisation of servers and, if
/// there is a formula, the mean time of a request. Empty for closed loops, for a changing load, for
/// overloaded components, and if the traffic depends on results or on the state of a component.
///
/// The predictions are exact for random arrivals at a station with exponential service or processor
/// sharing, and for one server with any distribution whose requests come directly from users.
/// Otherwise the line is marked as an approximation (Allen and Cunneen).
[[nodiscard]] std::vector<TheoryResult> compare_with_theory(const ScenarioPlan& plan,
                                                            const RunResult& result);

}  // namespace napkin
