#pragma once

#include <cstdint>
#include <string>

#include "planning/growth/whole_plan.h"
#include "reports/findings.h"

namespace napkin::reports {

/// The step that has this month; null after a dead end.
[[nodiscard]] const planning::PlanStep* step_in(const planning::WholePlan& plan,
                                                std::int64_t month);

/// The document of a plan. It begins with the decision. `command` repeats it.
[[nodiscard]] Findings findings_of(const planning::WholePlan& plan,
                                   const Invocation& asked,
                                   const std::string& command);

}  // namespace napkin::reports
