// A call with a timeout.
//
// A timeout ends only the wait of the caller. The server does not learn of the timeout, so the
// abandoned request keeps its place in queues, its connections and its further calls. Only
// `Request::deadline` travels with the request.
#pragma once

#include <coroutine>

#include "sim/net/call.h"

namespace napkin {

/// Awaitable: a Call whose result is kTimeout at `end` at the latest.
///
///     const Reply reply = co_await TimedCall(host, target, request, add_checked(now, timeout));
class TimedCall {
 public:
  TimedCall(Host& caller, Endpoint& server, const Request& request, Time end)
      : call_(caller, server, request), end_(end) {}

  TimedCall(Host& caller,
            Target& target,
            const Request& request,
            Time end,
            const Endpoint* avoid = nullptr)
      : call_(caller, target, request, avoid), end_(end) {}

  [[nodiscard]] bool await_ready() const noexcept { return call_.await_ready(); }

  bool await_suspend(std::coroutine_handle<> waiting);

  [[nodiscard]] Reply await_resume() const noexcept { return call_.await_resume(); }

  /// See Call::server.
  [[nodiscard]] const Endpoint* server() const { return call_.server(); }

 private:
  Call call_;
  Time end_;
};

}  // namespace napkin
