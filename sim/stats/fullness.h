// The one scale for the utilisation of a resource. The first screen, the pages, `estimate` and
// `plan` all read it.
#pragma once

#include <chrono>

namespace napkin {

/// Up to this utilisation queues stay short, so the advice aims at it.
inline constexpr double kAdvisedUse = 0.7;

/// From this utilisation on, a resource is full: it explains the waiting in front of it.
inline constexpr double kFull = 0.9;

[[nodiscard]] constexpr bool is_full(double utilisation) {
  return utilisation >= kFull;
}

// A full resource may still sustain its load. The next levels decide that.

/// Above this utilisation, a queue needs longer than a run to build up, so no load is confirmed.
inline constexpr double kBusyMost = 0.95;

/// A growing backlog is an overload if its resource is this busy in that part of the run.
inline constexpr double kBusyInOverload = 0.97;

/// A resource that is this busy in a whole run does not sustain its load, even without a backlog.
inline constexpr double kAlwaysBusy = 0.99;

/// A utilisation belongs to a state of the system. A shorter time is only an episode.
inline constexpr std::chrono::seconds kStateMin{5};

}  // namespace napkin
