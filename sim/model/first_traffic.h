#pragma once

#include "sim/model/traffic.h"

namespace napkin {

/// The steady state in which a run starts: that of its first load, without spikes. A curve that
/// begins at zero counts with the load in the middle of the run. Users who wait for their replies
/// count as if there were no queues.
[[nodiscard]] Traffic first_traffic(const ScenarioPlan& plan);

}  // namespace napkin
