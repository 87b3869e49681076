#pragma once

#include <optional>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// The overload of a full bottleneck whose queue does not grow, because requests that time out make
/// no further calls. Its load is that of the forecast. Nothing if the forecast shows no overload.
[[nodiscard]] std::optional<Overload> hidden_overload(const ScenarioPlan& plan,
                                                      const RunResult& result);

/// A request with several steps of work visits the cores several times, and in an overload its
/// later visits are missing. Replaces such figures by those of whole requests, from the scenario.
void count_whole_requests(const ScenarioPlan& plan, RunResult& result);

}  // namespace napkin
