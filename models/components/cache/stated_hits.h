// A cache whose hit ratio the scenario states. That ratio already has its expiries, evictions and
// deletes, so the server only has to know which objects it has lost or never had.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>

#include "models/common/caching/memory.h"
#include "sim/random/law.h"
#include "sim/random/random.h"

namespace napkin::components {

class StatedHits {
 public:
  /// `room` is the number of objects that the server can keep.
  StatedHits(double ratio,
             std::optional<Duration> ttl,
             Duration stale_for,
             double room,
             RandomStream random)
      : ratio_(ratio), ttl_(ttl), stale_for_(stale_for), room_(room), random_(random) {}

  /// True for a read that misses even in a full cache.
  [[nodiscard]] bool draws_miss(Time now) {
    const bool misses = random_.uniform() >= ratio_;
    if (misses && stored_ > 0 && ++unfilled_ == 1) {
      unfilled_since_ = now;
    }
    return misses;
  }

  /// Whether another read hits, although the server has not stored its key in this run. `owner` had
  /// the key at the start; with `was_kept`, this server had it too.
  ///
  /// A cache has forgotten its past after one time to live, or after it has stored as many objects
  /// as it can keep. Until then, such hits return in proportion.
  [[nodiscard]] bool has_unseen(std::size_t owner, bool was_kept, Time now) {
    if (const double expired = expired_share(now); expired > 0 && random_.uniform() < expired) {
      return false;
    }
    if (was_kept && !was_emptied_) {
      return true;
    }
    const Refill& refill = refills_.try_emplace(owner, Refill{now, stored_}).first->second;
    const double by_time = ttl_ ? to_seconds(now - refill.since) / to_seconds(*ttl_) : 0;
    return random_.uniform() < std::max(by_time, (stored_ - refill.stored_before) / room_);
  }

  void count_stored(Time now) {
    if (unfilled_ >= kUnfilledMin) {
      recovered_at_ =
          now + Law::to_duration(1e9 * expired_share(now) * to_seconds(ttl_.value_or(0s)));
    }
    unfilled_ = 0;
    stored_ += 1;
  }

  void clear() {
    was_emptied_ = true;
    refills_.clear();
  }

 private:
  struct Refill {
    Time since{0};
    double stored_before = 0;
  };

  /// Fewer misses in a row may be on their way, or ask for rows that do not exist.
  static constexpr std::int64_t kUnfilledMin = 8;

  /// While no miss is filled, the objects expire evenly over their time to live. Afterwards, they
  /// return at the same pace.
  [[nodiscard]] double expired_share(Time now) const {
    if (!ttl_) {
      return 0;
    }
    const Time since = unfilled_ >= kUnfilledMin ? unfilled_since_ : now;
    const Duration lacking = std::max<Duration>(recovered_at_ - since, 0s) +
                             std::max<Duration>(now - since - stale_for_, 0s);
    return std::min(to_seconds(lacking) / to_seconds(*ttl_), 1.0);
  }

  double ratio_;
  std::optional<Duration> ttl_;
  Duration stale_for_;
  double room_;
  RandomStream random_;
  std::map<std::size_t, Refill> refills_;  // by the first owner of the keys
  double stored_ = 0;
  std::int64_t unfilled_ = 0;  // the misses since it last stored an object
  Time unfilled_since_{0};
  Time recovered_at_{0};
  bool was_emptied_ = false;
};

}  // namespace napkin::components
