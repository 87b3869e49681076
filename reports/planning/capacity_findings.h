#pragma once

#include <optional>
#include <string>

#include "planning/capacity/capacity.h"
#include "reports/files/json.h"
#include "reports/findings.h"

namespace napkin::reports {

/// The largest load that leaves the reserve.
[[nodiscard]] std::optional<double> load_with_reserve(const planning::CapacityReport& report);

/// Nothing if the reserve asks for even less.
[[nodiscard]] std::optional<double> advised_load(const planning::CapacityReport& report);

/// `name` is that of the parameter, as the user has typed it.
[[nodiscard]] Findings findings_of(const planning::CapacityReport& report,
                                   const Invocation& asked,
                                   const std::string& name);

[[nodiscard]] Json json_of(const planning::CapacityReport& report);

}  // namespace napkin::reports
