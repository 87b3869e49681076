#include "models/components/key_value/cluster/gossiped_ring.h"

#include <algorithm>

#include "sim/net/call.h"
#include "sim/net/region.h"
#include "sim/net/world.h"

namespace napkin::components {

using algorithms::MemberState;
using algorithms::MemberUpdate;
using algorithms::NodeId;

GossipedRing::GossipedRing(Host& host,
                           std::uint32_t self,
                           const KeyValueOptions& options,
                           const RingBuilder& rings)
    : host_(host),
      self_(self),
      options_(options),
      rings_(rings),
      exchange_(host.region().world().operations().id("exchange")),
      choices_(host.region().seed(), host.name(), "ring") {
  for (std::uint32_t node = 0; node < options.nodes; ++node) {
    members_.apply({.node = NodeId{node}});
  }
  host.run_in_background([this] { return spread(); });
}

void GossipedRing::announce(NodeId node, bool is_member) {
  const std::optional<MemberUpdate> known = members_.find(node);
  merge({{.node = node,
          .state = is_member ? MemberState::kAlive : MemberState::kDead,
          .incarnation = (known ? known->incarnation : 0) + (is_member ? 1 : 0)}});
}

std::optional<Reply> GossipedRing::receive(const Request& request) {
  if (request.operation != exchange_) {
    return std::nullopt;
  }
  merge(request.content.as<List>());
  return Reply{.bytes = count_bytes(), .content = Content::of(members_.all())};
}

Task<KeyValueRing> GossipedRing::next() {
  while (built_ == epoch()) {
    co_await changed_.wait(host_.tasks());
  }
  built_ = epoch();
  co_return rings_.ring(members_.nodes_in(MemberState::kAlive), built_);
}

Task<void> GossipedRing::spread() {
  co_await host_.sleep(Duration{static_cast<std::int64_t>(
      choices_.below(static_cast<std::uint64_t>(options_.heartbeat.count())))});
  while (true) {
    const Time next = add_checked(host_.kernel().now(), options_.heartbeat);
    const Reply reply = co_await Call(host_,
                                      random_peer(),
                                      {.operation = exchange_,
                                       .bytes = count_bytes(),
                                       .deadline = next,
                                       .content = Content::of(members_.all())});
    if (reply.ok()) {
      merge(reply.content.as<List>());
    }
    // A host that was paused is late.
    co_await host_.sleep(std::max<Duration>(next - host_.kernel().now(), 1ms));
  }
}

/// A node that has left still gets updates, so that it learns that others have joined.
Endpoint& GossipedRing::random_peer() {
  std::vector<MemberUpdate> others = members_.all();
  std::erase_if(others, [this](const MemberUpdate& one) { return one.node == NodeId{self_}; });
  const NodeId peer = others.empty() ? NodeId{self_} : others[choices_.below(others.size())].node;
  return *rings_.nodes()[algorithms::number_of(peer)];
}

void GossipedRing::merge(const List& news) {
  bool is_new = false;
  for (const MemberUpdate& update : news) {
    is_new = members_.apply(update) || is_new;
  }
  if (is_new) {
    changed_.notify();
  }
}

std::uint32_t GossipedRing::count_bytes() {
  constexpr std::size_t kHeaderBytes = 8;
  constexpr std::size_t kMemberBytes = 9;  // node, state, incarnation
  const std::size_t bytes = kHeaderBytes + members_.all().size() * kMemberBytes;
  sent_bytes_ += static_cast<std::int64_t>(bytes);
  return static_cast<std::uint32_t>(bytes);
}

/// The epoch rises with every update. So a merged ring is newer than both rings that it comes from.
/// Two different rings can have the same epoch.
std::uint64_t GossipedRing::epoch() const {
  std::uint64_t epoch = 1;
  for (const MemberUpdate& member : members_.all()) {
    epoch += 2 * member.incarnation + (member.state == MemberState::kDead ? 1 : 0);
  }
  return epoch;
}

}  // namespace napkin::components
