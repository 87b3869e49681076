// The episodes of a whole run, each with the event that began it and the decision that ended it.
#pragma once

#include "sim/stats/run_result.h"

namespace napkin {

/// Sets `episodes` and `episodes_since` of the result. They are those of its first replication, as
/// are its timeline, its decisions and its victims.
void find_episodes(const RunResult& first_replication, RunResult& result);

}  // namespace napkin
