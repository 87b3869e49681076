#pragma once

#include <algorithm>
#include <cstddef>        // size_t
#include <cstdint>        // int64_t, uint64_t
#include <map>            // map
#include <unordered_map>  // unordered_map
#include <utility>
#include <vector>  // vector

#include "models/common/replication/member_log.h"
#include "models/structures/movable.h"
#include "sim/history/store_history.h"
#include "sim/net/turns.h"

namespace napkin::components {

/// How long shards had no primary after a crash of it, or while a backup replaced their data.
struct PrimaryLosses {
  std::map<std::size_t, Time> without_since{};  ///< by shard
  Duration total{0};
  std::int64_t count = 0;
};

/// Collects the reports of the members of a store. They never read from it.
///
/// It records in a history which write of a key each call wrote or read, or which operations a
/// structure executed. Without a history, it records none of this.
class StoreObserver {
 public:
  /// `store` must outlive it.
  explicit StoreObserver(const RecordedStore& store) : store_(store) {}

  void report_to(StoreHistory& history) { history_ = &history; }

  /// Null if none is recorded.
  [[nodiscard]] StoreHistory* history() const { return history_; }

  /// A primary has appended the change of a `request` to its log, as the record at `position`.
  void wrote(const Request& request,
             std::uint32_t shard,
             std::uint64_t term,
             algorithms::LogPosition position,
             Time now) {
    if (history_ != nullptr) [[unlikely]] {
      add_write(request, shard, term, position, now);
    }
  }

  /// It has appended keys that another shard has sent.
  void moved(const Request& request,
             std::uint32_t shard,
             std::uint64_t term,
             algorithms::LogPosition position) {
    if (history_ != nullptr) [[unlikely]] {
      add_moved(request, shard, term, position);
    }
  }

  /// The disk of a crashed primary does not have the records after `end`. In the same term, it may
  /// write others with these positions.
  void cut(std::uint32_t shard, std::uint64_t term, algorithms::LogPosition end);

  /// The write of a key that readers of this log see; 0: the value of the start, or no history.
  [[nodiscard]] std::uint64_t version_of(std::uint64_t key,
                                         std::uint32_t shard,
                                         const MemberLog& log) const {
    return history_ == nullptr ? 0 : last_write(key, shard, log, log.applied);
  }

  /// A node with this log answers the `request`. Readers see the records up to `visible`.
  void read(const Request& request,
            std::uint32_t shard,
            const MemberLog& log,
            algorithms::LogPosition visible,
            Time now) {
    if (history_ != nullptr) [[unlikely]] {
      add_read(request, shard, log, visible, now);
    }
  }

  /// The primary of a shard has crashed.
  void lost_primary(std::size_t shard, Time now) {
    Turns::take();
    losses_.without_since.emplace(shard, now);
  }

  /// The crashed primary did not wait for its replicas. Its last writes are safe only if it
  /// `keeps_log`, and is the next primary too.
  void lost_lone_primary(std::size_t shard, std::size_t member, bool keeps_log, Time now) {
    Turns::take();
    if (keeps_log) {
      lone_primaries_.try_emplace(shard, member, now);
    } else {
      unsafe_since_ = std::min(unsafe_since_, now);
    }
  }

  /// The first crash after which a shard went on without such writes; kTimeMax if there is none.
  /// With `fails_over`, this will also happen to a shard whose primary has not returned.
  [[nodiscard]] Time unsafe_since(bool fails_over) const;

  /// A backup replaces the data of a shard.
  void began_restore(std::size_t shard, Time now) {
    Turns::take();
    restores_.without_since.emplace(shard, now);
    lost_items_.erase(shard);
  }

  /// A member without the data of the start has become the primary.
  void led_empty(std::size_t shard, double items) {
    Turns::take();
    lost_items_.emplace(shard, items);
  }

  [[nodiscard]] const std::map<std::size_t, double>& lost_items() const { return lost_items_; }

  /// A member has become the primary of a shard.
  void found_primary(std::size_t shard, std::size_t member, Time now);

  [[nodiscard]] const PrimaryLosses& losses() const { return losses_; }

  [[nodiscard]] const PrimaryLosses& restores() const { return restores_; }

 private:
  /// A record in the log of a shard. After a fail-over, another record may have its position.
  struct Write {
    std::uint32_t shard = 0;
    std::uint64_t term = 0;
    algorithms::LogPosition position;
    std::uint64_t version = 0;
    bool removes = false;
  };

  void add_write(const Request& request,
                 std::uint32_t shard,
                 std::uint64_t term,
                 algorithms::LogPosition position,
                 Time now);
  void add_moved(const Request& request,
                 std::uint32_t shard,
                 std::uint64_t term,
                 algorithms::LogPosition position);
  void add_read(const Request& request,
                std::uint32_t shard,
                const MemberLog& log,
                algorithms::LogPosition visible,
                Time now);
  /// The version of a key after the record `last`; 0: that of the start.
  [[nodiscard]] std::uint64_t last_write(std::uint64_t key,
                                         std::uint32_t shard,
                                         const MemberLog& log,
                                         algorithms::LogPosition last) const;

  const RecordedStore& store_;
  PrimaryLosses losses_;
  PrimaryLosses restores_;
  std::map<std::size_t, double> lost_items_;                            // by shard
  std::map<std::size_t, std::pair<std::size_t, Time>> lone_primaries_;  // by shard; since when
  Time unsafe_since_ = kTimeMax;
  StoreHistory* history_ = nullptr;
  std::unordered_map<std::uint64_t, std::vector<Write>> writes_;  // by key
  std::uint64_t versions_ = 0;
};

}  // namespace napkin::components
