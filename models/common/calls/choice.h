#pragma once

#include <cstddef>
#include <utility>

#include "sim/net/packet.h"
#include "sim/net/traffic_book.h"

namespace napkin::components {

/// The servers of a request that needs several messages, such as one that opens a connection
/// first. The client learns each result, even if the waiting process is destroyed.
///
///     Choice choice(client, host, request, nullptr);
///     while (Endpoint* const server = choice.server()) {
///       ...
///       choice.end(reply);
///     }
class Choice {
 public:
  /// `client` must choose in the region of `caller`. `request` must outlive the choice.
  Choice(Target& client, Host& caller, const Request& request, const Endpoint* avoid)
      : client_(client),
        caller_(caller),
        request_(request),
        server_(client.route(request, caller, avoid)),
        since_(caller.kernel().now()) {}

  ~Choice() {
    if (server_ != nullptr) {  // given up: no information about the server
      client_.on_outcome(
          caller_, *server_, Reply::failed(Status::kRejected), caller_.kernel().now() - since_);
    }
  }

  Choice(const Choice&) = delete;
  Choice& operator=(const Choice&) = delete;

  /// Null when the request has its result, or if there is no server.
  [[nodiscard]] Endpoint* server() const { return server_; }

  /// After a refusal, the client may choose a further server. Requires: `server()`.
  void end(const Reply& reply) {
    Endpoint& asked = *std::exchange(server_, nullptr);
    const Time now = caller_.kernel().now();
    client_.on_outcome(caller_, asked, reply, now - std::exchange(since_, now));
    if (reply.is_refusal()) {
      server_ = client_.route_again(request_, caller_, asked, ++refusals_);
      // A request that goes on has one result, so only its last message counts.
      if (TrafficBook* const book = caller_.region().traffic();
          book != nullptr && server_ != nullptr) {
        --book->of(caller_.owner(), asked.host().owner()).sent;
      }
    }
  }

  /// The last reply. A failure counts against the callee, unless it is inherited.
  [[nodiscard]] Reply blamed(Reply reply) const {
    if (!is_answer(reply.status)) {
      Packet::Destination{.target = &client_}.inherit_failure(caller_, reply);
    }
    return reply;
  }

 private:
  Target& client_;
  Host& caller_;
  const Request& request_;
  Endpoint* server_;
  Time since_;
  std::size_t refusals_ = 0;
};

}  // namespace napkin::components
