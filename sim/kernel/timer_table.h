#pragma once

#include <cstdint>  // uint32_t, uint64_t, uintptr_t
#include <vector>   // vector

#include "sim/kernel/entry.h"
#include "sim/kernel/event.h"

namespace napkin {

/// Identifies an armed timer. It is stale after the timer has fired or was disarmed.
struct TimerId {
  static constexpr std::uint64_t kNone = ~std::uint64_t{1};

  std::uint32_t slot = 0;
  std::uint64_t order = kNone;  ///< which arming of the slot

  [[nodiscard]] bool names_one() const { return order != kNone; }
};

/// The armed timers. Each slot has an event with its time and order.
///
/// The queue entry of a timer refers to its slot, not to its event. So disarming is one memory
/// write, even if the event no longer exists. Nearly all timeouts are disarmed, and their slot is
/// soon reused for a later time. So the entry stays in the queue for the next timer of the slot: a
/// timer needs a new entry only if the slot has none that is due earlier. When an entry is due too
/// early, it is postponed to the time of the current timer, or removed if there is none. So a slot
/// needs about one entry per length of a timeout, no matter how often it is armed.
class TimerTable {
 public:
  static std::uint32_t slot_of(const Entry& entry) {
    return static_cast<std::uint32_t>(entry.target >> 1);
  }

  /// Arms a slot for `event`. Calls `queue` with the new entry if the slot needs one.
  template <typename Queue>
  TimerId arm(std::uint64_t time, std::uint64_t order, Event& event, Queue queue) {
    if (first_free_ == slots_.size()) {
      slots_.emplace_back().next_free = first_free_ + 1;
    }
    const std::size_t number = first_free_;
    Slot& slot = slots_[number];
    first_free_ = slot.next_free;
    slot.order = order;
    slot.event = &event;
    slot.time = time;
    ++armed_;
    if (slot.queued_time > time) {
      slot.queued_time = time;
      slot.queued_order = order;
      ++queued_;
      queue(Entry{time, order, (static_cast<std::uintptr_t>(number) << 1) | 1U});
    }
    return TimerId{static_cast<std::uint32_t>(number), order};
  }

  /// Frees the slot of an armed timer. Write-only, so a cache miss does not stall.
  void release(std::uint32_t slot) {
    slots_[slot].order = kFree;
    slots_[slot].next_free = first_free_;
    first_free_ = slot;
    --armed_;
  }

  /// Frees the slot. Stale ids do nothing.
  void disarm(const TimerId& id) {
    if (is_armed(id)) {
      release(id.slot);
    }
  }

  [[nodiscard]] bool is_armed(const TimerId& id) const {
    return id.slot < slots_.size() && slots_[id.slot].order == id.order;
  }

  /// Call it for each entry that is due. Returns false if the entry no longer belongs to a timer.
  /// If its timer is armed for later, the entry is postponed.
  bool comes_up(Entry& entry) {
    Slot& slot = slots_[slot_of(entry)];
    if (slot.queued_order != entry.order) {
      --queued_;
      return false;
    }
    if (slot.order == kFree) {
      --queued_;
      slot.queued_time = kNotQueued;
      slot.queued_order = kFree;
      return false;
    }
    entry.time = slot.time;
    entry.order = slot.order;
    slot.queued_time = slot.time;
    slot.queued_order = slot.order;
    return true;
  }

  /// The event of an entry that is due. Frees the slot.
  Event& fire(const Entry& entry) {
    const std::uint32_t number = slot_of(entry);
    Slot& slot = slots_[number];
    Event& event = *slot.event;
    slot.queued_time = kNotQueued;
    slot.queued_order = kFree;
    --queued_;
    release(number);
    return event;
  }

  /// Queue entries without an armed timer.
  [[nodiscard]] std::uint64_t dead() const { return queued_ - armed_; }

 private:
  static constexpr std::uint64_t kFree = ~std::uint64_t{0};
  static constexpr std::uint64_t kNotQueued = ~std::uint64_t{0};

  struct Slot {
    std::uint64_t order = kFree;

    union {
      Event* event;
      std::size_t next_free = 0;  // while it is free
    };

    std::uint64_t time = 0;
    std::uint64_t queued_time = kNotQueued;  // of the slot's queue entry: not after `time`
    std::uint64_t queued_order = kFree;
  };

  std::vector<Slot> slots_;
  std::size_t first_free_ = 0;  // slots_.size() if no slot is free
  std::uint64_t armed_ = 0;
  std::uint64_t queued_ = 0;  // entries
};

}  // namespace napkin
