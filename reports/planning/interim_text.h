// Clauses for what a search knows without a confirming run.
#pragma once

#include <string>

#include "planning/cost/exclusions.h"
#include "planning/guess.h"

namespace napkin::reports {

/// "web is full at 970/s"
[[nodiscard]] std::string finding_text(const planning::so_far::Finding& finding);

/// "short runs"; may be empty.
[[nodiscard]] std::string runs_text(planning::so_far::Runs runs);

/// "db needs 5.2 cores for 400 requests a second, and has 4"
[[nodiscard]] std::string demand_text(const planning::CalculatedLoad& load);

/// Why a fleet needs no run: "after a failure, web would be 120% busy".
[[nodiscard]] std::string exclusion_text(const planning::Exclusion& exclusion);

}  // namespace napkin::reports
