#pragma once

#include <algorithm>  // clamp, min
#include <cstddef>    // size_t
#include <cstdint>    // uint32_t, uint64_t
#include <deque>      // deque
#include <memory>
#include <optional>  // optional
#include <string>    // string
#include <utility>
#include <vector>  // vector

#include "models/algorithms/replication/write_ahead_log.h"
#include "models/common/servers/placement.h"
#include "sim/net/endpoint.h"

namespace napkin::components {

/// The DNS name of the primary of a shard. A promotion changes it after `discovery_takes`.
class PrimaryName {
 public:
  void point_to(std::uint32_t member, Time from, bool is_planned) {
    changes_.emplace_back(from, member);
    is_planned_ = is_planned;
  }

  /// True after a switchover, in which the former primary has closed its connections.
  [[nodiscard]] bool was_handed_over() const { return is_planned_; }

  [[nodiscard]] std::uint32_t member(Time now) const {
    const auto last = std::find_if(
        changes_.rbegin(), changes_.rend(), [now](const auto& one) { return one.first <= now; });
    return last == changes_.rend() ? 0 : last->second;
  }

 private:
  std::vector<std::pair<Time, std::uint32_t>> changes_;
  bool is_planned_ = false;
};

/// The address book of a shard: where its members and the control group receive messages.
struct ShardAddresses {
  std::uint32_t shard = 0;
  const KeyPlacement* placement = nullptr;          ///< of the keys at the start; not owned
  std::vector<Endpoint*> members{};                 ///< by number; not owned
  const std::vector<Endpoint*>* control = nullptr;  ///< not owned; null without replicas
  Endpoint* backup = nullptr;                       ///< not owned; null without backups
  /// By number, if several members share a host. Otherwise a member has the name of its host.
  std::vector<std::string> names{};
  mutable PrimaryName name{};                           ///< its members change it
  const std::deque<ShardAddresses>* voters = nullptr;   ///< all shards, if their primaries vote
  std::vector<std::shared_ptr<Endpoint>> vote_ports{};  ///< by number, if they vote
  std::vector<std::size_t> indexes{};  ///< by number: its place among all servers of the store
  std::uint32_t founders = 1;          ///< the members that it began with; further ones join empty
  // In these sets, bit n stands for member n.
  std::uint32_t listed = 1;  ///< callers use them; a new member is listed when it has caught up
  std::uint32_t gone = 0;    ///< they were removed, and no other member gets their number
  std::uint32_t candidates = ~0U;  ///< they may become the primary

  /// The numbers that a shard can give out during a run.
  static constexpr std::size_t kNumbersMax = 31;

  [[nodiscard]] std::uint32_t present() const { return ((1U << indexes.size()) - 1) & ~gone; }

  [[nodiscard]] bool is_listed(std::size_t member) const { return ((listed >> member) & 1U) != 0; }

  [[nodiscard]] bool is_gone(std::size_t member) const { return ((gone >> member) & 1U) != 0; }
};

/// The shards of a store by number. Those that are added later do not move the others.
using ShardList = std::deque<ShardAddresses>;

/// A decision of the control group, carried by its messages. A later term overrides an earlier one.
struct Leadership {
  static constexpr std::uint32_t kNone = ~std::uint32_t{0};

  std::uint64_t term = 1;
  std::uint32_t primary = kNone;  ///< kNone: an election is under way
  std::uint32_t members = 0;      ///< bit n: member n took part in the election
  bool is_planned = false;        ///< the previous primary has handed over
  /// In the answer to a heartbeat: a shard of the store has no primary that serves.
  bool lacks_shard = false;
  std::vector<std::uint32_t> voters{};  ///< likewise, if they vote: the last primary of each shard
};

/// The state of a member, carried by its heartbeats and by its answers to the control group.
struct MemberReport {
  std::uint32_t shard = 0;
  std::uint32_t member = 0;
  std::uint64_t term = 0;       ///< the latest one that it knows; 0 after the loss of its disk
  std::uint64_t last_term = 0;  ///< in which the last record of its log was written
  algorithms::LogPosition received;
  algorithms::LogPosition applied;
  bool leads = false;
  bool is_ready = true;   ///< false during its restart or its promotion
  bool has_votes = true;  ///< see PrimaryVotes
  bool has_data = true;   ///< false until a new copy has replaced a lost disk
  /// A primary that has stopped for a switchover names the member that has its whole log.
  std::uint32_t successor = Leadership::kNone;
};

/// The timing of failure detection. A primary is replaced when `fail_over_after` has passed since
/// its first missing heartbeat. It stops earlier on its own, because it only acts while the leader
/// of the control group has answered a heartbeat within `lease()`.
struct HeartbeatTimes {
  static constexpr int kPerFailOver = 20;

  /// Short fail-over times are rounded up, so that an answer arrives within a lease.
  explicit HeartbeatTimes(Duration fail_over_after)
      : period(fail_over_after / kPerFailOver < 1ms ? 1ms : fail_over_after / kPerFailOver),
        step(period) {}

  /// The silence after which the control group replaces a primary.
  [[nodiscard]] Duration detection() const { return kPerFailOver * step; }

  /// Counts from the last heartbeat that was answered.
  [[nodiscard]] Duration lease() const {
    return demote_after ? std::min(period + *demote_after, detection()) : detection();
  }

  /// A member with at most this many steps of silence is expected to answer.
  [[nodiscard]] std::uint32_t steps_of_reporting() const {
    return static_cast<std::uint32_t>(std::clamp<std::int64_t>(2 * period / step, 2, kPerFailOver));
  }

  Duration period;  ///< between two heartbeats
  Duration step;    ///< the control group counts silence in this unit
  /// From the first heartbeat without an answer to the end of the lease. Empty: see `detection`.
  std::optional<Duration> demote_after{};
};

}  // namespace napkin::components
