// The connections of a pool that can serve the same calls, in the order in which calls take them.
//
// A pool may have thousands of connections, and each call asks for a free one and for those that
// must close. So the list has an index for each question, and a call takes O(log n).
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "sim/kernel/time.h"

namespace napkin::components {

class ConnectionPort;

/// One connection as its pool sees it. Only ConnectionList::change may change it.
struct PooledConnection {
  std::uint64_t number = 0;
  std::uint64_t place = 0;         ///< in the order of its list
  ConnectionPort* port = nullptr;  ///< null until the server has accepted it
  bool is_open = false;
  bool is_ending = false;  ///< takes no further calls
  std::int64_t calls = 0;  ///< in progress; the process that opens it counts as one
  Time retires_at = kTimeMax;
  Time idle_since{0};
  std::optional<Time> abandoned{};  ///< see ConnectionTable::close
};

/// Owns its connections. Their addresses stay the same until they are erased.
class ConnectionList {
 public:
  /// With `is_multiplexed`, a connection is free also while it has calls.
  explicit ConnectionList(bool is_multiplexed) : is_multiplexed_(is_multiplexed) {}

  /// By their place in the list.
  [[nodiscard]] const std::map<std::uint64_t, PooledConnection>& all() const { return by_place_; }

  [[nodiscard]] std::int64_t size() const { return std::ssize(by_place_); }

  /// The number of connections that are not ending.
  [[nodiscard]] std::int64_t lasting() const { return std::ssize(lasting_by_port_); }

  /// The first connection that can take a call; null if there is none.
  [[nodiscard]] const PooledConnection* first_free() const {
    return free_.empty() ? nullptr : free_.begin()->second;
  }

  /// Appends a connection that is not open yet.
  const PooledConnection& add(std::uint64_t number) {
    PooledConnection& added = by_place_[++last_place_];
    added = {.number = number, .place = last_place_};
    reindex(added, {}, keys_of(added));
    return added;
  }

  /// Calls `edit` with the connection. Requires: `edit` keeps `number` and `place`.
  template <class Edit>
  void change(const PooledConnection& connection, Edit edit) {
    PooledConnection& own = by_place_.at(connection.place);
    const Keys before = keys_of(own);
    edit(own);
    reindex(own, before, keys_of(own));
  }

  void move_to_end(const PooledConnection& connection) {
    const Keys before = keys_of(connection);
    auto entry = by_place_.extract(connection.place);
    entry.key() = entry.mapped().place = ++last_place_;
    const PooledConnection& moved = by_place_.insert(by_place_.end(), std::move(entry))->second;
    reindex(moved, before, keys_of(moved));
  }

  void erase(const PooledConnection& connection) {
    reindex(connection, keys_of(connection), {});
    by_place_.erase(std::uint64_t{connection.place});
  }

  /// Marks all connections to `port` as ending.
  void end_all_to(const ConnectionPort* port) {
    for (auto one = lasting_by_port_.lower_bound({port, 0});
         one != lasting_by_port_.end() && one->first.first == port;) {
      change(*(one++)->second, [](PooledConnection& ended) { ended.is_ending = true; });
    }
  }

  /// The connections that have ended and have no calls, those that retire by `now`, and those that
  /// are idle since `idle_since` or longer. The last one of the list comes first.
  [[nodiscard]] std::vector<const PooledConnection*> due(Time now,
                                                         std::optional<Time> idle_since) const {
    std::vector<const PooledConnection*> found;
    const auto add_until = [&found](const Index<Time>& index, Time until) {
      for (auto one = index.begin(); one != index.end() && one->first.first <= until; ++one) {
        found.push_back(one->second);
      }
    };
    add_until(ending_, now);
    if (idle_since) {
      add_until(idle_, *idle_since);
    }
    std::ranges::sort(found, std::greater{}, &PooledConnection::place);
    found.erase(std::unique(found.begin(), found.end()), found.end());
    return found;
  }

 private:
  /// By a key, then by the number of the connection.
  template <class Key>
  using Index = std::map<std::pair<Key, std::uint64_t>, const PooledConnection*>;

  /// The key of a connection in each index that contains it.
  struct Keys {
    std::optional<const ConnectionPort*> lasting{};
    std::optional<std::uint64_t> free{};
    std::optional<Time> idle{};
    std::optional<Time> ending{};
  };

  [[nodiscard]] Keys keys_of(const PooledConnection& one) const {
    if (one.is_ending) {
      return one.calls == 0 ? Keys{.ending = Time{0}} : Keys{};
    }
    const bool is_free = one.is_open && (one.calls == 0 || is_multiplexed_);
    return {.lasting = one.port,
            .free = is_free ? std::optional(one.place) : std::nullopt,
            .idle = one.calls == 0 ? std::optional(one.idle_since) : std::nullopt,
            .ending = one.retires_at == kTimeMax ? std::nullopt : std::optional(one.retires_at)};
  }

  void reindex(const PooledConnection& one, const Keys& before, const Keys& after) {
    const auto update = [&one](auto& index, const auto& old_key, const auto& new_key) {
      if (old_key && old_key != new_key) {
        index.erase({*old_key, one.number});
      }
      if (new_key && old_key != new_key) {
        index.emplace(std::pair(*new_key, one.number), &one);
      }
    };
    update(lasting_by_port_, before.lasting, after.lasting);
    update(free_, before.free, after.free);
    update(idle_, before.idle, after.idle);
    update(ending_, before.ending, after.ending);
  }

  bool is_multiplexed_;
  std::uint64_t last_place_ = 0;
  std::map<std::uint64_t, PooledConnection> by_place_;
  Index<const ConnectionPort*> lasting_by_port_;  // no result depends on the order of the ports
  Index<std::uint64_t> free_;                     // by place
  Index<Time> idle_;                              // by the end of the last call
  Index<Time> ending_;                            // by the time at which they must end
};

}  // namespace napkin::components
