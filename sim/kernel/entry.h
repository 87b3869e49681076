#pragma once

#include <cstdint>  // uint64_t, uintptr_t

namespace napkin {

/// A pending event in the queue: its time, its order among events at the same time, and its
/// address.
///
/// `order` is the region that scheduled the event in its top 16 bits and that region's sequence
/// number below, so that (time, order) is the total order (time, region, sequence): no two entries
/// of a queue are equal, and the order does not depend on the implementation of the queue.
struct Entry {
  std::uint64_t time;     ///< nanoseconds since the start of the run
  std::uint64_t order;    ///< region, then sequence
  std::uintptr_t target;  ///< the event; the queue uses it only to prefetch

  /// The whole key as one integer. Sorting with this single comparison is 1.5 to 1.9 times faster
  /// than with two fields.
  __extension__ using Key = unsigned __int128;

  [[nodiscard]] Key key() const { return (static_cast<Key>(time) << 64) | order; }

  /// The lowest bit of the target marks the entry of a timer, because events are aligned.
  [[nodiscard]] bool is_timer() const { return (target & 1U) != 0; }
};

}  // namespace napkin
