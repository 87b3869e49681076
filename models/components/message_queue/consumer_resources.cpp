#include <algorithm>
#include <numeric>

#include <fmt/format.h>

#include "models/components/message_queue/group_member.h"
#include "models/components/message_queue/message_queue.h"
#include "sim/base/ranges.h"
#include "sim/component/roster.h"

namespace napkin::components {

namespace {

/// The workers of several pools together. Their users are all messages that the consumer owes.
ResourceState workers_of(const std::vector<const Pool*>& pools, Time now) {
  ResourceState sum{.name = {}, .role = ResourceRole::kHeld, .capacity = 0};
  for (const Pool* const pool : pools) {
    const ResourceState one = state_of(*pool, {}, now);
    if (one.arrived > 0) {
      sum.capacity += one.capacity;
      sum.busy_ns += one.busy_ns;
      sum.served += one.served;
      sum.waiting -= pool->in_use();
    }
  }
  return sum;
}

void add_pools(const WorkerPlaces& places, std::vector<const Pool*>& pools) {
  pools.push_back(&places.all);
  for (const WorkerPlaces::Instance& instance : places.instances) {
    if (instance.buffer) {
      pools.push_back(&instance.buffer->workers());
    }
  }
}

/// The instances of these services that can work now; at least 1.
std::int64_t serving_instances(const std::vector<Component*>& services) {
  std::int64_t serving = 0;
  for (const Component* const service : services) {
    for (std::size_t index = 0; service != nullptr && index < service->endpoints().size();
         ++index) {
      serving += is_member(*service, index) && service->endpoints()[index]->host().serves() ? 1 : 0;
    }
  }
  return std::max<std::int64_t>(serving, 1);
}

/// The time for which their instances have been listed, summed since the start of the run.
Int128 listed_ns(const std::vector<Component*>& services, Time now) {
  Int128 sum = 0;
  for (Component* const service : services) {
    if (auto* const roster = dynamic_cast<Roster*>(service)) {
      sum += Int128{now.count()} * static_cast<std::int64_t>(roster->first_instances());
      for (const Roster::Listing& change : roster->subscribe(Duration::zero())) {
        sum += Int128{(now - change.time).count()} * (change.is_listed ? 1 : -1);
      }
    }
  }
  return sum;
}

}  // namespace

std::string consumer_resource(const std::string& name, std::size_t consumer) {
  return consumer == 0 ? name : fmt::format("{}_{}", name, consumer + 1);
}

ConsumerHoldups::ConsumerHoldups(std::size_t consumer)
    : workers_name_(consumer_resource("workers", consumer)),
      partition_name_(consumer_resource("partition", consumer)),
      batch_time_name_(consumer_resource("batch_time", consumer)) {}

ResourceState MessageQueue::Member::state_of_workers(ResourceState group, Time now) const {
  const ResourceState own = state_of(workers_, {}, now);
  std::int64_t owed = 0;
  for (const auto& [partition, position] : positions_) {
    owed += queue_.book_.owed(consumer_, partition);
  }
  group.capacity = own.capacity;
  group.busy_ns = own.busy_ns;
  group.served = own.served;
  group.arrived = own.served + owed;
  group.waiting = std::max<std::int64_t>(owed - workers_.in_use(), 0);
  return group;
}

ResourceState MessageQueue::state_of_partitions(std::size_t consumer, ResourceState state) const {
  const std::vector<Duration>& times = delivering_[consumer];
  state.name = holdups_[consumer].partition().resource;
  state.capacity = 1;
  state.capacity_ns = 0;
  // Each figure is that of its worst partition, so none jumps when another one becomes the
  // busiest.
  state.busy_ns = std::ranges::max(times).count();
  state.all_arrived = book_.opened();
  state.arrived = book_.most_opened();
  state.waiting = book_.most_owed(consumer);
  state.served = state.arrived - state.waiting;
  state.waiting = std::max<std::int64_t>(state.waiting - 1, 0);
  state.all_busy_ns = std::accumulate(times.begin(), times.end(), Duration{0}).count();
  state.key = {.path = "partitions",
               .value = static_cast<double>(options_.partitions),
               .needed = state.key.needed};
  return state;
}

void MessageQueue::add_resources(Time now, std::vector<ResourceState>& resources) const {
  Component::add_resources(now, resources);
  for (Region* const region : regions()) {
    now = std::max(now, region->kernel().now());
  }
  for (std::size_t consumer = 0; consumer < options_.consumers.size(); ++consumer) {
    const ConsumerKeys& keys = options_.consumers[consumer];
    std::vector<const Pool*> pools;
    pools.reserve(regions_.size());
    std::vector<Component*> services;
    for (const InRegion& region : regions_) {
      add_pools(*region.workers[consumer], pools);
      add_once(services, region.workers[consumer]->service);
    }
    const bool follows_size = keys.workers_each && !has_members(consumer);
    const std::int64_t instances = follows_size ? serving_instances(services) : 1;
    for (const Members& members : members_) {
      for (std::size_t index = 0; members.consumer == consumer && index < members.list.size();
           ++index) {
        const Member& member = *members.list[index];
        pools.push_back(&member.workers());
        if (members.list.size() > 1 && member.is_crowded()) {
          add_once(crowded_members_, &member);
        }
      }
    }
    ResourceState state = workers_of(pools, now);
    const std::int64_t owed = is_spread_ ? book_.waiting() : recorders()[consumer]->in_flight();
    state.waiting = std::max<std::int64_t>(state.waiting + owed, 0);
    state.arrived = state.served + owed;
    state.capacity = std::max(follows_size ? 0 : state.capacity, keys.usable_workers(instances));
    if (follows_size && !keys.pending_max) {
      state.capacity_ns = *keys.workers_each * listed_ns(services, now);
    }
    state.name = holdups_[consumer].workers().resource;
    state.address = endpoints().front()->address();
    state.spans_instances = true;
    state.waits_for = keys.call.component;
    state.key = {
        .path = fmt::format("consumers[{}].{}", consumer, keys.key_of_workers(instances)),
        .value = static_cast<double>(keys.usable_workers(instances) < keys.all_workers(instances)
                                         ? keys.pending_max.value_or(0)
                                         : keys.all_workers())};
    state.key.needed = keys.idles_in_batches() ? 1 : 0;
    resources.push_back(state);
    for (const Member* const member : crowded_members_) {  // members cannot help each other
      if (member->consumer() == consumer) {
        resources.push_back(member->state_of_workers(state, now));
      }
    }
    if (const std::optional<Duration> limit = keys.batch_time()) {
      auto& time = resources.emplace_back(late_batches_[consumer].state(now, owed, *limit));
      time.name = holdups_[consumer].batch_time().resource;
      time.address = state.address;
      time.spans_instances = true;
      time.key.path = fmt::format(
          "consumers[{}].{}", consumer, keys.group ? "group.max_poll_interval" : "timeout");
    }
    if (keys.in_order) {
      resources.push_back(state_of_partitions(consumer, std::move(state)));
    }
  }
}

}  // namespace napkin::components
