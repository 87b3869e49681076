#pragma once

#include <cstddef>
#include <memory>

#include "sim/kernel/frame_pool.h"
#include "sim/net/endpoint.h"
#include "sim/net/region.h"

namespace napkin {

/// One call of a scenario with all its retries, for the SenderBook and for `Target::on_failed`. It
/// does nothing if neither needs it. A call that its caller gives up without an end does not count.
class CountedCall {
 public:
  CountedCall() = default;

  /// `callee` is a component. `request` may still have the operation of the caller.
  CountedCall(Host& caller, const Target& callee, OperationId operation, const Request& request) {
    if (caller.region().sender_book().is_open() || callee.hears_of_failures()) [[unlikely]] {
      begin(caller.region(), callee, {operation, request.user, request.intended});
    }
  }

  [[nodiscard]] bool is_open() const { return open_ != nullptr; }

  /// Returns `reply`. `server` is that of the last attempt, if it is known; behind a name, it
  /// belongs to another component.
  Reply end(Reply reply, const Endpoint* server = nullptr) {
    if (open_) [[unlikely]] {
      finish(reply, server);
    }
    return reply;
  }

 private:
  struct Open {
    static void* operator new(std::size_t bytes) { return FramePool::allocate(bytes); }

    static void operator delete(void* open, std::size_t bytes) { FramePool::release(open, bytes); }

    Region& region;
    const Target& callee;
    FailedRequest request;
    SenderBook::Counts* counts;  // null if the callee is not judged, and after the end
  };

  struct Withdraw {
    void operator()(Open* open) const;
  };

  void begin(Region& region, const Target& callee, const FailedRequest& request);
  void finish(const Reply& reply, const Endpoint* server);

  std::unique_ptr<Open, Withdraw> open_;
};

}  // namespace napkin
