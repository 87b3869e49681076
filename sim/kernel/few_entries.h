#pragma once

#include <array>    // array
#include <cstddef>  // size_t

#include "sim/kernel/entry.h"
#include "sim/kernel/small_heap.h"

namespace napkin {

/// The queue of a small system: a sorted list for a few events, and a heap for all other entries.
///
/// Most entries of a small system are timeouts, which are far away and rarely due. An event that
/// stays out of their heap passes only the few events that are due before it.
class FewEntries {
 public:
  void push(const Entry& entry) {
    if (!entry.is_timer() && ++events_ <= kListMax) {
      insert(entry);
    } else {
      heap_.push(entry);
    }
  }

  [[nodiscard]] bool empty() const { return listed_ == 0 && heap_.empty(); }

  [[nodiscard]] std::size_t size() const { return listed_ + heap_.size(); }

  /// Requires: not empty.
  [[nodiscard]] const Entry& first() {
    is_first_listed_ =
        listed_ > 0 && (heap_.empty() || list_[listed_ - 1].key() < heap_.first().key());
    return is_first_listed_ ? list_[listed_ - 1] : heap_.first();
  }

  /// Requires: `first` was called since the last change.
  void drop_first() {
    if (is_first_listed_) {
      --listed_;
      --events_;
      return;
    }
    events_ -= heap_.first().is_timer() ? 0U : 1U;
    heap_.drop_first();
  }

  /// Removes all entries in any order.
  template <typename Take>
  void drain(Take take) {
    for (; listed_ > 0; --listed_) {
      take(list_[listed_ - 1]);
    }
    heap_.drain(take);
    events_ = 0;
  }

 private:
  static constexpr std::size_t kListMax = 24;  // the heap is faster for more events

  void insert(const Entry& entry) {
    std::size_t place = listed_++;
    for (; place > 0 && list_[place - 1].key() < entry.key(); --place) {
      list_[place] = list_[place - 1];
    }
    list_[place] = entry;
  }

  std::size_t listed_ = 0;
  std::size_t events_ = 0;  // entries that are not timers, also those in the heap
  bool is_first_listed_ = false;
  SmallHeap heap_;
  std::array<Entry, kListMax> list_{};  // the first entry is the last element in use
};

}  // namespace napkin
