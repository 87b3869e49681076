#pragma once

#include <string>

#include "planning/faults/availability.h"
#include "reports/files/json.h"
#include "reports/findings.h"

namespace napkin::reports {

/// "availability(buy) > 99.95% is met with 99.987%". Without objectives, the lowest availability.
[[nodiscard]] std::string availability_clause(const planning::AvailabilityReport& report);

/// Adds the sum, the objectives and the table of faults.
void add_availability(const planning::AvailabilityReport& report, Findings& findings);

/// How often each kind of fault happens, and who says so.
[[nodiscard]] Table fault_rates_table(const planning::AvailabilityReport& report);

[[nodiscard]] Findings findings_of(const planning::AvailabilityReport& report);

/// The fields without version and units, for a part of another document.
[[nodiscard]] Json::Object availability_fields(const planning::AvailabilityReport& report);
[[nodiscard]] Json::Object availability_units();
[[nodiscard]] Json json_of(const planning::AvailabilityReport& report);

/// "availability(buy) > 99.9% is missed with 99.72%".
[[nodiscard]] std::string objective_clause(const planning::MonthlyObjective& objective);

}  // namespace napkin::reports
