#pragma once

#include <array>    // array
#include <cstdint>  // int64_t, uint32_t
#include <span>     // span

#include "sim/stats/histogram.h"

namespace napkin {

/// A histogram that counts in batches: values are buffered in a short list, and counted together
/// when the list is full.
///
/// Each operation of each instance has one. Together they exceed the cache, so most of the time
/// goes to cache misses. A batch of sixteen values lets these misses overlap.
class DeferredHistogram {
 public:
  explicit DeferredHistogram(int precision_digits) : histogram_(precision_digits) {}

  /// Counts `value` >= 0.
  void record(std::int64_t value) {
    waiting_[waiting_count_++] = value;
    if (waiting_count_ == waiting_.size()) {
      histogram_.record_all(waiting_);
      waiting_count_ = 0;
    }
  }

  void clear() {
    waiting_count_ = 0;
    histogram_.clear();
  }

  /// All values recorded so far.
  [[nodiscard]] Histogram histogram() const {
    Histogram all = histogram_;
    all.record_all(std::span(waiting_).first(waiting_count_));
    return all;
  }

 private:
  std::uint32_t waiting_count_ = 0;
  std::array<std::int64_t, 16> waiting_{};
  Histogram histogram_;
};

}  // namespace napkin
