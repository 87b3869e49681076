#pragma once

#include "planning/remedies/fix_search.h"
#include "reports/files/json.h"
#include "reports/findings.h"

namespace napkin::reports {

[[nodiscard]] Findings findings_of(const planning::FixReport& report, const Invocation& asked);

[[nodiscard]] Json json_of(const planning::FixReport& report);

}  // namespace napkin::reports
