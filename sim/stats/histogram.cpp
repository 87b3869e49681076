#include "sim/stats/histogram.h"

#include <cmath>
#include <functional>
#include <stdexcept>
#include <utility>

#include "sim/base/assert.h"

namespace napkin {

namespace {

int half_magnitude_for(int precision_digits) {
  // Half of the smallest power of two that distinguishes 2 * 10^digits values (256 or 2048).
  switch (precision_digits) {
    case 2:
      return 7;
    case 3:
      return 10;
    default:
      throw std::invalid_argument("a histogram needs 2 or 3 significant digits");
  }
}

/// Up to this length, a value costs about as much in a list as in an array.
constexpr std::size_t kListMax = 64;

}  // namespace

Histogram::Histogram(int precision_digits)
    : precision_digits_(precision_digits), half_magnitude_(half_magnitude_for(precision_digits)) {}

void Histogram::record_all(std::span<const std::int64_t> values) {
  Int128 sum = sum_;
  std::int64_t minimum = minimum_;
  std::int64_t maximum = maximum_;
  for (const std::int64_t value : values) {
    if (const std::size_t slot = index_of(value) - first_index_; slot < counts_.size()) [[likely]] {
      ++counts_[slot];
    } else {
      record_elsewhere(value, 1);
    }
    sum += value;
    minimum = std::min(minimum, value);
    maximum = std::max(maximum, value);
  }
  count_ += std::ssize(values);
  sum_ = sum;
  minimum_ = minimum;
  maximum_ = maximum;
}

void Histogram::merge(const Histogram& other) {
  if (other.empty()) {
    return;
  }
  if (other.precision_digits_ < precision_digits_) {
    Histogram sum = other;
    sum.merge(*this);
    *this = std::move(sum);
    return;
  }
  const Int128 sum = sum_ + other.sum_;
  const std::int64_t minimum = std::min(minimum_, other.minimum_);
  const std::int64_t maximum = std::max(maximum_, other.maximum_);
  if (other.precision_digits_ == precision_digits_) {
    add_counts(other);
  } else {
    // Finer buckets are inside coarser ones, so the lowest value represents them all.
    other.for_each_bucket([this](const Bucket& bucket) { record(bucket.lowest, bucket.count); });
  }
  sum_ = sum;
  minimum_ = minimum;
  maximum_ = maximum;
}

/// Adds equal buckets in one loop without branches, because merging the windows of all replications
/// cannot run in parallel.
void Histogram::add_counts(const Histogram& other) {
  count_ += other.count_;
  if (other.counts_.empty()) {
    for (const Few& one : other.few_) {
      counts_.empty() ? add_to_list(one.index, one.count) : add_to_array(one.index, one.count);
    }
    return;
  }
  change_to_array();
  make_room(index_of(other.maximum_));
  make_room(index_of(other.minimum_));
  const std::size_t begin = std::max(first_index_, other.first_index_);
  const std::size_t end =
      std::min(first_index_ + counts_.size(), other.first_index_ + other.counts_.size());
  for (std::size_t index = begin; index < end; ++index) {
    counts_[index - first_index_] += other.counts_[index - other.first_index_];
  }
}

void Histogram::subtract(const Histogram& earlier) {
  NAPKIN_ASSERT(earlier.precision_digits_ == precision_digits_);
  change_to_array();
  for (const Few& one : earlier.few_) {
    counts_.at(one.index - first_index_) -= one.count;
  }
  if (!earlier.empty() && !earlier.counts_.empty()) {
    const std::size_t begin = index_of(earlier.minimum_);
    const std::size_t size = index_of(earlier.maximum_) + 1 - begin;
    NAPKIN_ASSERT(begin >= first_index_ && begin + size <= first_index_ + counts_.size());
    const auto own = std::span(counts_).subspan(begin - first_index_, size);
    const auto other = std::span(earlier.counts_).subspan(begin - earlier.first_index_, size);
    std::ranges::transform(own, other, own.begin(), std::minus());
  }
  count_ -= earlier.count_;
  if (count_ == 0) {
    clear();
    return;
  }
  sum_ -= earlier.sum_;
  compact();  // the difference is kept, and is small
  const std::vector<Bucket> left = buckets();
  minimum_ = std::max(minimum_, left.front().lowest);
  maximum_ = std::min(maximum_, left.back().highest);
}

void Histogram::clear() {
  std::fill(counts_.begin(), counts_.end(), 0);
  few_.clear();
  count_ = 0;
  sum_ = 0;
  minimum_ = std::numeric_limits<std::int64_t>::max();
  maximum_ = 0;
}

void Histogram::compact() {
  const auto used = counts_.size() - static_cast<std::size_t>(std::ranges::count(counts_, 0));
  if (used * sizeof(Few) < counts_.size() * sizeof(std::int64_t)) {
    // Without a branch, because used buckets follow no pattern.
    few_.resize(used);
    for (std::size_t slot = 0, next = 0; next < used; ++slot) {
      few_[next] = {first_index_ + slot, counts_[slot]};
      next += counts_[slot] != 0 ? 1U : 0U;
    }
    counts_ = decltype(counts_)();
  }
  counts_.shrink_to_fit();
  few_.shrink_to_fit();
}

double Histogram::mean() const {
  return empty() ? 0.0 : static_cast<double>(sum_) / static_cast<double>(count_);
}

double Histogram::standard_deviation() const {
  if (empty()) {
    return 0.0;
  }
  const double centre = mean();
  double squares = 0.0;
  for_each_bucket([&](const Bucket& bucket) {
    const std::int64_t middle = bucket.lowest + (bucket.highest - bucket.lowest + 1) / 2;
    const double distance = static_cast<double>(middle) - centre;
    squares += distance * distance * static_cast<double>(bucket.count);
  });
  return std::sqrt(squares / static_cast<double>(count_));
}

std::int64_t Histogram::value_at_quantile(double quantile) const {
  if (empty()) {
    return 0;
  }
  if (!(quantile > 0.0)) {
    return min();
  }
  // Subtract one unit in the last place, so that 0.07 * 100 = 7.000000000000001 selects rank 7.
  const double share = std::min(std::nextafter(quantile, 0.0), 1.0);
  const double rank = std::ceil(share * static_cast<double>(count_));
  std::int64_t below = 0;
  for (const Few& one : few_) {
    below += one.count;
    if (static_cast<double>(below) >= rank) {
      return std::min(bucket_at(one.index, 0).highest, maximum_);
    }
  }
  for (std::size_t slot = 0; slot < counts_.size(); ++slot) {
    below += counts_[slot];
    if (below > 0 && static_cast<double>(below) >= rank) {
      return std::min(bucket_at(first_index_ + slot, 0).highest, maximum_);
    }
  }
  return maximum_;
}

std::int64_t Histogram::count_at_or_below(std::int64_t value) const {
  if (value < 0) {
    return 0;
  }
  const std::size_t last = index_of(value);
  if (value >= maximum_) {
    return count_;
  }
  // From the top, because most limits are in the tail.
  std::int64_t above = 0;
  for (auto one = few_.rbegin(); one != few_.rend() && one->index > last; ++one) {
    above += one->count;
  }
  const std::size_t first_above = std::max(last + 1, first_index_) - first_index_;
  for (std::size_t slot = first_above; slot < counts_.size(); ++slot) {
    above += counts_[slot];
  }
  return count_ - above;
}

std::vector<Histogram::Bucket> Histogram::buckets() const {
  std::vector<Bucket> result;
  for_each_bucket([&result](const Bucket& bucket) { result.push_back(bucket); });
  return result;
}

std::int64_t Histogram::lowest_equivalent(std::int64_t value) const {
  return bucket_at(index_of(value), 0).lowest;
}

std::int64_t Histogram::highest_equivalent(std::int64_t value) const {
  return bucket_at(index_of(value), 0).highest;
}

int Histogram::power_at(std::size_t index) const {
  const auto octave = static_cast<int>(index >> half_magnitude_);
  return octave == 0 ? 0 : octave - 1;  // the first two halves, 0 to 2 * half() - 1, have width one
}

Histogram::Bucket Histogram::bucket_at(std::size_t index, std::int64_t count) const {
  const int power = power_at(index);
  const std::uint64_t sub = index - (static_cast<std::size_t>(power) << half_magnitude_);
  const std::uint64_t lowest = sub << power;
  const std::uint64_t highest = lowest + ((std::uint64_t{1} << power) - 1);
  return {static_cast<std::int64_t>(lowest), static_cast<std::int64_t>(highest), count};
}

/// Records in the list, or outside the array.
void Histogram::record_elsewhere(std::int64_t value, std::int64_t count) {
  NAPKIN_ASSERT(value >= 0);
  NAPKIN_ASSERT(count >= 0);
  if (counts_.empty()) {
    add_to_list(index_of(value), count);
  } else {
    add_to_array(index_of(value), count);
  }
}

void Histogram::add_to_list(std::size_t index, std::int64_t count) {
  const auto place = std::ranges::lower_bound(few_, index, {}, &Few::index);
  if (place != few_.end() && place->index == index) {
    place->count += count;
  } else if (few_.size() < kListMax) {
    few_.insert(place, {index, count});
  } else {
    change_to_array();
    add_to_array(index, count);
  }
}

void Histogram::add_to_array(std::size_t index, std::int64_t count) {
  make_room(index);
  counts_[index - first_index_] += count;
}

void Histogram::change_to_array() {
  if (!few_.empty()) {
    make_room(few_.front().index);
    make_room(few_.back().index);
  }
  for (const Few& one : few_) {
    counts_[one.index - first_index_] += one.count;
  }
  few_ = decltype(few_)();  // {} would keep the memory
}

void Histogram::make_room(std::size_t index) {
  const std::size_t octave_begin = index / half() * half();
  if (counts_.empty()) {
    first_index_ = octave_begin;
    counts_.resize(half());
  } else if (index < first_index_) {
    counts_.insert(counts_.begin(), first_index_ - octave_begin, 0);
    first_index_ = octave_begin;
  } else if (index - first_index_ >= counts_.size()) {
    counts_.resize(octave_begin + half() - first_index_);
  }
}

bool operator==(const Histogram& left, const Histogram& right) {
  return left.precision_digits_ == right.precision_digits_ && left.count_ == right.count_ &&
         left.sum_ == right.sum_ && left.minimum_ == right.minimum_ &&
         left.maximum_ == right.maximum_ && left.buckets() == right.buckets();
}

}  // namespace napkin
