#pragma once

#include <cstdint>

namespace napkin {

/// Says whether a run may skip quiet time, see sim/run/calendar/skipper.h.
struct JumpPolicy {
  bool may_jump = false;
  /// It jumps only if the exact run would need more events than this.
  std::uint64_t exact_events_max = 0;
};

}  // namespace napkin
