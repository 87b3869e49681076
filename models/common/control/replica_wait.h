#pragma once

#include "sim/net/host.h"

namespace napkin::components {

/// A write begins to wait for replicas. Its data travels in messages of the log, which have no
/// trace, so this records the backlog of the network card in which they will wait.
inline void note_card_backlog(Host& host, const TraceRef& trace) {
  static constexpr Holdup kByCard{Holdup::Kind::kServerCard, "network"};
  const Time now = host.kernel().now();
  if (const Duration backlog = host.transmitter().free_at() - now; backlog > Duration::zero()) {
    host.note(trace, kByCard, now - backlog);
  }
}

}  // namespace napkin::components
