#pragma once

#include <cstdint>

namespace napkin {

/// A fault of a host that napkin can add to a scenario. `Fault::action` has the timeline entry of
/// each.
enum class HostFault : std::uint8_t {
  kCrash,         ///< connections are reset and refused at once
  kPowerFailure,  ///< callers wait for their timeouts
  kLostDisk,
  kPause,
  kIsolation,
  kPartition,
  kSlowLink,
  kLoss,
  kDuplicates,
  kReordering,
  kSlowness,
  kClockStep,
  kClockDrift,
  kRestartInPlace,
  kOneWayPartition,  ///< its messages do not reach the other side
  kNarrowLink,
};

}  // namespace napkin
