#include "models/components/balancer_queue.h"

#include <algorithm>

namespace napkin::components {

namespace {

/// An instance may join or leave without a reply.
constexpr Duration kLookForInstances = 100ms;

}  // namespace

BalancerQueue::BalancerQueue(Host& host, FleetClient& instances, const Rules& rules)
    : host_(host),
      instances_(instances),
      rules_(rules),
      places_(host.kernel(), kName, {.minimum = 0, .maximum = 1'000'000'000}) {}

Pool& BalancerQueue::head_of(std::size_t queue) {
  return heads_.try_emplace(queue, host_.kernel(), kName, Pool::Options{.minimum = 1, .maximum = 1})
      .first->second;
}

Endpoint* BalancerQueue::choose(const Request& request, const Wish& wish, const Endpoint* avoided) {
  return wish.excluded.empty() ? wish.instances->route(request, host_, avoided)
                               : wish.instances->choose_untried(request, wish.excluded);
}

Task<Endpoint*> BalancerQueue::wait_for_any(const Request& request, Wish wish, Time until) {
  const Lease turn = co_await head_of(0).check_out(host_.tasks(), until - now());
  while (turn.held()) {
    Endpoint* const chosen = choose(request, wish, nullptr);
    if (chosen != nullptr || !wish.instances->has_untried(wish.excluded) || now() >= until) {
      co_return chosen;
    }
    co_await room_.wait(host_.tasks(), std::min(until, now() + kLookForInstances));
  }
  co_return nullptr;
}

/// The client knows no limit here, so it names the instance of the hash also if that is full.
Task<Endpoint*> BalancerQueue::wait_for_own(const Request& request, Wish wish, Time until) {
  FleetClient& instances = *wish.instances;
  while (Endpoint* const own = choose(request, wish, wish.avoided)) {
    instances.take_back(*own);
    const bool may_leave = rules_.leaves_ejected && !instances.avoids(*own);
    const auto leaves = [&] { return may_leave && instances.avoids(*own); };
    const auto is_full = [&] { return instances.in_flight(*own) >= rules_.each; };
    const Lease turn = co_await head_of(own->index()).check_out(host_.tasks(), until - now());
    while (turn.held() && is_full() && !leaves() && now() < until) {
      co_await room_.wait(host_.tasks(), std::min(until, now() + kLookForInstances));
    }
    if (!leaves() || now() >= until) {
      co_return turn.held() && !is_full() ? instances.choose_again(*own) : nullptr;
    }
  }
  co_return nullptr;
}

/// If the draw hits a full instance, the request waits for one that ends a request, even if others
/// are idle.
Task<Endpoint*> BalancerQueue::wait_after_draw(const Request& request, Wish wish, Time until) {
  FleetClient& instances = *wish.instances;
  Endpoint* const drawn = choose(request, wish, wish.avoided);
  if (drawn == nullptr || instances.in_flight(*drawn) <= rules_.each) {
    co_return drawn;
  }
  instances.take_back(*drawn);
  freed_ = nullptr;
  const Lease turn = co_await head_of(0).check_out(host_.tasks(), until - now());
  while (turn.held()) {
    if (freed_ != nullptr && instances.in_flight(*freed_) < rules_.each &&
        !instances.avoids(*freed_) && std::ranges::count(wish.excluded, freed_) == 0) {
      co_return instances.choose_again(*freed_);
    }
    if (now() >= until || instances.available() == 0) {
      break;
    }
    co_await room_.wait(host_.tasks(), std::min(until, now() + kLookForInstances));
  }
  co_return nullptr;
}

Task<Endpoint*> BalancerQueue::next_instance(const Request& request,
                                             Wish wish,
                                             Time until,
                                             Lease& place) {
  static constexpr Holdup kByQueue{Holdup::Kind::kResource, kName};
  const Time since = now();
  until = std::clamp(until, since, add_saturating(since, rules_.timeout));
  ++arrived_;
  place.release();
  host_.mark(request.trace, kByQueue);
  Task<Endpoint*> wait = !rules_.chooses_full    ? wait_for_any(request, wish, until)
                         : rules_.has_own_queues ? wait_for_own(request, wish, until)
                                                 : wait_after_draw(request, wish, until);
  Endpoint* const chosen = co_await std::move(wait);
  host_.note(request.trace, kByQueue, since);
  host_.mark(request.trace,
             chosen == nullptr && wish.instances->available() > 0 ? kByQueue : kByNothing);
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
  state.capacity = rules_.each * rules_.processes *
                   std::max<std::int64_t>(static_cast<std::int64_t>(instances_.available()), 1);
  state.busy_ns = used.busy_ns;
  state.arrived = arrived_;
  state.served = used.served;
  state.refused = refused_;
  for (const auto& [queue, head] : heads_) {
    state.waiting += head.waiting() + head.in_use();
  }
  state.key = {.path = kName, .value = static_cast<double>(rules_.each)};
  state.waits_for = static_cast<const Component&>(instances_.callee()).name();
  return state;
}

}  // namespace napkin::components
