#include "models/common/calls/split_writes.h"

#include <algorithm>

#include "models/algorithms/transport/first_flight.h"
#include "sim/net/call.h"

namespace napkin::components {

using algorithms::FirstFlight;

void declare(Declaration<TcpKeys>& keys) {
  keys.about("How a call writes its request to the TCP connection");
  keys.topic("tcp");
  keys.count("writes", &TcpKeys::writes)
      .at_least(1)
      .at_most(1000)
      .otherwise("1")
      .help("parts in which the program writes a request, such as header and body")
      .design();
  keys.boolean("no_delay", &TcpKeys::no_delay)
      .otherwise("false")
      .acts_unless("writes", {"1"})
      .help(
          "switches Nagle's algorithm off, which holds a small part until the server has "
          "acknowledged the one before")
      .setting()
      .to("true");
  keys.duration("delayed_ack", &TcpKeys::delayed_ack)
      .otherwise("40ms")
      .acts_unless("writes", {"1"})
      .acts_unless("no_delay", {"true"})
      .help("how long the server delays an acknowledgement that a reply could carry")
      .given();
}

Task<Reply> SplitWrites::Receiver::handle(const Request& request, Packet&) {
  co_await host().sleep(Duration{static_cast<std::int64_t>(request.value)});
  co_return Reply{};
}

namespace {

constexpr Holdup kByDelayedAck{Holdup::Kind::kResource, "delayed_ack"};

/// Takes the bytes of the first flight off `request`; returns how long their acknowledgement is
/// delayed. Nothing if no byte has to wait for it.
std::optional<Duration> take_first_flight(Request& request, const TcpKeys& keys) {
  const auto flight = FirstFlight::of(request.bytes, static_cast<std::uint32_t>(keys.writes));
  if (keys.no_delay || flight.held == 0) {
    return std::nullopt;
  }
  request.bytes = flight.held;
  return flight.is_acknowledged_at_once() ? Duration::zero() : keys.delayed_ack;
}

}  // namespace

Task<Reply> SplitWrites::begin(Request& request, Endpoint& server, Time end) {
  const std::uint32_t bytes = request.bytes;
  const std::optional<Duration> delay = take_first_flight(request, keys_);
  if (!delay) {
    co_return Reply{};
  }
  Receiver& receiver = receivers_.try_emplace(&server.host(), server.host()).first->second;
  const Time since = host_.kernel().now();
  Call call(host_,
            receiver,
            {.operation = request.operation,
             .bytes = bytes - request.bytes,
             .value = static_cast<std::uint64_t>(delay->count()),
             .deadline = end});
  call.blame_no_one();
  const Reply reply = co_await call;
  host_.note(request.trace, kByDelayedAck, since);
  co_return reply;
}

Task<Reply> SplitWrites::begin(Request& request, const Region& region, Time end) {
  const std::optional<Duration> delay = take_first_flight(request, keys_);
  if (!delay) {
    co_return Reply{};
  }
  const Time since = host_.kernel().now();
  const Law& latency = host_.region().line_to(region.id()).options.latency;
  const Duration there = latency.sample_duration(host_.network_random());
  const Duration back = latency.sample_duration(host_.network_random());
  const Time acknowledged =
      add_saturating(add_saturating(since, there), add_saturating(back, *delay));
  co_await host_.sleep(std::min(acknowledged, end) - since);
  host_.note(request.trace, kByDelayedAck, since);
  co_return Reply{};
}

}  // namespace napkin::components
