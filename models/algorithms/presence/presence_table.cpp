#include "models/algorithms/presence/presence_table.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <utility>

#include "models/algorithms/base/growth.h"

namespace napkin::algorithms {

namespace {

/// The array may have this many places for each user online, and some more.
constexpr std::size_t kPlacesPerUserOnline = 8;
constexpr std::size_t kPlacesAtFirst = 64;

constexpr std::size_t kTickCountsAtFirst = 8;

}  // namespace

PresenceTable::PresenceTable(Options options)
    : timeout_ticks_(options.timeout_ticks),
      others_({.timeout = Duration{std::int64_t{options.timeout_ticks} + 1}}) {
  counts_.reserve(kTickCountsAtFirst);
}

void PresenceTable::heart_beat(std::uint32_t user, Tick now) {
  advance(now);
  const std::size_t places_max =
      kPlacesPerUserOnline * (online_in_array_ + others_.size()) + kPlacesAtFirst;
  if (user >= last_heard_.size() && user < places_max) {
    detail::grow_by_quarter(last_heard_, std::size_t{user} + 1 - last_heard_.size());
    last_heard_.resize(std::size_t{user} + 1);
  }
  if (user >= last_heard_.size()) {
    others_.beat(user, Time{latest_});
    return;
  }
  leave(user);
  if (latest_ == std::numeric_limits<Tick>::max()) {  // the array cannot store this tick
    others_.beat(user, Time{latest_});
    return;
  }
  last_heard_[user] = latest_ + 1;
  count_at_latest();
}

void PresenceTable::leave(std::uint32_t user) {
  if (is_online_in_array(user, latest_)) {
    --std::ranges::lower_bound(counts_, last_heard_[user] - 1, {}, &TickCount::tick)->users;
    --online_in_array_;
  }
  if (user < last_heard_.size() && last_heard_[user] != 0) {
    last_heard_[user] = 0;
  } else {
    others_.leave(user);
  }
}

bool PresenceTable::is_online(std::uint32_t user, Tick now) const {
  if (is_online_in_array(user, now)) {
    return true;
  }
  const std::optional<Time> heard = others_.last_beat(user);
  return heard && is_recent(static_cast<Tick>(heard->count()), now);
}

std::size_t PresenceTable::online_count(Tick now) {
  advance(now);
  static_cast<void>(others_.expire(Time{latest_}));
  return online_in_array_ + others_.size();
}

std::size_t PresenceTable::memory_bytes() const {
  return last_heard_.capacity() * sizeof(Tick) + counts_.capacity() * sizeof(TickCount) +
         others_.memory_bytes();
}

bool PresenceTable::is_recent(Tick heard, Tick now) const {
  return now <= heard || now - heard <= timeout_ticks_;
}

bool PresenceTable::is_online_in_array(std::uint32_t user, Tick now) const {
  return user < last_heard_.size() && last_heard_[user] != 0 &&
         is_recent(last_heard_[user] - 1, now);
}

std::vector<std::uint32_t> PresenceTable::online_users(Tick now) const {
  std::vector<std::uint32_t> online;
  for (std::size_t user = 0; user < last_heard_.size(); ++user) {
    if (is_online_in_array(static_cast<std::uint32_t>(user), now)) {
      online.push_back(static_cast<std::uint32_t>(user));
    }
  }
  others_.for_each([&](std::uint64_t user, Time heard) {
    if (is_recent(static_cast<Tick>(heard.count()), now)) {
      online.push_back(static_cast<std::uint32_t>(user));
    }
  });
  std::ranges::sort(online);
  return online;
}

void PresenceTable::advance(Tick now) {
  latest_ = std::max(latest_, now);
  while (first_recent_ < counts_.size() && !is_recent(counts_[first_recent_].tick, latest_)) {
    online_in_array_ -= std::exchange(counts_[first_recent_++].users, 0);
  }
}

void PresenceTable::count_at_latest() {
  if (counts_.empty() || counts_.back().tick != latest_) {
    if (counts_.size() == counts_.capacity()) {
      // Half of the room is free afterwards, so this takes amortised O(1).
      std::erase_if(counts_, [](const TickCount& count) { return count.users == 0; });
      counts_.reserve(2 * counts_.size());
      first_recent_ = 0;
    }
    counts_.push_back({.tick = latest_});
  }
  ++counts_.back().users;
  ++online_in_array_;
}

}  // namespace napkin::algorithms
