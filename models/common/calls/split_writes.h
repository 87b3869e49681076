#pragma once

#include <cstdint>  // int64_t
#include <map>      // map

#include "sim/net/endpoint.h"
#include "sim/schema/declaration.h"

namespace napkin::components {

/// `tcp` of a call.
struct TcpKeys {
  std::int64_t writes = 1;
  bool no_delay = false;
  Duration delayed_ack{0};
};

void declare(Declaration<TcpKeys>& keys);

/// Writes requests in several parts to TCP connections with Nagle's algorithm, see FirstFlight.
class SplitWrites {
 public:
  /// `host` writes. It must outlive this object.
  SplitWrites(Host& host, const TcpKeys& keys) : host_(host), keys_(keys) {}

  /// Awaitable: sends the first part of `request` to `server` and waits for its acknowledgement.
  /// Then `request` has only the remaining bytes. Returns the failure if the server is not reached
  /// before `end`, and counts it against no component.
  [[nodiscard]] Task<Reply> begin(Request& request, Endpoint& server, Time end);

  /// The same for a server that `region` will choose, so that only the time of the messages counts.
  [[nodiscard]] Task<Reply> begin(Request& request, const Region& region, Time end);

 private:
  /// The machine of a server, which acknowledges data before the server has the whole request.
  class Receiver final : public Endpoint {
   public:
    explicit Receiver(Host& host) : Endpoint(host, host.name()) {}

    /// The value of the request is the delay of the acknowledgement in nanoseconds.
    Task<Reply> handle(const Request& request, Packet& packet) override;
  };

  Host& host_;
  TcpKeys keys_;
  std::map<const Host*, Receiver> receivers_;  // never iterated: its order is that of addresses
};

}  // namespace napkin::components
