#pragma once

#include <cstdint>  // uint64_t
#include <string>   // string

#include "sim/base/assert.h"

namespace napkin {

/// Base class of everything that a `Kernel` runs at a point in simulated time, such as a resumed
/// process or a callback.
///
/// An event is idle or pending, and pending at most once. The kernel does not own it. While it is
/// pending, its owner must not move or destroy it, unless it cancels the event first.
class Event {
 public:
  Event() = default;
  Event(const Event&) = delete;
  Event& operator=(const Event&) = delete;

  /// Runs the event. The event is already idle, so this function may destroy it or schedule it
  /// again.
  virtual void run() = 0;

  /// A few words for diagnostics: which kind of event, and of which part of the model.
  [[nodiscard]] virtual std::string describe() const { return "event"; }

  /// The run has ended before the event was due. An event that owns itself destroys itself here.
  virtual void discard() {}

  /// Prefetches the memory that run() will use; called a few events before run(). The first two
  /// cache lines of the event are already there. Has no other effect.
  virtual void prefetch() const {}

  [[nodiscard]] bool pending() const { return order_ != kIdle; }

 protected:
  ~Event() { NAPKIN_ASSERT(!pending()); }

 private:
  friend class Kernel;
  static constexpr std::uint64_t kIdle = ~std::uint64_t{0};

  std::uint64_t order_ = kIdle;  // the order it is queued under
};

}  // namespace napkin
