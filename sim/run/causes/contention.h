// The resource for which a request has waited, and the one that has held up its holders.
#pragma once

#include <optional>

#include "sim/run/causes/resource_chain.h"
#include "sim/stats/phases.h"

namespace napkin {

struct Contention {
  LoadedResource felt{};    ///< the request waited for it, or was refused by it
  LoadedResource origin{};  ///< the holders of `felt` mostly wait for it; may be the same one
  Phase phase{};            ///< in which `felt` was full, or else that of the call
  bool was_full = false;
};

/// Nothing if the stop has recorded no resource.
[[nodiscard]] std::optional<Contention> contention_at(const ScenarioPlan& plan,
                                                      const RunResult& result,
                                                      const VictimStop& stop);

/// How many times longer a request held the origin than before; 0 if that is not known.
[[nodiscard]] double slowdown_of(const Contention& contention);

/// The load of the felt resource while its backlog grew, relative to its capacity.
[[nodiscard]] double demand_of(const Contention& contention);

/// Adds the resource, its load, the senders of that, and the advice. Reads the times of `cause`.
void describe(const ScenarioPlan& plan,
              const RunResult& result,
              const Contention& contention,
              Cause& cause);

}  // namespace napkin
