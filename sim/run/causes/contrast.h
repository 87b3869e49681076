// How the victims of a cause differ from the other requests.
#pragma once

#include <vector>

#include "sim/run/causes/attribution.h"

namespace napkin {

/// Sets `missed_cache` and `usual_time` of a cause, and clears an address that only few victims
/// have met. `victims` are those that have it.
void compare_with_others(const RunResult& result,
                         const std::vector<const Attribution*>& victims,
                         Cause& cause);

}  // namespace napkin
