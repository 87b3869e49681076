#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <utility>

#include "models/algorithms/base/time.h"

namespace napkin::algorithms {

/// The leases of memcache: on a miss the cache lets one client fill the key, and it refuses a value
/// that was read before the key was deleted.
///
/// The first prevents thundering herds, the second stale values: a client that read the database
/// before a write, and fills the cache after the deletion that followed the write, would leave the
/// old value there permanently. O(log keys) per call; memory for the keys missed within `period`.
/// Source: Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013, section 3.2.1.
///
///     FillLeases leases;
///     if (const auto token = leases.on_miss(key, now)) fetch(key, *token); else retry_soon();
///     if (leases.on_fill(key, token, later)) cache.put(key, value);
///     leases.on_delete(key);
class FillLeases final {
 public:
  /// The cache issues one token per key and `period`. Throws std::invalid_argument unless it is
  /// positive.
  explicit FillLeases(Duration period = 10s);

  /// The token to fill the key with. Empty if another client is filling it: wait a little and read
  /// again, or use an old value.
  std::optional<std::uint64_t> on_miss(std::uint64_t key, Time now);

  /// Returns true if the cache may store the value. A token counts once, for `period`, and until
  /// the key is deleted.
  bool on_fill(std::uint64_t key, std::uint64_t token, Time now);

  /// The key was deleted because its value has changed: the outstanding token becomes invalid.
  void on_delete(std::uint64_t key) { leases_.erase(key); }

  /// The expiry time of the outstanding token; `now` if there is none.
  [[nodiscard]] Time ends_at(std::uint64_t key, Time now) const;

  /// Number of outstanding tokens.
  [[nodiscard]] std::size_t size() const { return leases_.size(); }

 private:
  void expire(Time now);

  Duration period_;
  Time now_ = Time::min();
  std::uint64_t tokens_ = 0;

  struct Lease {
    std::uint64_t token = 0;
    Time ends{0};
  };

  std::map<std::uint64_t, Lease> leases_;  // by key

  struct Given {
    Time at{0};
    std::uint64_t key = 0;
    std::uint64_t token = 0;
  };

  std::deque<Given> given_;  // in order of time
};

}  // namespace napkin::algorithms
