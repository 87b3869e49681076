// Tests the servers that a move leaves, if a run ends before its cut-over.
#pragma once

#include <functional>
#include <string>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// True if the run has ended during a planned change of this component.
[[nodiscard]] bool is_still_changing(const RunResult& result, const std::string& component);

/// If `result` has ended during a move to fewer servers, `run` gets a plan that skips the copy. An
/// objective of `result` stays met only if it also holds after that cut-over.
void test_later_servers(const ScenarioPlan& plan,
                        const std::function<RunResult(const ScenarioPlan&)>& run,
                        RunResult& result);

}  // namespace napkin
