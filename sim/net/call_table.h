#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint32_t
#include <vector>   // vector

#include "sim/kernel/sanitizer.h"
#include "sim/net/request.h"

namespace napkin {

class Attempt;

/// A call that waits for a reply. It is part of an awaiter, which is part of the frame of the
/// process.
class PendingCall {
 public:
  virtual void on_reply(const Reply& reply) = 0;

  /// Bytes of its request or reply flow for this time, see Packet::note_transfer.
  virtual void on_transfer(Duration) {}

  /// Null if its request cannot go on to another server.
  [[nodiscard]] virtual Attempt* attempt() { return nullptr; }

 protected:
  ~PendingCall() = default;
};

/// Identifies a waiting call. It is not a pointer, because the caller may no longer exist.
struct CallId {
  std::uint32_t slot = 0xFFFFFFFF;  ///< default: none, for a one-way message
  std::uint32_t generation = 0;

  [[nodiscard]] bool expects_reply() const { return slot != 0xFFFFFFFF; }
};

/// The calls of a region that wait for a reply.
class CallTable {
 public:
  CallId open(PendingCall& call) {
    if (first_free_ == slots_.size()) {
      slots_.emplace_back().next_free = first_free_ + 1;
    }
    const std::size_t slot = first_free_;
    first_free_ = slots_[slot].next_free;
    slots_[slot].call = &call;
    ++open_calls_;
    return CallId{static_cast<std::uint32_t>(slot), slots_[slot].generation};
  }

  /// Ends the wait, so that a late reply is ignored. Write-only, so a cache miss does not stall.
  /// Requires: the call is open, or the id expects no reply.
  void close(CallId id) {
    if (id.expects_reply()) {
      NAPKIN_ASSERT(!kUnderAddressSanitizer || find(id) != nullptr);
      slots_[id.slot].next_free = first_free_;
      slots_[id.slot].generation = id.generation + 1;
      first_free_ = id.slot;
      --open_calls_;
    }
  }

  /// The call with this `id`; null if it has ended.
  [[nodiscard]] PendingCall* find(CallId id) const {
    if (id.slot >= slots_.size() || slots_[id.slot].generation != id.generation) {
      return nullptr;
    }
    return slots_[id.slot].call;
  }

  /// Prefetches the memory that `find(id)` will read.
  void prefetch(CallId id) const { __builtin_prefetch(slots_.data() + id.slot); }

  [[nodiscard]] std::size_t open_calls() const { return open_calls_; }

 private:
  struct Slot {
    union {
      PendingCall* call;
      std::size_t next_free = 0;  // if free: the next free slot, and no id has this generation yet
    };

    std::uint32_t generation = 0;
  };

  std::vector<Slot> slots_;
  std::size_t first_free_ = 0;  // slots_.size() if no slot is free
  std::size_t open_calls_ = 0;
};

}  // namespace napkin
