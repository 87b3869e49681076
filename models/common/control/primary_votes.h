#pragma once

#include <cstdint>
#include <vector>

#include "models/common/control/membership.h"

namespace napkin::components {

/// Finds out whether one member of a store reaches most of its primaries, as in Redis Cluster.
///
/// The heartbeats of a member count only while it does. So a replica without these votes is not
/// promoted, and a primary without them loses its lease. The control group only keeps the record.
class PrimaryVotes {
 public:
  /// `host` and `shards` must outlive the object.
  PrimaryVotes(Host& host, const ShardList& shards, HeartbeatTimes times);

  [[nodiscard]] bool has_majority() const {
    return host_.kernel().now() - confirmed_ <= period() + times_.period;
  }

  /// The primary of each shard, from the answer to a heartbeat.
  void learn(const std::vector<std::uint32_t>& primaries) { primaries_ = primaries; }

 private:
  [[nodiscard]] Duration period() const;
  [[nodiscard]] Task<void> ask_for_ever();
  [[nodiscard]] Task<void> ask();

  Host& host_;
  const ShardList& shards_;
  HeartbeatTimes times_;
  std::vector<std::uint32_t> primaries_;  // of a shard that is missing here: its first member
  Time confirmed_;                        // most primaries have answered
};

}  // namespace napkin::components
