#pragma once

#include "planning/faults/survival.h"
#include "reports/files/json.h"
#include "reports/planning/findings.h"

namespace napkin::reports {

[[nodiscard]] Findings findings_of(const planning::SurvivalReport& report);

[[nodiscard]] Json json_of(const planning::SurvivalReport& report);

}  // namespace napkin::reports
