#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <span>
#include <vector>

#include "sim/base/int128.h"

namespace napkin {

/// Counts of non-negative integers (mostly nanoseconds) in buckets of bounded relative width.
///
/// The layout is that of HdrHistogram (Tene, hdrhistogram.org): each power of two is divided into
/// equal buckets, so values from 0 to 2^63 - 1 have 2 or 3 significant digits. Count, minimum,
/// maximum and sum are exact. Counts are integers, so the order of merging does not change the
/// result. Small histograms are sorted lists of buckets; larger ones are arrays over the used
/// powers of two.
class Histogram {
 public:
  /// A bucket with the values from `lowest` to `highest`, both included.
  struct Bucket {
    std::int64_t lowest = 0;
    std::int64_t highest = 0;
    std::int64_t count = 0;

    friend bool operator==(const Bucket&, const Bucket&) = default;
  };

  /// `precision_digits` is 2 or 3 (anything else throws std::invalid_argument).
  explicit Histogram(int precision_digits = 3);

  /// Counts `value` (>= 0) `count` times (>= 0).
  void record(std::int64_t value, std::int64_t count = 1) {
    // A negative value also has an index outside the storage, so the usual path needs only this
    // comparison.
    const std::size_t slot = index_of(value) - first_index_;
    if (slot < counts_.size() && count > 0) [[likely]] {
      counts_[slot] += count;
    } else if (count == 0) {
      return;
    } else {
      record_elsewhere(value, count);
    }
    count_ += count;
    sum_ += static_cast<Int128>(value) * count;
    minimum_ = std::min(minimum_, value);
    maximum_ = std::max(maximum_, value);
  }

  /// Counts each of `values` (>= 0) once. The cache misses of the values overlap.
  void record_all(std::span<const std::int64_t> values);

  /// Adds the counts of `other`. The sum has the lower precision of the two.
  void merge(const Histogram& other);

  /// Subtracts an earlier state of this histogram; keeps the values recorded since then. Minimum
  /// and maximum are then only accurate to a bucket.
  void subtract(const Histogram& earlier);

  /// Removes all values but keeps the storage, for the end of a warm-up.
  void clear();

  /// Shrinks the storage to fit. Use it when no more values will be recorded.
  void compact();

  [[nodiscard]] int precision_digits() const { return precision_digits_; }

  [[nodiscard]] bool empty() const { return count_ == 0; }

  [[nodiscard]] std::int64_t count() const { return count_; }

  [[nodiscard]] Int128 sum() const { return sum_; }

  /// Exact; 0 when empty.
  [[nodiscard]] std::int64_t min() const { return empty() ? 0 : minimum_; }

  [[nodiscard]] std::int64_t max() const { return maximum_; }

  /// Exact sum over count, rounded once; 0 when empty.
  [[nodiscard]] double mean() const;

  /// Population standard deviation with each value taken as the middle of its bucket; 0 when empty.
  [[nodiscard]] double standard_deviation() const;

  /// The highest value of the bucket that contains rank ceil(quantile * count), but at most max(),
  /// as in HdrHistogram. `quantile` is clamped to 0..1; at 0 the result is min(). 0 when empty.
  [[nodiscard]] std::int64_t value_at_quantile(double quantile) const;

  /// The number of values in the bucket of `value` or below it.
  [[nodiscard]] std::int64_t count_at_or_below(std::int64_t value) const;

  /// Calls visit(const Bucket&) for every bucket with a count, in ascending order.
  template <typename Visitor>
  void for_each_bucket(Visitor&& visit) const {
    for (const Few& one : few_) {
      visit(bucket_at(one.index, one.count));
    }
    for (std::size_t slot = 0; slot < counts_.size(); ++slot) {
      if (counts_[slot] != 0) {
        visit(bucket_at(first_index_ + slot, counts_[slot]));
      }
    }
  }

  [[nodiscard]] std::vector<Bucket> buckets() const;

  /// The index of the bucket of `value` (>= 0) in HdrHistogram's array of counters.
  [[nodiscard]] std::size_t index_of(std::int64_t value) const {
    const auto bits = static_cast<std::uint64_t>(value);
    const auto mask = (std::uint64_t{2} << half_magnitude_) - 1;
    const int power = 63 - half_magnitude_ - std::countl_zero(bits | mask);
    const std::size_t sub = static_cast<std::size_t>(bits >> power);
    return (static_cast<std::size_t>(power + 1) << half_magnitude_) + sub - half();
  }

  /// The smallest and largest value in the bucket of `value` (>= 0).
  [[nodiscard]] std::int64_t lowest_equivalent(std::int64_t value) const;
  [[nodiscard]] std::int64_t highest_equivalent(std::int64_t value) const;

  /// Equal if the counts, the sum and the extremes are equal; the storage does not matter.
  friend bool operator==(const Histogram& left, const Histogram& right);

 private:
  /// A bucket of the list.
  struct Few {
    std::size_t index = 0;
    std::int64_t count = 0;
  };

  [[nodiscard]] std::size_t half() const { return std::size_t{1} << half_magnitude_; }

  [[nodiscard]] Bucket bucket_at(std::size_t index, std::int64_t count) const;
  [[nodiscard]] int power_at(std::size_t index) const;
  void record_elsewhere(std::int64_t value, std::int64_t count);
  void add_to_list(std::size_t index, std::int64_t count);
  void add_to_array(std::size_t index, std::int64_t count);
  void change_to_array();
  void make_room(std::size_t index);
  void add_counts(const Histogram& other);

  int precision_digits_;
  int half_magnitude_;                // a power of two has 2^half_magnitude_ buckets
  std::size_t first_index_ = 0;       // index of counts_[0], a multiple of half()
  std::vector<std::int64_t> counts_;  // empty while the list is used
  std::vector<Few> few_;  // sorted by index, without zeros; empty while the array is used
  std::int64_t count_ = 0;
  Int128 sum_ = 0;
  std::int64_t minimum_ = std::numeric_limits<std::int64_t>::max();
  std::int64_t maximum_ = 0;
};

}  // namespace napkin
