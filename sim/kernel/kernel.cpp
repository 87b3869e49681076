#include "sim/kernel/kernel.h"

namespace napkin {

void ImmediateRing::grow() {
  std::vector<Item> larger(2 * items_.size());
  const std::size_t count = size();
  for (std::size_t index = 0; index < count; ++index) {
    larger[index] = items_[(head_ + index) & (items_.size() - 1)];
  }
  items_ = std::move(larger);
  head_ = 0;
  tail_ = count;
}

[[gnu::flatten]] void Kernel::schedule_at(Time when, Event& event) {
  NAPKIN_ASSERT(!event.pending());
  event.order_ = take_order();
  const auto target = reinterpret_cast<std::uintptr_t>(&event);
  if (when == now_) {
    immediate_.push({event.order_, target});
    return;
  }
  NAPKIN_ASSERT(when > now_);
  ladder_.push({static_cast<std::uint64_t>(when.count()), event.order_, target});
}

[[gnu::flatten]] TimerId Kernel::arm(Time when, Event& event) {
  NAPKIN_ASSERT(when >= now_);
  return timers_.arm(
      static_cast<std::uint64_t>(when.count()), take_order(), event, [this](const Entry& entry) {
        ladder_.push(entry);
      });
}

[[gnu::always_inline]] inline bool Kernel::take_next(Time limit, Entry& next) {
  if (immediate_.empty()) {
    return ladder_.pop(static_cast<std::uint64_t>(limit.count()), next);
  }
  const auto now = static_cast<std::uint64_t>(now_.count());
  if (ladder_.peek(now, next) && next.order < immediate_.front().order) {
    return ladder_.pop(now, next);
  }
  next = Entry{now, immediate_.front().order, immediate_.front().target};
  immediate_.pop();
  return true;
}

[[gnu::always_inline]] inline bool Kernel::step(Time limit) {
  Entry next{};
  while (take_next(limit, next)) {
    if (next.is_timer()) {
      if (Event* const event = take_timer(next)) {
        execute(next, *event);
        return true;
      }
    } else if (tombstones_.empty() || !tombstones_.erase(next.order)) {
      Event& event = *reinterpret_cast<Event*>(next.target);
      event.order_ = Event::kIdle;
      execute(next, event);
      return true;
    }
  }
  return false;
}

[[gnu::always_inline]] inline void Kernel::execute(const Entry& entry, Event& event) {
  now_ = Time{static_cast<std::int64_t>(entry.time)};
  ++events_;
  mix(entry.time + entry.order * 0x9E3779B97F4A7C15ULL);
  if (observer_ != nullptr) [[unlikely]] {
    observer_(observer_context_, now_, entry.order, event);
  }
  event.run();
  if (failure_) [[unlikely]] {
    std::rethrow_exception(std::exchange(failure_, nullptr));
  }
}

bool Kernel::run_next(Time limit) {
  return step(limit);
}

void Kernel::cancel(Event& event) {
  if (!event.pending()) {
    return;
  }
  tombstones_.insert(event.order_);
  event.order_ = Event::kIdle;
}

Event* Kernel::take_timer(Entry entry) {
  const std::uint64_t order = entry.order;
  if (!timers_.comes_up(entry)) {
    return nullptr;
  }
  if (entry.order != order) {
    ladder_.push(entry);  // it was postponed
    return nullptr;
  }
  return &timers_.fire(entry);
}

void Kernel::accept(Time when, std::uint64_t order, Event& event) {
  NAPKIN_ASSERT(!event.pending());
  NAPKIN_ASSERT(when >= now_);
  event.order_ = order;
  ladder_.push(
      {static_cast<std::uint64_t>(when.count()), order, reinterpret_cast<std::uintptr_t>(&event)});
}

void Kernel::run_until(Time limit) {
  NAPKIN_ASSERT(limit >= now_);
  while (run_next(limit)) {
  }
  now_ = limit;
}

bool Kernel::run_until(Time limit, std::uint64_t events_max, const std::atomic<bool>& alarm) {
  NAPKIN_ASSERT(limit >= now_);
  for (std::uint64_t left = events_max; left > 0 && !alarm.load(std::memory_order_relaxed);
       --left) {
    if (!step(limit)) {
      now_ = limit;
      return true;
    }
  }
  return false;
}

void Kernel::run() {
  while (run_next(kTimeMax)) {
  }
}

void Kernel::discard_pending() {
  Entry next{};
  while (take_next(kTimeMax, next)) {
    if (!filter_.comes_up(next)) {
      continue;
    }
    if (next.is_timer()) {
      timers_.fire(next);
    } else {
      auto& event = *reinterpret_cast<Event*>(next.target);
      event.order_ = Event::kIdle;
      event.discard();
    }
  }
}

std::size_t Kernel::pending() const {
  return queued() - tombstones_.size() - static_cast<std::size_t>(timers_.dead());
}

void Kernel::observe(Observer observer, void* context) {
  observer_ = observer;
  observer_context_ = context;
}

}  // namespace napkin
