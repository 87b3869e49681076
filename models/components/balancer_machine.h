#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "models/common/client/fleet_client.h"
#include "models/components/balancer.h"
#include "sim/net/call.h"

namespace napkin::components {

/// True if a balancer must leave the choice to the component behind it. A DNS name has no instances
/// of its own.
[[nodiscard]] inline bool chooses_its_server(const Component& behind) {
  return behind.places_requests() || behind.endpoints().empty();
}

/// One machine of a load balancer, with its own client for the instances behind it.
class Balancer::Machine final : public Endpoint {
 public:
  /// `options` must outlive the machine.
  Machine(const Options& options, Host& host);
  ~Machine() override;

  void connect(const Directory& directory);

  Task<Reply> handle(const Request& request, Packet& packet) override;

  [[nodiscard]] Reading attempts() const { return {requests_ + retries_, requests_}; }

  void restart_counts() {
    requests_ = 0;
    retries_ = 0;
  }

 private:
  class Uplink;

  [[nodiscard]] Time now() const { return host().kernel().now(); }

  [[nodiscard]] Time cancelled_at(const Packet& packet) const {
    return options_.cancels ? packet.awaited_until() : kTimeMax;
  }

  [[nodiscard]] Time end_of_attempt(const Packet& packet) const;
  void connect_uplink(const Directory& directory);
  [[nodiscard]] std::optional<Status> learn(const Request& request,
                                            const Packet& packet,
                                            Endpoint& chosen,
                                            const Reply& reply,
                                            Duration waited);
  [[nodiscard]] Endpoint* choose_for_retry(const Request& request,
                                           Status status,
                                           const std::vector<Endpoint*>& tried,
                                           Duration age);

  const Options& options_;
  Component* behind_ = nullptr;
  std::unique_ptr<Uplink> uplink_;  // null if the key of a request decides on the instance
  BalancerRetryKeys retry_;
  std::vector<OperationId> not_idempotent_;
  RandomStream costs_;
  RandomStream choices_;
  std::int64_t requests_ = 0;  // that were passed on
  std::int64_t retries_ = 0;
  std::int64_t retrying_ = 0;  // requests whose retry is in progress
};

}  // namespace napkin::components
