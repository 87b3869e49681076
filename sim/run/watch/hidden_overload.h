#pragma once

#include <optional>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// The overload of a full bottleneck whose queue does not grow, because requests that time out make
/// no further calls. Its load is that of the forecast. Nothing if the forecast shows no overload.
[[nodiscard]] std::optional<Overload> hidden_overload(const ScenarioPlan& plan,
                                                      const RunResult& result);

}  // namespace napkin
