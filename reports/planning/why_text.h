#pragma once

#include <string>

#include "planning/remedies/confirmation.h"
#include "reports/files/json.h"

namespace napkin::reports {

/// The answer of `napkin why`: for each objective, at most eight statements.
[[nodiscard]] std::string why_text(const planning::WhyReport& report, std::size_t width);

[[nodiscard]] Json why_json(const planning::WhyReport& report);

}  // namespace napkin::reports
