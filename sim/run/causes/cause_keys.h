// The keys behind what the victims have met: those of a decision, and the timeouts or retries on
// their way.
#pragma once

#include "sim/model/system_model.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Sets the `keys` of a cause that has its victim.
void add_keys(const SystemModel& model, Cause& cause);

}  // namespace napkin
