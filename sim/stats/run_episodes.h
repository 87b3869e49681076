// The episodes of a whole run, each with the event that began it and the decision that ended it.
#pragma once

#include "sim/stats/run_result.h"

namespace napkin {

/// Sets `episodes` and `episodes_since`. The usual service of an operation is that before the first
/// event of the timeline that harms it, so a harmless event changes no episode. The victims of the
/// result decide between events of the same time.
void find_episodes(RunResult& result);

}  // namespace napkin
