#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>

#include "sim/run/watch/load_watch.h"
#include "sim/stats/fullness.h"

namespace napkin {

struct LoadWatch::Span {
  // Random arrivals and departures differ by about sqrt(2 n). The backlog must be clearly larger
  // than that, and large enough to matter.
  static constexpr double kChance = 2;
  static constexpr double kShareLeftOver = 0.01;

  const Count& from;
  const Count& to;
  std::int64_t servers = 0;
  double seconds = 0;

  [[nodiscard]] double arrived() const { return static_cast<double>(to.arrived - from.arrived); }

  /// Messages differ in size, so those of a network card count by their work.
  [[nodiscard]] double served() const {
    const double demand_ns = taken_ns() + static_cast<double>(to.ahead_ns - from.ahead_ns);
    return to.ahead_ns > from.ahead_ns
               ? arrived() * taken_ns() / demand_ns
               : std::max(static_cast<double>(to.served - from.served), 0.0);
  }

  [[nodiscard]] double turned_away() const {
    return static_cast<double>(to.turned_away - from.turned_away);
  }

  [[nodiscard]] double queue_growth() const {
    return static_cast<double>(to.waiting - from.waiting);
  }

  /// A paused server keeps its job and cannot take another one.
  [[nodiscard]] double taken_ns() const {
    return static_cast<double>(to.busy_ns - from.busy_ns + to.stopped_ns - from.stopped_ns);
  }

  [[nodiscard]] double capacity_ns() const { return 1e9 * seconds * static_cast<double>(servers); }

  [[nodiscard]] double queue_mean() const {
    return static_cast<double>(to.queue_ns - from.queue_ns) / (1e9 * seconds);
  }

  [[nodiscard]] bool is_always_busy() const {
    return taken_ns() >= kBusyInOverload * capacity_ns();
  }

  [[nodiscard]] bool is_overloaded() const {
    const double left_over = queue_growth() + turned_away();
    if (left_over <= kChance * std::sqrt(2 * arrived()) || left_over < kShareLeftOver * arrived()) {
      return false;
    }
    // With a short queue, servers are sometimes idle even under overload.
    return is_always_busy() ||
           (taken_ns() > 0 && arrived() * taken_ns() >= served() * capacity_ns());
  }
};

}  // namespace napkin
