#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>

#include "sim/kernel/time.h"
#include "sim/net/turns.h"

namespace napkin::components {

/// For reports: whether a partition has had to go on without the log of its leader. A planned
/// change of the leader is no such loss, and neither is a restart after which it leads again.
class LeaderLosses {
 public:
  /// The broker has crashed or is silent. This counts only if it is the latest leader.
  void fail(std::uint32_t partition, std::uint32_t broker, Time now) {
    Turns::take();
    if (const auto leader = leaders_.find(partition);
        leader != leaders_.end() && leader->second == broker) {
      failed_at_.try_emplace(partition, now);
    }
  }

  /// The broker leads from now on.
  void lead(std::uint32_t partition, std::uint32_t broker) {
    Turns::take();
    if (const auto failure = failed_at_.extract(partition);
        failure && leaders_[partition] != broker) {
      first_ = std::min(first_, failure.mapped());
    }
    leaders_[partition] = broker;
  }

  /// With Raft: the next election is planned.
  void hand_over(std::uint32_t partition) {
    Turns::take();
    planned_.insert(partition);
  }

  /// With Raft: the broker has won an election. Unless that was planned, its leader has failed.
  void elect(std::uint32_t partition, std::uint32_t broker, Time now) {
    Turns::take();
    if (planned_.erase(partition) == 0 && leaders_.contains(partition)) {
      failed_at_.try_emplace(partition, now);
    }
    lead(partition, broker);
  }

  /// A leader has crashed, and does not have its whole log any more.
  void lose_log(Time now) {
    Turns::take();
    first_ = std::min(first_, now);
  }

  /// The time of the first loss. A leader that has not returned counts as lost.
  [[nodiscard]] std::optional<Time> first() const {
    Time time = first_;
    for (const auto& [partition, since] : failed_at_) {
      time = std::min(time, since);
    }
    return time == kTimeMax ? std::nullopt : std::optional(time);
  }

 private:
  std::map<std::uint32_t, std::uint32_t> leaders_;  // by partition, as the next two
  std::map<std::uint32_t, Time> failed_at_;
  std::set<std::uint32_t> planned_;
  Time first_ = kTimeMax;
};

}  // namespace napkin::components
