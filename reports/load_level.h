#pragma once

#include <optional>

#include "sim/stats/run_result.h"

namespace napkin::reports {

/// The busy share in the busiest period: a second, or a sixteenth of a longer run. At least the
/// average.
[[nodiscard]] double peak_of(const ResourceResult& resource);

/// The busy share to show, 0 to 1: the average of the run. If load or system change, the peak.
[[nodiscard]] double level_of(const RunResult& result, const ResourceResult& resource);

/// The requests per second at which the busiest part would be full; none if this is unknown.
[[nodiscard]] std::optional<double> rate_when_full(const RunResult& result);

}  // namespace napkin::reports
