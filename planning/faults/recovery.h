// Retries can keep a system overloaded after the cause has gone: each request that times out comes
// back several times. A run at a steady load rarely shows this, so a burst provokes it.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "planning/trials.h"

namespace napkin::planning {

/// A time of higher load.
struct Burst {
  Duration length{0};  ///< long enough for requests to time out
  double times = 2;    ///< relative to the load of the variant
};

/// A system has recovered if it answers as before within this time after a burst.
inline constexpr Duration kRecoveryMax = std::chrono::seconds{60};

/// Nothing if no caller repeats requests, or if no load can rise.
[[nodiscard]] std::optional<Burst> burst_for(const ScenarioPlan& plan);

/// Runs the variant with a burst instead of its faults and spikes.
[[nodiscard]] bool recovers(Trials& trials,
                            const std::vector<std::string>& settings,
                            const Burst& burst);

}  // namespace napkin::planning
