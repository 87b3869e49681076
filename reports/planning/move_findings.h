#pragma once

#include "planning/moves/move_plan.h"
#include "reports/files/json.h"
#include "reports/planning/findings.h"

namespace napkin::reports {

[[nodiscard]] Findings findings_of(const planning::MoveReport& report);

[[nodiscard]] Json json_of(const planning::MoveReport& report);

}  // namespace napkin::reports
