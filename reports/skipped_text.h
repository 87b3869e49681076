#pragma once

#include <string>
#include <vector>

#include "sim/stats/run_result.h"

namespace napkin::reports {

struct SimulatedTime {
  Duration simulated{0};
  Duration duration{0};
};

/// How much the runs of a comparison or a sweep have simulated. It is empty if all are exact.
[[nodiscard]] std::string skipped_text(const std::vector<SimulatedTime>& runs);

/// "Simulated: 14min of the 24h. The rest was steady, and is estimated." If the run was asked to
/// skip time and could hardly do so, it gives the reason. It is empty for any other exact run.
[[nodiscard]] std::string skipped_text(const RunResult& result);

}  // namespace napkin::reports
