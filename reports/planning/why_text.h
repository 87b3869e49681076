#pragma once

#include <string>

#include "planning/remedies/confirmation.h"
#include "reports/files/json.h"
#include "reports/findings.h"

namespace napkin::reports {

/// The answer of `napkin why`. With `names_all`, it lists each setting that did not help.
[[nodiscard]] Findings findings_of(const planning::WhyReport& report,
                                   const Invocation& asked,
                                   bool names_all);

[[nodiscard]] Json why_json(const planning::WhyReport& report);

}  // namespace napkin::reports
