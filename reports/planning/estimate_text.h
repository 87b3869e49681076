#pragma once

#include <string>
#include <vector>

#include "planning/estimate/estimate.h"
#include "reports/files/json.h"
#include "reports/findings.h"
#include "reports/terminal/terminal_summary.h"

namespace napkin::reports {

[[nodiscard]] Findings findings_of(const std::vector<planning::EstimateSection>& sections,
                                   const planning::Bill& bill,
                                   const Invocation& asked);

/// For `run --bill`.
[[nodiscard]] std::string bill_text(const planning::Bill& bill, const SummaryOptions& options);

[[nodiscard]] Json json_of(const std::vector<planning::EstimateSection>& sections,
                           const planning::Bill& bill);

}  // namespace napkin::reports
