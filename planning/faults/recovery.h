// A system can stay overloaded after the cause has gone: requests that time out come back, or
// consumers are slower with a backlog. A steady run rarely shows this, so a burst provokes it.

#pragma once

#include <optional>
#include <string>
#include <vector>

#include "planning/judgement.h"
#include "planning/trials.h"

namespace napkin::planning {

/// A time of higher load.
struct Burst {
  Duration length{0};  ///< long enough for requests to time out, and for batches to fill
  double times = 2;    ///< relative to the load of the variant
};

/// Nothing if the system has no queue and repeats no call to a part that a burst would fill, or if
/// no load can rise. `calm` is a run without the burst.
[[nodiscard]] std::optional<Burst> burst_for(const ScenarioPlan& plan, const RunResult& calm);

/// Runs the variant with a burst instead of its faults and spikes. Nothing if it recovers: it
/// answers as before, or its backlog shrinks. A large system runs as a slice if all parts that the
/// burst can fill have the same load there.
[[nodiscard]] std::optional<Shortfall> collapse_after(Trials& trials,
                                                      const std::vector<std::string>& settings,
                                                      const Burst& burst);

}  // namespace napkin::planning
