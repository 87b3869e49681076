// Tests the servers that a move leaves, if a run ends before its cut-over.
#pragma once

#include <string>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// True if the run has ended during a planned change of this component.
[[nodiscard]] bool is_still_changing(const RunResult& result, const std::string& component);

/// Makes `plan` skip its copies and measure only the time after them. False, without a change,
/// unless `result` has ended during a move to fewer servers.
[[nodiscard]] bool skip_to_later_servers(ScenarioPlan& plan, const RunResult& result);

}  // namespace napkin::planning
