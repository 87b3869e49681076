#pragma once

#include "planning/capacity/capacity.h"
#include "reports/files/json.h"
#include "reports/planning/findings.h"

namespace napkin::reports {

/// `scenario` is that of the search, for a command that checks the answer.
[[nodiscard]] Findings findings_of(const planning::CapacityReport& report,
                                   const LoadRequest& scenario);

[[nodiscard]] Json json_of(const planning::CapacityReport& report);

}  // namespace napkin::reports
