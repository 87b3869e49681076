#pragma once

#include <algorithm>  // max, min
#include <array>      // array
#include <bit>        // countl_zero, countr_zero
#include <cstddef>    // size_t
#include <cstdint>    // uint64_t
#include <vector>     // vector

#include "sim/base/assert.h"
#include "sim/kernel/bucket_store.h"
#include "sim/kernel/entry.h"
#include "sim/kernel/few_entries.h"
#include "sim/kernel/sorted_bottom.h"

namespace napkin {

/// The queue of pending events: a radix ladder.
///
/// It has eight rungs of 256 buckets, one rung for each byte of the 64-bit time. An entry is on the
/// rung of the highest byte in which its time differs from `base_`, in the bucket of that byte's
/// value. So the earliest bucket is the first one on the lowest rung in use. When its turn comes, a
/// large bucket is distributed over the rungs below, and a small one is sorted into `bottom_`, from
/// which events are popped. Each entry moves at most eight times, usually two or three. There is
/// nothing to tune: neither the order nor the work depends on past events.
///
/// Below a few hundred entries a heap is faster, so all entries are in `FewEntries` and the
/// rungs are empty. Switching costs less than the pushes and pops since the last switch.
///
/// The ladder knows the next events in advance, and prefetches the event of an entry a few entries
/// before its turn. The next bucket is sorted while some entries of the last one remain. `Filter`
/// has two functions. `bool comes_up(Entry&)` returns false for a cancelled entry, which is then
/// dropped before sorting; it may also postpone the entry, so callers of `pop` must check again.
/// `void warm(const Entry&)` is a prefetch hint; calls may be skipped or repeated.
///
/// Source: the monotone radix heap of Ahuja, Mehlhorn, Orlin and Tarjan ("Faster algorithms for the
/// shortest path problem", JACM 37(2), 1990, section 2), with a sorted bottom as in the ladder
/// queue of Tang, Goh and Thng (TOMACS 15(3), 2005).
template <typename Filter>
class Ladder {
 public:
  /// `filter` must outlive the ladder.
  explicit Ladder(Filter& filter) : filter_(filter) {}

  /// Adds an entry. Requires: its time is not before that of the last popped entry, and not before
  /// the last limit for which `pop` returned false.
  [[gnu::always_inline]] void push(Entry entry);

  /// Takes the first entry in order if its time is at most `limit_time`; false when there is none.
  [[gnu::always_inline]] bool pop(std::uint64_t limit_time, Entry& first);

  /// The first entry's time if it is at most `limit_time`, without taking it.
  [[gnu::always_inline]] bool peek(std::uint64_t limit_time, Entry& first);

  /// No entry is earlier than this. It is a quick estimate and may be too low. Requires: there are
  /// entries.
  [[nodiscard]] std::uint64_t none_before();

  /// The number of entries, including cancelled ones that are not yet removed.
  [[nodiscard]] std::size_t size() const { return size_; }

  /// Removes all cancelled entries in one pass, except those that are popped next.
  void sweep();

  [[nodiscard]] std::size_t bytes() const { return store_.bytes() + sizeof(*this); }

 private:
  static constexpr int kRungs = 8;
  static constexpr std::size_t kBuckets = 256;
  static constexpr std::uint32_t kSortAtMost = 256;  // a bucket this small is sorted, not re-filed
  static constexpr std::size_t kGatherAtLeast = 12;  // entries sorted in one go, if near
  static constexpr std::size_t kWarmAhead = 12;      // entries between `warm` and `pop`
  static constexpr std::size_t kFetchAhead = 32;     // prefetch distance, in entries
  static constexpr std::size_t kRefillBelow = 40;    // leaves enough entries to prefetch
  static constexpr std::size_t kSpillBeyond = 512;   // a bottom longer than this is re-filed
  static constexpr std::size_t kFewAtMost = 512;     // the heap is too slow for more entries
  static constexpr std::size_t kFewAgain = 128;      // few enough to go back to the heap

