// The servers that the timeline leaves to a system, before a run.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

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

/// The system while some of its servers are down.
struct Survivors {
  std::vector<std::string> lost{};  ///< the targets of the faults
  FleetSizes sizes{};
  bool lasts = false;  ///< no entry gives these faults an end
};

/// One for each fault that stops single servers or a zone, together with those that are still
/// active then. It covers only servers whose work the others can share evenly.
[[nodiscard]] std::vector<Survivors> survivors_of_timeline(const SystemModel& model);

}  // namespace napkin
