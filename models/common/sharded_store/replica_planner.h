#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/common/replication/replication_keys.h"
#include "sim/component/planned_move.h"
#include "sim/net/disk.h"

namespace napkin::components {

/// The arithmetic of the full copies to the replicas of a store, for `Profile::plan_move`.
struct ReplicaPlanner {
  std::int64_t shards = 1;
  ReplicationKeys replication{};
  double card_bps = 0;
  std::optional<DiskOptions> disk{};
  Law apply{};
  double bytes = 0;                   ///< that the keys of the store state
  std::vector<std::string> writes{};  ///< the operations that change its data

  /// The bytes per second that one server can send.
  [[nodiscard]] double top_rate() const;
  [[nodiscard]] PlannedMove with_catch_up(PlannedMove move, double seconds) const;
  [[nodiscard]] std::optional<PlannedMove> operator()(const MoveCause& cause,
                                                      MovedSizes sizes) const;
};

}  // namespace napkin::components
