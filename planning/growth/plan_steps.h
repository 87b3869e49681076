#pragma once

#include <functional>
#include <string>

#include "planning/growth/whole_plan.h"

namespace napkin::planning {

/// Fills `steps`, `dead_end` and `tried` of the plan. Throws ScenarioError and SearchStopped.
void find_steps(Trials& trials,
                const PriceBook& prices,
                const std::function<void(const std::string&)>& tell,
                WholePlan& plan);

}  // namespace napkin::planning
