#pragma once

#include <cstddef>
#include <cstdint>

#include "models/algorithms/base/time.h"

namespace napkin::algorithms {

/// Prevents a standing queue, that is, a queue that never drains: drops work when even the shortest
/// wait within an interval was too long.
///
/// A short burst causes no drops. With a standing queue, drops come faster and faster
/// (at intervals / sqrt(count)), until the wait falls below the target. Nothing depends on
/// the rates of arrival or service. O(1) per piece of work.
/// Source: Nichols and Jacobson, "Controlling queue delay", ACM Queue 2012; RFC 8289, section 5.
///
///     CoDel codel;
///     while (!queue.empty()) {
///       const Job job = queue.pop();
///       if (!codel.should_drop(now - job.arrived, queue.size(), now)) return run(job);
///       refuse(job);
///     }
class CoDel final {
 public:
  struct Options {
    Duration target = 5ms;      ///< a wait that is acceptable permanently
    Duration interval = 100ms;  ///< how long a longer wait is accepted; at least a round trip
  };

  CoDel() : CoDel(Options{}) {}

  /// Throws std::invalid_argument unless 0 < target <= interval.
  explicit CoDel(Options options);

  /// Decides about a piece of work that leaves the queue at `now`, after `waited`, while `left`
  /// others stay there. The last one is never dropped.
  [[nodiscard]] bool should_drop(Duration waited, std::size_t left, Time now);

  /// True while there is a standing queue.
  [[nodiscard]] bool is_dropping() const { return is_dropping_; }

 private:
  [[nodiscard]] bool has_waited_too_long(Duration waited, std::size_t left, Time now);
  [[nodiscard]] Time next_drop(Time after) const;

  Options options_;
  bool is_above_ = false;  // the wait is above the target ...
  Time above_until_{0};    // ... which is accepted until then
  bool is_dropping_ = false;
  bool has_dropped_ = false;  // the previous piece of work was dropped
  Time drop_next_{0};
  std::uint64_t count_ = 0;  // drops since the start of the standing queue
  std::uint64_t last_count_ = 0;
};

}  // namespace napkin::algorithms
