// The basis of a whole plan: its assumptions for people, and all of its numbers for scripts.
#pragma once

#include "planning/growth/whole_plan.h"
#include "reports/files/json.h"
#include "reports/findings.h"

namespace napkin::reports {

void add_assumptions(const planning::WholePlan& plan, Findings& findings);

[[nodiscard]] Json json_of(const planning::WholePlan& plan);

/// The provider, the region and the dates of the prices in the bills.
[[nodiscard]] std::string prices_text(const planning::WholePlan& plan);

}  // namespace napkin::reports
