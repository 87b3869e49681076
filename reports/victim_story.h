#pragma once

#include <string>
#include <vector>

#include "sim/stats/run_result.h"

namespace napkin::reports {

/// The way of the typical victim of a cause, in at most four lines. Empty without one.
[[nodiscard]] std::vector<std::string> victim_story(const RunResult& result, const Cause& cause);

}  // namespace napkin::reports
