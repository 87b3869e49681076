#pragma once

#include <cstddef>
#include <vector>

#include "sim/run/pacing.h"

namespace napkin::planning {

/// Ends the trial of a variant once it has more victims than each of the `goals` allows in the
/// whole run, and about as many as `base` had by then. `base` is one run of the same length, with
/// its victims. Empty unless each goal limits a share of the requests of an open loop.
[[nodiscard]] GivingUp giving_up_like(const RunResult& base, const std::vector<std::size_t>& goals);

}  // namespace napkin::planning
