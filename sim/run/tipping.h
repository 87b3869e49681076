// A system near its limit may recover from a fault in one run, and stay down in the next.
#pragma once

#include "sim/run/replications.h"

namespace napkin {

/// If a fault has overloaded the system in the only run of `result`, tries a few other seeds, as
/// far as that is cheap. Adds a doubt if one of them ends differently.
void note_tipping(const ScenarioPlan& plan,
                  const Replications::Options& options,
                  RunResult& result);

}  // namespace napkin
