#pragma once

#include "planning/search/cost_search.h"
#include "reports/files/json.h"
#include "reports/findings.h"

namespace napkin::reports {

[[nodiscard]] Findings findings_of(const planning::CostReport& report, const Invocation& asked);

[[nodiscard]] Json json_of(const planning::CostReport& report);

}  // namespace napkin::reports
