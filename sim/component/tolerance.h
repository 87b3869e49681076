#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint8_t
#include <string>   // string
#include <vector>   // vector

#include "sim/base/host_fault.h"
#include "sim/kernel/time.h"

namespace napkin {

/// Faults that keep the disk and the clock of a host right.
[[nodiscard]] std::vector<HostFault> harmless_faults();

/// The faults that a component survives, and the guarantees that must hold in spite of them.
struct Tolerance {
  static constexpr std::size_t kAnyNumber = 1000;

  std::vector<HostFault> faults{};
  std::size_t hosts = kAnyNumber;   ///< that may have a fault at the same time
  std::size_t total = kAnyNumber;   ///< number of faults in a run
  Duration recovery{0};             ///< time that it needs after each fault
  bool all_hosts = true;            ///< the power may also fail for all hosts at once
  bool roles = true;                ///< hosts without a number may fail, too, such as db.control
  std::vector<std::string> more{};  ///< other events, with {} for its name: "add: {to: {}, ...}"
  std::vector<std::string> promises{};  ///< objectives, with {} for its name: "lost({}) == 0"
  bool recovers = true;  ///< false: requests may fail for a long time after the last fault
};

}  // namespace napkin
