// The longest disturbances from which a system recovers by itself. Beyond them lies a metastable
// failure: the overload feeds itself after its cause has gone (Bronson et al., "Metastable Failures
// in Distributed Systems", HotOS 2021).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/trials.h"

namespace napkin::planning {

struct FaultMargin {
  enum class Kind : std::uint8_t { kPause, kSlowSpell, kSpike, kEmptyCache };

  Kind kind = Kind::kPause;
  std::string target{};  ///< a component or a cache; empty for a spike
  double amount = 0;     ///< the speed in a slow spell, or the factor of a spike
  /// The longest one after which it has recovered; 0s for an empty cache.
  std::optional<Duration> recovers{};
  std::optional<Duration> collapses{};  ///< the shortest one after which it has not
  std::vector<std::string> settings{};  ///< put that one into the timeline; may be empty
  Duration shown_after{0};              ///< the length of a run with these settings
};

/// Adds nothing for a disturbance whose overload no retries, queues or caches could sustain. `calm`
/// is a run of the variant. Throws SearchStopped.
void add_fault_margins(Trials& trials,
                       const std::vector<std::string>& settings,
                       const RunResult& calm,
                       std::vector<FaultMargin>& margins);

}  // namespace napkin::planning
