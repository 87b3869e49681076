// A backlog grows while a store fails over. If a run ends just then, that is no overload.
#pragma once

#include <cstdint>
#include <span>

#include "sim/run/replications.h"

namespace napkin {

/// Lets each replication that ends with a backlog during a failover go on, within `effort` events.
/// If the backlog then stops growing and all objectives hold, the replication loses its overloads,
/// and keeps its other figures. If that stays untested, it gets advice on a longer run.
void finish_failovers(const ScenarioPlan& plan,
                      const Replications::Options& options,
                      std::uint64_t effort,
                      std::span<RunResult> replications);

/// That advice; null if the result has none.
[[nodiscard]] const Notice* advice_on_failover(const RunResult& result);

}  // namespace napkin
