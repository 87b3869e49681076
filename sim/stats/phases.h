// The load of a resource over time.
#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "sim/stats/resource_result.h"

namespace napkin {

struct Phase {
  std::chrono::nanoseconds since{};
  std::chrono::nanoseconds until{};
};

/// The load of a resource in the windows that a phase touches.
struct PhaseLoad {
  double seconds = 0;
  double use = 0;    ///< mean busy share
  double queue = 0;  ///< mean number of waiting requests
  double arrived = 0;
  double served = 0;
  double refused = 0;

  /// The busy share that all arrivals would cause.
  [[nodiscard]] double demand() const { return use * arrived / (served > 1 ? served : 1); }

  /// The mean wait in seconds, by Little's law.
  [[nodiscard]] double wait() const { return queue * seconds / (arrived > 1 ? arrived : 1); }
};

[[nodiscard]] PhaseLoad load_in(const ResourceResult& resource, Phase phase);

/// The phases in which it was full, and more requests waited or were refused than chance explains.
[[nodiscard]] std::vector<Phase> full_phases(const ResourceResult& resource);

/// The part of a full phase in which its backlog grew, or in which it refused requests.
[[nodiscard]] Phase growth_in(const ResourceResult& resource, Phase full);

/// The longest full phase, if the mean over the run hides it.
[[nodiscard]] std::optional<Phase> hidden_phase(const ResourceResult& resource);

}  // namespace napkin
