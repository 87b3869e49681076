#include "models/algorithms/replication/hybrid_logical_clock.h"

#include <algorithm>
#include <limits>

#include "models/algorithms/base/contract.h"

namespace napkin::algorithms {

namespace {

// The next stamp; carries into the physical part in the unlikely case of 2^32 stamps in a
// nanosecond.
HybridTime successor(HybridTime time) {
  if (time.logical == std::numeric_limits<std::uint32_t>::max()) {
    return {add_saturating(time.physical, 1ns), 0};
  }
  return {time.physical, time.logical + 1};
}

}  // namespace

HybridLogicalClock::HybridLogicalClock(Duration ahead_max) : ahead_max_(ahead_max) {
  require(ahead_max >= 0ns, "hybrid logical clock: ahead_max must not be negative");
}

// Combines the two rules of the paper. The result is the wall clock's reading if that is larger
// than every stamp known, else the successor of the largest stamp known.
HybridTime HybridLogicalClock::now(Time wall) {
  latest_ = wall > latest_.physical ? HybridTime{wall, 0} : successor(latest_);
  return latest_;
}

std::optional<HybridTime> HybridLogicalClock::receive(HybridTime message, Time wall) {
  if (message.physical > add_saturating(wall, ahead_max_)) {
    return std::nullopt;
  }
  latest_ = std::max(latest_, message);
  return now(wall);
}

}  // namespace napkin::algorithms