  struct Rung {
    std::array<std::uint64_t, kBuckets / 64> in_use{};
    std::array<BucketStore::Bucket, kBuckets> buckets{};
  };

  static unsigned rung_of(std::uint64_t difference) {
    return (63U - static_cast<unsigned>(std::countl_zero(difference | 1U))) / 8U;
  }

  /// Prefetches the first two cache lines of the event. `warm` lets the event fetch the others.
  static void prefetch(const Entry& entry) {
    __builtin_prefetch(reinterpret_cast<const void*>(entry.target));
    __builtin_prefetch(reinterpret_cast<const void*>(entry.target + 64));
  }

  void file(Entry entry);
  [[gnu::noinline]] void prepare(std::uint64_t limit_time);
  void refill(std::uint64_t limit_time);
  void announce(std::size_t known);
  void take_bucket(int level, std::size_t digit, std::uint64_t start, bool small);
  [[gnu::noinline]] void spill();
  [[gnu::noinline]] void leave_heap();
  void return_to_heap();
  [[nodiscard]] std::size_t first_digit(const Rung& rung) const;

  struct Place {
    int level;
    std::size_t digit;
    std::uint64_t start;  // the earliest time in the bucket's range
  };

  /// The earliest bucket in use. Requires: a rung is in use.
  [[nodiscard]] Place first_bucket() const;

