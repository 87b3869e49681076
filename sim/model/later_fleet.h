// The servers that the timeline leaves to a system, before a run.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/kernel/time.h"

namespace napkin {

class SystemModel;

/// Another size of a component than the written one.
struct FleetSize {
  std::int64_t instances = 1;
  std::int64_t copies = 1;  ///< of its data
  std::int64_t cores = 0;   ///< of an instance; 0: as written
  /// By the name of a region: the instances that the timeline has added there, or removed.
  std::map<std::string, std::int64_t> added_in{};

  friend bool operator==(const FleetSize&, const FleetSize&) = default;
};

using FleetSizes = std::map<std::string, FleetSize>;

/// The components whose size the timeline changes for good, unless a controller resizes them.
[[nodiscard]] FleetSizes sizes_after_timeline(const SystemModel& model);

/// The same with only the changes until this time.
[[nodiscard]] FleetSizes sizes_at(const SystemModel& model, Time until);

}  // namespace napkin
