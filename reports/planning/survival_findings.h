#pragma once

#include "planning/faults/survival.h"
#include "reports/files/json.h"
#include "reports/findings.h"

namespace napkin::reports {

[[nodiscard]] Findings findings_of(const planning::SurvivalReport& report, const Invocation& asked);

[[nodiscard]] Json json_of(const planning::SurvivalReport& report);

}  // namespace napkin::reports
