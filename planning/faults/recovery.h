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

/// Events that begin together, and end after the same time.
struct Disturbance {
  std::vector<std::string> actions{};  ///< entries of a timeline without their times
  Duration length{0};                  ///< 0 for an event that is not undone
  double load_times = 1;               ///< the load meanwhile, for the estimate of the events

  /// Replaces the timeline of a scenario.
  [[nodiscard]] KeyChange timeline(Time start) const;
};

/// It has no actions if no load can rise.
[[nodiscard]] Disturbance disturbance_of(const ScenarioPlan& plan, const Burst& burst);

/// True if a system may stay overloaded although arithmetic finds room in it: it has consumers, its
/// attempts may exceed the capacity of a part, its pools exceed a limit on connections, open
/// requests can fill a memory, or only a run shows the load of a busy resource. `calm` is a run
/// without a fault.
[[nodiscard]] bool may_stay_overloaded(const ScenarioPlan& plan, const RunResult& calm);

/// Nothing if a burst would fill no part that may stay overloaded, or if no load can rise. `calm`
/// is a run without the burst.
[[nodiscard]] std::optional<Burst> burst_for(const ScenarioPlan& plan, const RunResult& calm);

/// Runs the variant with a disturbance instead of its faults and spikes. Nothing if it recovers: it
/// answers as before, or its backlog shrinks.
[[nodiscard]] std::optional<Shortfall> collapse_after(Trials& trials,
                                                      const std::vector<std::string>& settings,
                                                      const Disturbance& disturbance);

[[nodiscard]] std::optional<Shortfall> collapse_after(Trials& trials,
                                                      const std::vector<std::string>& settings,
                                                      const Burst& burst);

}  // namespace napkin::planning
