// One store with servers in several regions: the places of its control group, and the members that
// may become the primary. The first member of each shard is in the region of the key `primary`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/common/control/control_group.h"
#include "models/common/replication/replication_keys.h"
#include "sim/component/component.h"
#include "sim/schema/declaration.h"

namespace napkin::components {

struct StoreRegionKeys {
  enum class Promote : std::uint8_t { kAnyRegion, kSameRegion };

  std::optional<std::string> primary;
  /// Hosts by region; or one entry with the word of the scenario in brackets, "(provider)".
  std::vector<std::pair<std::string, std::int64_t>> control;
  std::optional<Promote> promote;

  /// The number of hosts in the control group.
  [[nodiscard]] std::int64_t control_hosts() const;

  /// Reports the keys that cannot act with this replication.
  void check(const ReplicationKeys& replication, const KeyPlaces& places) const;
};

void declare(Declaration<StoreRegionKeys>& keys);

/// The regions of the hosts of a store.
struct StoreRegions {
  std::vector<Region*> members{};  ///< by number in a shard; empty: all are in the store's region
  ControlPlaces control{};         ///< without regions: three hosts in that of the store
  const Region* of_primaries = nullptr;  ///< null: a member in any region may become the primary

  [[nodiscard]] static StoreRegions of(const ComponentContext& context,
                                       const StoreRegionKeys& keys);

  /// The longest mean time of a message and its reply between two of these regions.
  [[nodiscard]] Duration round_trip() const;
};

}  // namespace napkin::components
