// The parts that limit the load of a system, for the answer of `plan --max`.
#pragma once

#include <string>

#include "planning/capacity/capacity.h"
#include "reports/findings.h"

namespace napkin::reports {

/// The bottleneck and the parts that limit the system after it.
[[nodiscard]] Table limits_table(const planning::CapacityReport& report, bool has_formulas);

/// The load that the system carries while one of its caches is empty.
void add_empty_caches(const planning::CapacityReport& report,
                      std::optional<double> advised,
                      Findings& answer);

}  // namespace napkin::reports
