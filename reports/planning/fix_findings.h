#pragma once

#include "planning/remedies/fix_search.h"
#include "reports/files/json.h"
#include "reports/planning/findings.h"

namespace napkin::reports {

[[nodiscard]] Findings findings_of(const planning::FixReport& report, const LoadRequest& scenario);

[[nodiscard]] Json json_of(const planning::FixReport& report);

}  // namespace napkin::reports
