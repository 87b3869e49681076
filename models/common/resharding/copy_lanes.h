#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include "sim/kernel/time.h"

namespace napkin::components {

/// The batches of a copy that are on their way at the same time.
///
/// Only one of them has keys, so that these stay in order. The others carry the bytes and do the
/// work of further rows, which the next batch with keys then takes along at no cost.
///
/// A lane is added if the rate needs it, and taken away if a batch has waited in queues. So the
/// copy fills a resource that is too small, but does not flood it.
struct CopyLanes {
  static constexpr int kMost = 64;
  static constexpr Duration kQueueMost = 50ms;

  double rows = 1;          ///< of each batch
  Duration interval{0};     ///< between two batches, at the written rate
  double paid = 0;          ///< rows
  std::uint64_t round = 0;  ///< the number of finished batches with keys
  Time last_sent{0};
  int lanes = 0;
  int busy = 0;
  bool lacks_lane = false;
  Duration fastest = Duration::max();

  /// False if all lanes are busy, or the keys are far behind.
  [[nodiscard]] bool take(Time now) {
    if (busy >= lanes || paid > 4 * kMost * rows) {
      lacks_lane = true;
      return false;
    }
    ++busy;
    last_sent = now;
    return true;
  }

  void on_trip(Duration time) {
    fastest = std::min(fastest, time);
    const int change = time - fastest > kQueueMost ? -1 : lacks_lane ? 1 : 0;
    lanes = std::clamp(lanes + change, 0, kMost);
    lacks_lane = lacks_lane && busy + 1 >= lanes;
  }
};

}  // namespace napkin::components