  Filter& filter_;
  bool few_ = true;               // all entries are in the heap
  int gathered_from_ = 0;         // the rung of the buckets that made the bottom
  std::size_t refill_below_ = 0;  // if the bottom is shorter than this, check the rungs
  FewEntries heap_;
  SortedBottom bottom_;             // everything before bottom_end_
  std::uint64_t bottom_end_ = 0;    // exclusive
  std::uint64_t base_ = 0;          // the rungs are relative to it; no entry is earlier
  std::uint64_t gather_start_ = 0;  // start of the first bucket that made the bottom
  std::uint64_t last_popped_ = 0;
  std::size_t size_ = 0;
  std::uint32_t rungs_in_use_ = 0;  // a bit per rung
  BucketStore store_;
  std::vector<Entry> scratch_;
  std::array<Rung, kRungs> rungs_{};
};

template <typename Filter>
inline void Ladder<Filter>::push(Entry entry) {
  ++size_;
  if (few_) {
    if (size_ <= kFewAtMost) {
      heap_.push(entry);
      return;
    }
    leave_heap();
  }
  if (entry.time >= bottom_end_) [[likely]] {
    file(entry);
    return;
  }
  bottom_.insert(entry);
  if (bottom_.size() > kSpillBeyond && bottom_end_ - gather_start_ > 1) {
    spill();
  }
}

template <typename Filter>
inline bool Ladder<Filter>::peek(std::uint64_t limit_time, Entry& first) {
  if (!few_ && bottom_.size() < refill_below_) [[unlikely]] {
    prepare(limit_time);
  }
  if (few_ ? heap_.empty() : bottom_.empty()) {
    return false;
  }
  first = few_ ? heap_.first() : bottom_.first();
  return first.time <= limit_time;
}

/// Moves the next entries into the bottom, or all entries into the heap.
template <typename Filter>
void Ladder<Filter>::prepare(std::uint64_t limit_time) {
  if (bottom_.empty() && size_ <= kFewAgain) {
    return_to_heap();
  } else {
    refill(limit_time);
  }
}

template <typename Filter>
inline bool Ladder<Filter>::pop(std::uint64_t limit_time, Entry& first) {
  if (!peek(limit_time, first)) {
    return false;
  }
  --size_;
  last_popped_ = first.time;
  if (few_) {
    heap_.drop_first();
    return true;
  }
  bottom_.drop_first();
  if (const Entry* const later = bottom_.ahead(kFetchAhead)) {
    prefetch(*later);
  }
  if (const Entry* const soon = bottom_.ahead(kWarmAhead)) {
    filter_.warm(*soon);
  }
  return true;
}

template <typename Filter>
std::uint64_t Ladder<Filter>::none_before() {
  if (few_ || !bottom_.empty()) {
    return few_ ? heap_.first().time : bottom_.first().time;
  }
  return std::max(base_, first_bucket().start);
}

template <typename Filter>
inline void Ladder<Filter>::file(Entry entry) {
  NAPKIN_ASSERT(entry.time >= base_);
  const unsigned level = rung_of(entry.time ^ base_);
  const std::size_t digit = (entry.time >> (8U * level)) & (kBuckets - 1);
  Rung& rung = rungs_[level];
  BucketStore::Bucket& bucket = rung.buckets[digit];
  if (bucket.count == 0) {
    rung.in_use[digit / 64] |= std::uint64_t{1} << (digit % 64);
    rungs_in_use_ |= 1U << level;
  }
  store_.add(bucket, entry);
}

template <typename Filter>
inline std::size_t Ladder<Filter>::first_digit(const Rung& rung) const {
  std::size_t word = 0;
  while (rung.in_use[word] == 0) {
    ++word;
  }
  return 64 * word + static_cast<std::size_t>(std::countr_zero(rung.in_use[word]));
}

template <typename Filter>
inline typename Ladder<Filter>::Place Ladder<Filter>::first_bucket() const {
  const int level = std::countr_zero(rungs_in_use_);
  const std::size_t digit = first_digit(rungs_[static_cast<std::size_t>(level)]);
  const int shift = 8 * level;
  const std::uint64_t above = level == kRungs - 1 ? 0 : (base_ >> shift >> 8) << 8 << shift;
  return {level, digit, above | (static_cast<std::uint64_t>(digit) << shift)};
}

/// Moves the earliest entries into the bottom, after those that remain there. Takes neighbouring
/// small buckets of one rung until there are enough entries to prefetch their events in time. Never
/// opens a bucket that starts after the limit, so that entries up to the limit can still be added.
template <typename Filter>
void Ladder<Filter>::refill(std::uint64_t limit_time) {
  const std::size_t left = bottom_.set_aside();
  std::uint64_t start_of_new = base_;
  while (bottom_.size() < kGatherAtLeast && rungs_in_use_ != 0) {
    const auto [level, digit, start] = first_bucket();
    const Rung& rung = rungs_[static_cast<std::size_t>(level)];
    const bool small = rung.buckets[digit].count <= kSortAtMost || level == 0;
    const bool begins = left == 0 && bottom_.empty();
    // A bucket of a higher rung may cover a long time, and entries that are soon due would have to
    // be inserted.
    if (start > limit_time || (!begins && (level != gathered_from_ || !small))) {
      break;
    }
    if (bottom_.empty()) {
      start_of_new = start > base_ ? start : base_;
    }
    if (begins) {
      gathered_from_ = level;
      gather_start_ = start_of_new;
    }
    take_bucket(level, digit, start, small);
  }
  refill_below_ = left > 0 && bottom_.empty() ? 1 : kRefillBelow;
  if (!bottom_.empty()) {
    bottom_.sort(start_of_new, bottom_end_);
  } else if (left == 0 && rungs_in_use_ == 0) {
    base_ = last_popped_;
    bottom_end_ = last_popped_;
  }
  bottom_.bring_back();
  announce(left);
}

/// Prefetches the events of the entries after the first `known` ones, as far as they are close
/// enough.
template <typename Filter>
void Ladder<Filter>::announce(std::size_t known) {
  for (std::size_t count = known; count < std::min(kFetchAhead + 1, bottom_.size()); ++count) {
    prefetch(*bottom_.ahead(count));
  }
  for (std::size_t count = known; count < std::min(kWarmAhead + 1, bottom_.size()); ++count) {
    filter_.warm(*bottom_.ahead(count));
  }
}

template <typename Filter>
void Ladder<Filter>::take_bucket(int level, std::size_t digit, std::uint64_t start, bool small) {
  Rung& rung = rungs_[static_cast<std::size_t>(level)];
  rung.in_use[digit / 64] &= ~(std::uint64_t{1} << (digit % 64));
  if ((rung.in_use[0] | rung.in_use[1] | rung.in_use[2] | rung.in_use[3]) == 0) {
    rungs_in_use_ &= ~(1U << level);
  }
  // The bucket of the base itself starts before it when the base was set by a spill.
  base_ = start > base_ ? start : base_;
  BucketStore::Bucket& bucket = rung.buckets[digit];
  if (small) {
    bottom_end_ = start + (std::uint64_t{1} << (8 * level));
    store_.drain(bucket, [this](Entry& entry) {
      if (!filter_.comes_up(entry)) {
        --size_;
      } else if (entry.time >= bottom_end_) {
        file(entry);  // it was postponed
      } else {
        bottom_.append(entry);
      }
    });
    return;
  }
  bottom_end_ = base_;
  store_.drain(bucket, [this](Entry& entry) {
    if (filter_.comes_up(entry)) {
      file(entry);
    } else {
      --size_;
    }
  });
}

/// Starts to use the rungs, relative to the current time.
template <typename Filter>
void Ladder<Filter>::leave_heap() {
  few_ = false;
  refill_below_ = kRefillBelow;
  base_ = last_popped_;
  bottom_end_ = last_popped_;
  heap_.drain([this](const Entry& entry) { file(entry); });
}

/// Requires: the bottom is empty. Also opens the buckets beyond the limit, because a heap accepts
/// later insertions anywhere.
template <typename Filter>
void Ladder<Filter>::return_to_heap() {
  few_ = true;
  refill_below_ = 0;
  for (; rungs_in_use_ != 0; rungs_in_use_ &= rungs_in_use_ - 1) {
    Rung& rung = rungs_[static_cast<std::size_t>(std::countr_zero(rungs_in_use_))];
    for (std::size_t word = 0; word < rung.in_use.size(); ++word) {
      for (; rung.in_use[word] != 0; rung.in_use[word] &= rung.in_use[word] - 1) {
        const auto bit = static_cast<std::size_t>(std::countr_zero(rung.in_use[word]));
        store_.drain(rung.buckets[64 * word + bit], [this](Entry& entry) {
          if (filter_.comes_up(entry)) {
            heap_.push(entry);
          } else {
            --size_;
          }
        });
      }
    }
  }
}

/// If many entries are inserted into a bottom that covers a long time, each insertion is slow. So
/// the entries of the bottom go back to the lower rungs. The higher rungs stay valid: their entries
/// are later than the last bucket of the bottom, which came from the same rung or a lower one. So
/// they differ from the new base in the same byte as from the old one.
template <typename Filter>
void Ladder<Filter>::spill() {
  base_ = last_popped_ > gather_start_ ? last_popped_ : gather_start_;
  bottom_end_ = base_;
  bottom_.drain([this](const Entry& entry) { file(entry); });
}

template <typename Filter>
void Ladder<Filter>::sweep() {
  for (Rung& rung : rungs_) {
    for (BucketStore::Bucket& bucket : rung.buckets) {
      if (bucket.count == 0) {
        continue;
      }
      scratch_.clear();
      store_.drain(bucket, [this](Entry& entry) {
        if (filter_.comes_up(entry)) {
          scratch_.push_back(entry);
        }
      });
      for (const Entry& entry : scratch_) {
        file(entry);
      }
    }
  }
  // Bits of buckets that are now empty stay set. An empty bucket is skipped when it is reached.
  size_ = heap_.size() + bottom_.size();
  for (const Rung& rung : rungs_) {
    for (const BucketStore::Bucket& bucket : rung.buckets) {
      size_ += bucket.count;
    }
  }
}

}  // namespace napkin
