#include "models/components/balancer_queue.h"

#include <algorithm>

namespace napkin::components {

BalancerQueue::BalancerQueue(Host& host,
                             FleetClient& instances,
                             std::int64_t each,
                             Duration timeout)
    : host_(host),
      instances_(instances),
      each_(each),
      timeout_(timeout),
      head_(host.kernel(), kName, {.minimum = 1, .maximum = 1}),
      places_(host.kernel(), kName, {.minimum = 0, .maximum = 1'000'000'000}) {}

Task<Endpoint*> BalancerQueue::next_instance(const Request& request, Time until, Lease& place) {
  static constexpr Holdup kByQueue{Holdup::Kind::kResource, kName};
  constexpr Duration kLookForInstances = 100ms;  // one may join without a reply
  const Time since = host_.kernel().now();
  until = std::clamp(until, since, add_saturating(since, timeout_));
  ++arrived_;
  place.release();
  host_.mark(request.trace, kByQueue);
  const Lease turn = co_await head_.check_out(host_.tasks(), until - since);
  Endpoint* chosen = nullptr;
  while (turn.held()) {
    chosen = instances_.route(request, host_, nullptr);
    const Time now = host_.kernel().now();
    if (chosen != nullptr || instances_.available() == 0 || now >= until) {
      break;
    }
    co_await room_.wait(host_.tasks(), std::min(until, now + kLookForInstances));
  }
  host_.note(request.trace, kByQueue, since);
  host_.mark(request.trace,
             chosen == nullptr && instances_.available() > 0 ? kByQueue : kByNothing);
  if (chosen == nullptr) {
    ++refused_;
  } else {
    place = co_await places_.check_out(host_.tasks());
  }
  co_return chosen;
}

ResourceState BalancerQueue::state(Time now) const {
  const ResourceState used = state_of(places_, kName, now);
  ResourceState state{.name = kName, .role = ResourceRole::kHeld};
  state.capacity =
      each_ * std::max<std::int64_t>(static_cast<std::int64_t>(instances_.available()), 1);
  state.busy_ns = used.busy_ns;
  state.arrived = arrived_;
  state.served = used.served;
  state.refused = refused_;
  state.waiting = head_.waiting() + head_.in_use();
  state.key = {.path = kName, .value = static_cast<double>(each_)};
  state.waits_for = static_cast<const Component&>(instances_.callee()).name();
  return state;
}

}  // namespace napkin::components
