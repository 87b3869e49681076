#pragma once

#include <string>
#include <vector>

#include "reports/text/colour.h"
#include "sim/stats/run_result.h"

namespace napkin::reports {

/// A reason to doubt a result, as one line of text that is safe for a terminal.
struct Warning {
  std::string text;
  Colour colour = Colour::kYellow;
};

/// Warns if the run is too short for some values, or if no end of the warm-up was found.
[[nodiscard]] std::vector<Warning> length_warnings(const RunResult& result);

/// The overloads, and the warnings of `length_warnings` that could change a verdict.
[[nodiscard]] std::vector<Warning> verdict_warnings(const RunResult& result);

[[nodiscard]] std::vector<Warning> overload_warnings(const RunResult& result);

}  // namespace napkin::reports
