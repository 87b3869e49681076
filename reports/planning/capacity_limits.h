// The parts that limit the load of a system, for the answer of `plan --max`.
#pragma once

#include <string>

#include "planning/capacity/capacity.h"
#include "reports/text/table.h"

namespace napkin::reports {

/// The bottleneck and the parts that limit the system after it.
[[nodiscard]] Table limits_table(const planning::CapacityReport& report);

/// "The bottleneck is rows; the next limit is web, at about 2490/s." Empty if no resource explains
/// the miss.
[[nodiscard]] std::string next_limits_text(const planning::CapacityReport& report);

/// The load that the system carries while one of its caches is empty.
[[nodiscard]] std::string empty_caches_text(const planning::CapacityReport& report);

}  // namespace napkin::reports
