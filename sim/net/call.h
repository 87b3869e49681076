#pragma once

#include <coroutine>  // coroutine_handle
#include <string>     // string
#include <utility>

#include "sim/net/attempt.h"
#include "sim/net/counted_call.h"

namespace napkin {

/// Awaitable: one attempt of a call.
///
///     const Reply reply = co_await Call(host, target, request);
///
/// Sends the request over the network and returns the reply. The result is kTimeout if the deadline
/// of the request or `end` passes first, and kUnavailable if the target has no instance that could
/// serve it. Without both, the call waits without limit. If an instance refuses the request, the
/// target may choose a further one within the same wait.
///
/// `end` ends only the wait of the caller. The server does not learn of it, so the abandoned
/// request keeps its place in queues, its connections and its further calls.
class Call final : public Event, public PendingCall {
 public:
  /// Calls an instance. `caller` and `server` must outlive the call, but `request` need not.
  Call(Host& caller, Endpoint& server, const Request& request, Time end = kTimeMax)
      : Call(caller, {.server = &server}, request, end, nullptr) {}

  /// Calls a component, which chooses an instance, if possible not `avoid`.
  Call(Host& caller, Target& target, const Request& request, const Endpoint* avoid = nullptr)
      : Call(caller, target, request, kTimeMax, avoid) {}

  Call(Host& caller,
       Target& target,
       const Request& request,
       Time end,
       const Endpoint* avoid = nullptr)
      : Call(caller, {.target = &target.client_for(caller, request)}, request, end, avoid) {}

  /// The only attempt of a call, which also ends its count.
  Call(Host& caller, Target& target, const Request& request, Time end, CountedCall counted)
      : Call(caller, target, request, end) {
    counted_ = std::move(counted);
  }

  /// Calls an instance of `target` that is chosen already. `target` itself learns the outcome.
  Call(Host& caller, Target& target, Endpoint& chosen, const Request& request, Time end)
      : Call(caller, {.server = &chosen, .target = &target}, request, end, nullptr) {}

  ~Call();

  bool await_ready() const noexcept { return false; }

  bool await_suspend(std::coroutine_handle<> waiting);

  Reply await_resume() {
    if (counted_.is_open()) [[unlikely]] {
      counted_.end(reply_, server());
    }
    return reply_;
  }

  /// The chosen instance; null if there is none, or if another region chooses it.
  [[nodiscard]] const Endpoint* server() const { return attempt_.to.server; }

  /// A failure of this call does not count against the called component, as for a health check.
  void blame_no_one() { blames_ = false; }

  /// `end` limits only the silence: it moves by the time in which bytes flow. Call it before the
  /// wait.
  void stream();

  void on_transfer(Duration time) override;

  /// The wait has ended.
  void run() override;

  [[nodiscard]] std::string describe() const override { return "time-out of a call"; }

  void on_reply(const Reply& reply) override { finish(reply); }

  [[nodiscard]] Attempt* attempt() override { return &attempt_; }

 private:
  Call(
      Host& caller, Packet::Destination to, const Request& request, Time end, const Endpoint* avoid)
      : caller_(caller),
        attempt_(to),
        avoid_(avoid),
        packet_(Packet::make(caller, request)),
        end_(end) {}

  bool choose_server();
  void withdraw(const Reply& reply);
  void finish(const Reply& reply);

  Host& caller_;
  Attempt attempt_;
  const Endpoint* avoid_;
  Packet* packet_;  // the request, until it is sent
  std::coroutine_handle<> waiting_;
  CallId id_;
  TimerId timer_;
  Time end_;
  Time deadline_ = kTimeMax;  // of a request that is streamed
  bool blames_ = true;
  bool held_ = false;  // the timeout was due while the host was paused
  Reply reply_;
  CountedCall counted_;
};

/// Sends a one-way message to an instance, as the protocols between servers do.
void post(Host& sender, Endpoint& receiver, const Request& request);

/// Sends a one-way message to a component, and counts it in the OneWayBook. False if `receiver` has
/// no instance that could take it.
bool post(Host& sender, Target& receiver, const Request& request);

}  // namespace napkin
