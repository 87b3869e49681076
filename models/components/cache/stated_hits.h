// A cache whose hit ratio the scenario states. That ratio already has its expiries, evictions and
// deletes, so the server only has to know which objects it has lost or never had.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>

#include "models/common/caching/memory.h"
#include "sim/random/random.h"

namespace napkin::components {

class StatedHits {
 public:
  /// `room` is the number of objects that the server can keep.
  StatedHits(double ratio, std::optional<Duration> ttl, double room, RandomStream random)
      : ratio_(ratio), ttl_(ttl), room_(room), random_(random) {}

  /// True for a read that misses even in a full cache.
  [[nodiscard]] bool draws_miss() { return random_.uniform() >= ratio_; }

  /// Whether another read hits, although the server has not stored its key in this run. `owner` had
  /// the key at the start; with `was_kept`, this server had it too.
  ///
  /// A cache has forgotten its past after one time to live, or after it has stored as many objects
  /// as it can keep. Until then, such hits return in proportion.
  [[nodiscard]] bool has_unseen(std::size_t owner, bool was_kept, Time now) {
    if (was_kept && !was_emptied_) {
      return true;
    }
    const Refill& refill = refills_.try_emplace(owner, Refill{now, stored_}).first->second;
    const double by_time = ttl_ ? to_seconds(now - refill.since) / to_seconds(*ttl_) : 0;
    return random_.uniform() < std::max(by_time, (stored_ - refill.stored_before) / room_);
  }

  void count_stored() { stored_ += 1; }

  void clear() {
    was_emptied_ = true;
    refills_.clear();
  }

 private:
  struct Refill {
    Time since{0};
    double stored_before = 0;
  };

  double ratio_;
  std::optional<Duration> ttl_;
  double room_;
  RandomStream random_;
  std::map<std::size_t, Refill> refills_;  // by the first owner of the keys
  double stored_ = 0;
  bool was_emptied_ = false;
};

}  // namespace napkin::components
