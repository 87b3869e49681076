#include "models/common/replication/store_member.h"

#include <algorithm>

#include "models/algorithms/base/time.h"
#include "models/common/calls/connection_table.h"
#include "models/common/replication/caller_view.h"
#include "models/structures/movable.h"
#include "sim/net/packet.h"
#include "sim/net/region.h"
#include "sim/stats/decision_holdups.h"

namespace napkin::components {

void Periods::set(bool is_so, Time now) {
  if (is_so && !since) {
    since = now;
    first = first.value_or(now);
  } else if (!is_so && since) {
    ended += now - *since;
    since.reset();
  }
}

StoreMember::StoreMember(Host& host,
                         const MemberRules& rules,
                         const ShardAddresses& addresses,
                         std::uint32_t number,
                         StoreObserver& observer)
    : KeyedServer(host, number >= addresses.names.size() ? host.name() : addresses.names[number]),
      rules_(rules),
      addresses_(addresses),
      number_(number),
      observer_(observer),
      costs_(host.region().seed(), address(), "cost"),
      random_(host.region().seed(), address(), "commands") {}

Task<Reply> StoreMember::serve(const Request& request, Packet& packet) {
  if (rules_.statement_timeout && rules_.of(request.operation).number != structures::kSetData)
      [[unlikely]] {
    return serve_in_time(request, packet);
  }
  if (connections_ != nullptr && packet.caller().owner() != host().owner()) [[unlikely]] {
    return serve_connected(request, packet);
  }
  return serve_admitted(request, packet);
}

Task<Reply> StoreMember::serve_connected(const Request& request, Packet& packet) {
  const ConnectionTable::Use connection(*connections_, packet.caller(), request);
  if (!connection.is_admitted()) {
    // The writes that a cut-over holds keep their connections.
    const bool is_by_gate = gate_ != nullptr && gate_->holds_writes();
    host().mark(request.trace, is_by_gate ? kByCutOver : kByConnections);
    co_return Reply::failed(Status::kOverloaded);
  }
  co_return co_await serve_admitted(request, packet);
}

Task<Reply> StoreMember::serve_admitted(const Request& request, Packet& packet) {
  const bool is_for_each = has_keys(request) && rules_.separates_keys;
  return gate_ == nullptr || is_for_each ||
                 gate_->is_open(request, rules_.of(request.operation).changes)
             ? execute(request, packet)
             : serve_when_open(request, packet);
}

Task<Reply> StoreMember::serve_when_open(const Request& request, Packet& packet) {
  const std::optional<Reply> rejection =
      co_await gate_->admit(request, rules_.of(request.operation).changes);
  if (rejection) {
    co_return *rejection;
  }
  co_return co_await execute(request, packet);
}

Task<Reply> StoreMember::execute(const Request& request, Packet& packet) {
  if (has_keys(request)) {
    return rules_.separates_keys ? handle_each(request, packet) : execute_together(request, packet);
  }
  if (storage_) {
    return execute_on_disk(request, packet);
  }
  return rules_.of(request.operation).changes ? guarded_write(request, packet) : read(request);
}

Task<Reply> StoreMember::guarded_write(const Request& request, Packet& packet) {
  const bool is_of_client =
      guard_ != nullptr && rules_.of(request.operation).number != structures::kSetData;
  return is_of_client && leads() ? guard_->guarded(request, write(request, packet))
                                 : write(request, packet);
}

/// A read returns the state at its beginning, because another member may be the primary when the
/// disk has the data.
Task<Reply> StoreMember::execute_on_disk(const Request& request, Packet& packet) {
  structures::Command command{.operation = rules_.of(request.operation).number,
                              .key = request.key,
                              .user = request.user,
                              .value = request.value,
                              .content = request.content};
  if (rules_.of(request.operation).changes) {
    const Time since = host().kernel().now();
    host().mark_disk(request.trace);
    co_await storage_->change(std::move(command));
    host().note(request.trace, kByDisk, since);
    co_return co_await guarded_write(request, packet);
  }
  Reply reply = co_await read(request);
  const Time since = host().kernel().now();
  host().mark_disk(request.trace);
  co_await storage_->read(std::move(command), reply);
  host().note(request.trace, kByDisk, since);
  co_return reply;
}

/// Results count keys, not messages.
Task<Reply> StoreMember::execute_together(const Request& request, Packet& packet) {
  const Time since = host().kernel().now();
  const std::size_t keys = request.content.as<structures::Arguments>().keys->size();
  Reply reply =
      co_await (rules_.of(request.operation).changes ? write(request, packet) : read(request));
  for (std::size_t further = 1; further < keys; ++further) {
    count_background(request.operation, reply.status, host().kernel().now() - since);
  }
  co_return reply;
}

Duration StoreMember::work_of(const Request& request) {
  const Duration each = rules_.of(request.operation).work.sample_duration(costs_);
  if (!has_keys(request)) [[likely]] {
    return each;
  }
  const auto keys = request.content.as<structures::Arguments>().keys->size();
  return std::min(algorithms::multiply_saturating(each, static_cast<std::int64_t>(keys)),
                  Law::kDurationMax);
}

Duration StoreMember::work_to_ship(std::size_t replicas) {
  const std::optional<Law>& each = rules_.replication.ship;
  if (!each) {
    return Duration{0};
  }
  return std::min(algorithms::multiply_saturating(each->sample_duration(costs_),
                                                  static_cast<std::int64_t>(replicas)),
                  Law::kDurationMax);
}

void StoreMember::note_acknowledged(const Request& request, Position position, Packet& packet) {
  const bool is_part = !packet.expects_reply();  // or a one-way message, which is never abandoned
  if (is_part && is_abandoned(packet)) {
    return;
  }
  if (packet.acknowledges({.scope = acknowledged_.size() - 1, .number = position.records})) {
    acknowledged_.back().add(position, host().kernel().now());
    if (addresses_.backup != nullptr && rules_.of(request.operation).number == structures::kSetData)
        [[unlikely]] {
      imports_.push_back({.scope = acknowledged_.size() - 1, .number = position.records});
    }
  }
}

/// The backup has the rows that a resharding has moved, so their records are no lost writes.
void StoreMember::note_restore() {
  observer_.began_restore(shard(), host().kernel().now());
  for (const Receipt& import : std::exchange(imports_, {})) {
    on_unheard(import);
  }
}

void StoreMember::on_unheard(const Receipt& receipt) {
  acknowledged_[receipt.scope].withdraw({receipt.number});
}

bool StoreMember::is_scattered(const Request& request) {
  if (request.content.empty() || !rules_.separates_keys) [[likely]] {
    return false;
  }

  const auto& changes = request.content.as<structures::Arguments>().changes;
  const bool is_scattered = std::ranges::any_of(changes, [&](const structures::Change& change) {
    return placement().owner(change.key) != shard();
  });
  scattered_ += is_scattered ? 1 : 0;
  return is_scattered;
}

Reply StoreMember::refusal_as_primary() const {
  return {.status = Status::kUnavailable, .value = CallerView::name_of(number_)};
}

const KeyPlacement& StoreMember::placement() const {
  return gate_ != nullptr ? gate_->placement() : *addresses_.placement;
}

double StoreMember::start_share() const {
  return shard() < placement().members() ? 1 / static_cast<double>(placement().members()) : 0;
}

std::uint64_t StoreMember::start_bytes() const {
  constexpr double kMost = 1e18;
  return static_cast<std::uint64_t>(std::min(start_share() * rules_.start_bytes, kMost));
}

std::uint64_t StoreMember::added_bytes(const structures::Structure* structure,
                                       const MemberLog& log) const {
  // A shard that owns no keys yet has the rows that it has fetched in its log.
  const bool is_known = structure != nullptr && rules_.added_bytes && start_share() > 0;
  return is_known ? rules_.added_bytes(*structure) : log.extent.bytes();
}

structures::Command StoreMember::command_of(const Request& request) {
  return {.operation = rules_.of(request.operation).number,
          .key = request.key,
          .user = request.user,
          .value = request.value,
          .bytes = record_bytes(request),
          .content = request.content,
          .now = host().local_time(),
          .random = random_.next()};
}

}  // namespace napkin::components
