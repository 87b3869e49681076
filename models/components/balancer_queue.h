#pragma once

#include <cstdint>

#include "models/common/client/fleet_client.h"
#include "sim/component/resource.h"
#include "sim/station/pool.h"
#include "sim/station/signal.h"

namespace napkin::components {

/// The common queue of a balancer whose instances take only `max_requests` each.
class BalancerQueue final : public HostResource {
 public:
  static constexpr const char* kName = "max_requests";

  /// The references must outlive it.
  BalancerQueue(Host& host, FleetClient& instances, std::int64_t each, Duration timeout);

  /// The next instance with room, in the order of arrival. Null after the timeout or `until`, or if
  /// all instances are out. `place` counts the request from then on.
  [[nodiscard]] Task<Endpoint*> next_instance(const Request& request, Time until, Lease& place);

  void on_room() { room_.notify(); }

  [[nodiscard]] ResourceState state(Time now) const override;

 private:
  Host& host_;
  FleetClient& instances_;
  std::int64_t each_;
  Duration timeout_;
  Pool head_;    // of the queue
  Pool places_;  // only counts
  Signal room_;
  std::int64_t arrived_ = 0;
  std::int64_t refused_ = 0;
};

}  // namespace napkin::components
