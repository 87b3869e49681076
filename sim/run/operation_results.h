#pragma once

#include <memory>
#include <vector>

#include "sim/component/component.h"
#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// The operations that the components have measured, with the places of their time.
[[nodiscard]] std::vector<OperationResult> collect_operations(
    const ScenarioPlan& plan, const std::vector<std::unique_ptr<Component>>& components);

}  // namespace napkin
