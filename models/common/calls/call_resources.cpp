#include "models/common/calls/call_resources.h"

#include <algorithm>

#include "models/common/calls/open_connections.h"
#include "sim/base/ranges.h"
#include "sim/component/roster.h"

namespace napkin::components {

namespace {

/// A component in a region or a group, by the name that its callers write.
std::string short_name(const std::string& component) {
  const std::size_t index = component.find('[');
  return index == std::string::npos ? component.substr(0, component.find('.'))
                                    : component.substr(component.rfind('.') + 1);
}

}  // namespace

ConnectionPool& ConnectionPool::of(Host& host,
                                   const ConnectionKeys& keys,
                                   const std::string& callee,
                                   CallTarget call) {
  for (const auto& resource : host.resources()) {
    auto* const known = dynamic_cast<ConnectionPool*>(resource.get());
    if (known != nullptr && keys.name && known->keys_.name == keys.name) {
      known->callee_ = known->callee_ == callee ? callee : "";
      return *known;
    }
  }
  const bool are_real =
      call.component != nullptr && OpenConnections::are_needed(keys, *call.component);
  const auto added = std::make_shared<ConnectionPool>(host, keys, callee, are_real);
  if (auto* const store = dynamic_cast<ShardedCallee*>(call.component);
      store != nullptr && keys.per > Profile::PoolScope::kComponent) {
    store->share_map_with(host);
    added->store_ = store;
    added->operation_ = call.operation;
  }
  host.resources().push_back(added);
  return *added;
}

ConnectionPool::ConnectionPool(Host& host,
                               const ConnectionKeys& keys,
                               std::string callee,
                               bool has_real_connections)
    : host_(host),
      keys_(keys),
      callee_(std::move(callee)),
      name_(pool_name(keys_, short_name(callee_))),
      has_real_connections_(has_real_connections),
      first_(slots_of(0)) {}

Pool& ConnectionPool::slots_of(std::size_t part) {
  if (const auto known = slots_.find(part); known != slots_.end()) {
    return known->second;
  }
  const Pool::Options options{.minimum = keys_.minimum,
                              .maximum = keys_.maximum,
                              .open_cost = has_real_connections_ ? Duration::zero() : keys_.open};
  return slots_.try_emplace(part, host_.kernel(), host_.name() + ".connections", options)
      .first->second;
}

Pool& ConnectionPool::slots_for(Request request, const Endpoint* server) {
  request.operation = operation_;
  return slots_of(server != nullptr ? server->index() : store_->known_shard(request, host_));
}

bool ConnectionPool::has_waiting_calls() const {
  return std::ranges::any_of(slots_, [](const auto& one) { return one.second.waiting() > 0; });
}

ConnectionPool::~ConnectionPool() = default;

OpenConnections* ConnectionPool::connections_for(CallTarget call, Target& client) {
  if (call.component == nullptr || !OpenConnections::are_needed(keys_, *call.component)) {
    return nullptr;
  }
  for (const auto& known : connections_) {
    if (&known->callee() == call.component) {
      return known.get();
    }
  }
  connections_.push_back(std::make_unique<OpenConnections>(
      host_, call, client, keys_, *this, has_real_connections_ ? keys_.open : Duration::zero()));
  return connections_.back().get();
}

bool ConnectionPool::fleet_reaches(const Endpoint& instance) const {
  const auto reaches = [&instance](const auto& resource) {
    const auto* const pool = dynamic_cast<const ConnectionPool*>(resource.get());
    return pool != nullptr && std::ranges::any_of(pool->connections_, [&](const auto& connections) {
             return connections->reaches(instance);
           });
  };
  return std::ranges::any_of(
      static_cast<const Component*>(host_.owner())->hosts(),
      [&](Host* host) { return std::ranges::any_of(host->resources(), reaches); });
}

/// The first host of a component reports for all of them.
void ConnectionPool::report_notices(Notices& notices) const {
  const auto& owner = *static_cast<const Component*>(host_.owner());
  for (const auto& connections : connections_) {
    if (connections->misdirected() > 0) {
      notices.add(NoticeCode::kStaleConnections,
                  owner.name(),
                  worded("calls from {caller} failed at a former primary of {store}, because their "
                         "connections stayed with it; shorten their max_age, or set "
                         "{store}.client.next_server",
                         {{"caller", owner.name()}, {"store", connections->callee().name()}}));
    }
    if (&host_ != owner.hosts().front() || !connections->stays_for_ever()) {
      continue;
    }
    const Component& callee = connections->callee();
    std::int64_t live = 0;
    std::int64_t unused = 0;
    for (std::size_t index = 0; index < callee.endpoints().size(); ++index) {
      const Endpoint& instance = *callee.endpoints()[index];
      if (is_member(callee, index) && instance.host().up()) {
        ++live;
        unused += fleet_reaches(instance) ? 0 : 1;
      }
    }
    if (unused > 0 && unused < live) {
      notices.add(
          NoticeCode::kStaleConnections,
          callee.name(),
          worded(
              "{unused} of the {instances} instances of {callee} get no calls from {caller}, whose "
              "connections stay with their instances; give them a max_age, or open more of them",
              {{"unused", unused},
               {"instances", live},
               {"callee", callee.name()},
               {"caller", owner.name()}}));
    }
  }
}

/// It has the use of its busiest part, and the requests of all.
ResourceState ConnectionPool::state(Time now) const {
  ResourceState state = state_of(first_, name_, now);
  Int128 all_busy_ns = state.busy_ns;
  for (auto part = std::next(slots_.begin()); part != slots_.end(); ++part) {
    const ResourceState one = state_of(part->second, {}, now);
    all_busy_ns += one.busy_ns;
    state.busy_ns = std::max(state.busy_ns, one.busy_ns);
    state.queue_ns += one.queue_ns;
    state.arrived += one.arrived;
    state.served += one.served;
    state.refused += one.refused;
    state.waiting += one.waiting;
  }
  state.key = {.path = "max", .value = static_cast<double>(keys_.maximum)};
  state.anchor = keys_.node;
  state.waits_for = callee_;
  state.holders = holders_.main_wait(all_busy_ns);
  return state;
}

CallSlots::CallSlots(Kernel& kernel, CallLimit limit, std::string callee)
    : limit_(std::move(limit)),
      callee_(std::move(callee)),
      name_("limit_" + short_name(callee_)),
      pool_(kernel, "limit", {.minimum = limit_.calls, .maximum = limit_.calls}) {}

ResourceState CallSlots::state(Time now) const {
  ResourceState state = state_of(pool_, name_, now);
  state.key = {.value = static_cast<double>(limit_.calls)};
  state.anchor = limit_.node;
  state.waits_for = callee_;
  return state;
}

SerialWork& SerialWork::of(Host& host) {
  for (const auto& resource : host.resources()) {
    if (auto* const known = dynamic_cast<SerialWork*>(resource.get())) {
      return *known;
    }
  }
  const auto added = std::make_shared<SerialWork>();
  host.resources().push_back(added);
  return *added;
}

ResourceState SerialWork::state(Time) const {
  return {.name = "lock",
          .busy_ns = static_cast<Int128>(busy_ns_),
          .arrived = pieces_,
          .served = pieces_};
}

}  // namespace napkin::components
