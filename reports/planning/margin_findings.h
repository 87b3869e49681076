// The answer of `plan --margins`, and the margins of a capacity plan.
#pragma once

#include <string>
#include <vector>

#include "planning/margins/margins.h"
#include "reports/files/json.h"
#include "reports/findings.h"
#include "reports/invocation.h"

namespace napkin::reports {

[[nodiscard]] Findings findings_of(const planning::MarginReport& report, const Invocation& asked);

[[nodiscard]] Json json_of(const planning::MarginReport& report);

/// "the load", "the CPU time of view at web", or a path.
[[nodiscard]] std::string input_words(const planning::InputName& input);

/// "1.9", "1.04": rounded towards 1, so that the figure holds too.
[[nodiscard]] std::string factor_text(double factor);

/// Requires: all margins are worse than the written values, or all are better.
[[nodiscard]] Table margins_table(const std::vector<planning::Margin>& margins);

/// "Measure the CPU time of view at web first." Empty without margins.
[[nodiscard]] std::string measure_first_text(const std::vector<planning::Margin>& margins);

[[nodiscard]] Json margin_json(const planning::Margin& margin);

}  // namespace napkin::reports
