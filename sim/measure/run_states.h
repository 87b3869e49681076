#pragma once

// "Busy" belongs to a state of the system: healthy, without a server, after a change. The mean of a
// run with a fault describes none of them.

#include <string>
#include <vector>

#include "sim/stats/run_result.h"

namespace napkin {

/// The times between the events of the timeline, and the turns of conditions on `now`, that outlast
/// the reaction of the system. Empty without such events and turns.
[[nodiscard]] std::vector<RunState> lasting_states(const RunResult& result);

struct StateUse {
  double busy = 0;
  std::string state{};  ///< empty if it is the written system, or if no state stands out
};

/// The use of a resource in its busiest state. If that differs from the rest of the run by no more
/// than chance, it is the mean of the run.
[[nodiscard]] StateUse use_in_worst_state(const RunResult& result, const ResourceResult& resource);

}  // namespace napkin
