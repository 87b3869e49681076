// Reads that have missed one cache are not independent at the next one: while the first cache keeps
// an object, it does not ask for it. For each key, it sends a renewal process whose gaps are a
// fixed pause and an exponential time.
#pragma once

namespace napkin {

/// Each function returns the time that has the same effect with independent reads. `rate` is that
/// of the reads of one key at the second cache, and `seconds` begins with one of them.
struct SpacedReads {
  double pause_seconds = 0;  ///< 0: the reads are independent
  double sender_share = 0;   ///< of the reads, which one of the first caches sends
  double receivers = 1;      ///< the caches over which it spreads them

  /// For the mean number of further reads.
  [[nodiscard]] double window(double rate, double seconds) const;

  /// For the probability of no further read. Without `after_read`, the time begins at any moment.
  [[nodiscard]] double silence(double rate, double seconds, bool after_read = true) const;
};

}  // namespace napkin
