#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "models/algorithms/base/time.h"
#include "models/algorithms/resilience/heartbeat_table.h"

namespace napkin::algorithms {

/// The users who are online, by heartbeat: a user is online while the last heartbeat is not older
/// than the timeout. Friends request the status when they need it, so a recovered network does not
/// cause a flood of notifications.
///
///     PresenceTable presence({.timeout_ticks = 60});          // ticks of a second
///     presence.heart_beat(user, now);                          // every 10 s
///     if (presence.is_online(friend_of_user, now)) { ... }
///
/// Users who are numbered densely from 0 take 4 to 5 bytes each, in an array. The array grows only
/// while an eighth of its users are online. Other users are in a HeartbeatTable, at about 35 bytes
/// per user online. A call takes O(log ticks of the timeout). Source: the online status of the chat
/// chapters (pull with the heartbeat each 10 s, offline after a minute).
class PresenceTable final {
 public:
  using Tick = std::uint32_t;

  struct Options {
    /// Online up to and including this many ticks after the last heartbeat.
    Tick timeout_ticks = 60;
  };

  explicit PresenceTable(Options options);

  /// Notes a heartbeat of `user`. A tick earlier than the latest one counts as the latest.
  void heart_beat(std::uint32_t user, Tick now);

  /// Logs the user out. The user is offline immediately.
  void leave(std::uint32_t user);

  /// Whether `user` is online at `now`. For a user outside the array, `now` must not be before the
  /// latest online_count().
  [[nodiscard]] bool is_online(std::uint32_t user, Tick now) const;

  /// Number of users online at `now`. Removes the others from the HeartbeatTable.
  [[nodiscard]] std::size_t online_count(Tick now);

  /// Calls visit(user) for the users online at `now`, in order of their numbers. O(users log
  /// users).
  template <class Visit>
  void for_each_online(Tick now, Visit&& visit) const {
    for (const std::uint32_t user : online_users(now)) {
      visit(user);
    }
  }

  [[nodiscard]] std::size_t memory_bytes() const;

 private:
  /// The users of the array whose last heartbeat has this tick.
  struct TickCount {
    Tick tick = 0;
    std::uint32_t users = 0;
  };

  [[nodiscard]] bool is_recent(Tick heard, Tick now) const;
  [[nodiscard]] bool is_online_in_array(std::uint32_t user, Tick now) const;
  [[nodiscard]] std::vector<std::uint32_t> online_users(Tick now) const;
  void advance(Tick now);
  void count_at_latest();

  Tick timeout_ticks_;
  Tick latest_ = 0;
  std::vector<Tick> last_heard_;   // by user: tick + 1; 0: the user is not in the array
  std::vector<TickCount> counts_;  // sorted by tick
  std::size_t first_recent_ = 0;   // in counts_; earlier ticks have expired
  std::size_t online_in_array_ = 0;
  HeartbeatTable others_;  // a tick is a nanosecond here
};

}  // namespace napkin::algorithms
