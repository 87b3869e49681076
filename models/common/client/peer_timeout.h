#pragma once

#include <memory>

#include "sim/net/gather.h"

namespace napkin::components {

/// The timeout of the messages that one server sends to another one of the same protocol.
///
/// Real servers stream such data over TCP, which waits as long as bytes arrive. With a fixed
/// timeout, a narrow link, a slow disk or a large message would stop all progress. So an answer
/// that comes too late doubles the timeout. Silence does not, so a dead peer is found as early as
/// before.
class PeerTimeout {
 public:
  explicit PeerTimeout(Duration shortest = 1s) : shortest_(shortest), wait_(shortest) {}

  /// Awaitable: the reply of `peer`, or kTimeout. It sets the deadline of the request. The object
  /// must outlive the processes of `host`.
  [[nodiscard]] Task<Reply> call(Host& host, Endpoint& peer, Request request);

 private:
  [[nodiscard]] Task<void> listen(std::unique_ptr<Gather> answer, Time sent, Duration waited);

  Duration shortest_;
  Duration wait_;
};

}  // namespace napkin::components
