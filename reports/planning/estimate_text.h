#pragma once

#include <string>
#include <vector>

#include "planning/estimate/estimate.h"
#include "reports/files/json.h"
#include "reports/terminal/terminal_summary.h"

namespace napkin::reports {

[[nodiscard]] std::string estimate_text(const std::vector<planning::EstimateSection>& sections,
                                        const SummaryOptions& options);

[[nodiscard]] Json json_of(const std::vector<planning::EstimateSection>& sections,
                           const planning::Bill& bill);

}  // namespace napkin::reports
