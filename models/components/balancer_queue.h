#pragma once

#include <cstdint>
#include <map>
#include <span>

#include "models/common/client/fleet_client.h"
#include "sim/component/resource.h"
#include "sim/station/pool.h"
#include "sim/station/signal.h"

namespace napkin::components {

/// The requests that wait in a balancer whose instances take only `max_requests` each.
class BalancerQueue final : public HostResource {
 public:
  static constexpr const char* kName = "max_requests";

  struct Rules {
    std::int64_t each = 1;
    std::int64_t processes = 1;  ///< each of them has `each` requests at an instance
    Duration timeout{0};
    bool chooses_full = false;    ///< the client knows no limit, and may name a full instance
    bool has_own_queues = false;  ///< the request then waits for that one, and else for any
    bool leaves_ejected = false;  ///< a request in such a queue chooses again after an ejection
  };

  /// The instances that a request may get.
  struct Wish {
    FleetClient* instances = nullptr;
    std::span<Endpoint* const> excluded{};
    const Endpoint* avoided = nullptr;  ///< by a hash, if there is another one
  };

  /// The references must outlive it. `instances` is the view of one process.
  BalancerQueue(Host& host, FleetClient& instances, const Rules& rules);

  /// The next instance with room, in the order of arrival. Null after the timeout or `until`, or if
  /// all instances are out or excluded. `place` counts the request from then on.
  [[nodiscard]] Task<Endpoint*> next_instance(const Request& request,
                                              Wish wish,
                                              Time until,
                                              Lease& place);

  void on_room(Endpoint& instance) {
    freed_ = &instance;
    room_.notify();
  }

  [[nodiscard]] ResourceState state(Time now) const override;

 private:
  [[nodiscard]] Time now() const { return host_.kernel().now(); }

  [[nodiscard]] Endpoint* choose(const Request& request, const Wish& wish, const Endpoint* avoided);
  [[nodiscard]] Task<Endpoint*> wait_for_any(const Request& request, Wish wish, Time until);
  [[nodiscard]] Task<Endpoint*> wait_for_own(const Request& request, Wish wish, Time until);
  [[nodiscard]] Task<Endpoint*> wait_after_draw(const Request& request, Wish wish, Time until);
  [[nodiscard]] Pool& head_of(std::size_t queue);

  Host& host_;
  FleetClient& instances_;
  Rules rules_;
  std::map<std::size_t, Pool> heads_;  // of the queues, by instance; the common one has 0
  Pool places_;                        // only counts
  Signal room_;
  Endpoint* freed_ = nullptr;  // has ended a request since the last one began to wait
  std::int64_t arrived_ = 0;
  std::int64_t refused_ = 0;
};

}  // namespace napkin::components
