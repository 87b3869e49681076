// The steps by which brokers join, hand over and leave.
//
// The control group moves partitions with in-sync replicas. With Raft there is none, so the
// operator changes each group through its leader.

#include <algorithm>

#include "models/components/message_queue/broker.h"
#include "sim/base/ranges.h"
#include "sim/component/simulator_limit.h"

namespace napkin::components {

namespace {

BrokerList as_brokers(const MemberList& members) {
  return collected(members, [](std::size_t one) { return static_cast<std::uint32_t>(one); });
}

}  // namespace

void declare(Actions<MessageQueue>& actions) {
  actions.include(member_actions());
}

MessageQueue::Broker* MessageQueue::leader_of(std::uint32_t partition) const {
  const PartitionState& state = order_.state.partitions[partition];
  std::uint32_t leader = state.leader;
  if (options_.uses_raft()) {
    const auto claim = [&](std::uint32_t one) {
      const RaftServer& raft = brokers_[one]->raft_of(partition);
      return raft.leads() ? raft.term() : 0;
    };
    leader = std::ranges::max(state.brokers, {}, claim);
    leader = claim(leader) > 0 ? leader : kNoBroker;
  }
  return leader != kNoBroker && brokers_[leader]->host().up() ? brokers_[leader].get() : nullptr;
}

bool MessageQueue::is_ready(std::size_t member) const {
  const Broker& broker = *brokers_[member];
  for (std::uint32_t number = 0; number < layout_.partitions; ++number) {
    const PartitionState& partition = order_.state.partitions[number];
    if (!has_broker(partition.brokers, broker.number())) {
      continue;
    }
    const Broker* const leader = leader_of(number);
    if (leader == nullptr ||
        !(options_.uses_raft() ? leader->raft_of(number).is_followed_by(broker.raft_of(number))
                               : has_broker(partition.in_sync, broker.number()))) {
      return false;
    }
  }
  return !elects() || broker.knows_roles();
}

std::string MessageQueue::limit_of_growth(const MemberList& group) const {
  if (group.size() >= std::size_t{layout_.partitions} * layout_.replicas &&
      has_member(group.front())) {
    return "a further broker would hold no copy of a partition";
  }
  if (std::ssize(brokers_) >= kBrokersMax && !operator_.spare(nullptr)) {
    report_limit(*hosts().front(), "a queue has at most 1,000 brokers; write larger ones");
    return size_limit(true);
  }
  return {};
}

std::string MessageQueue::limit_of_shrinking(const MemberList& rest) const {
  return rest.size() < layout_.replicas ? size_limit(false) : "";
}

/// A queue without replicas needs elections only from its first change on. They continue with the
/// terms that the brokers have counted for themselves.
void MessageQueue::need_elections() {
  if (elects() || options_.uses_raft()) {
    return;
  }
  for (std::uint32_t number = 0; number < layout_.partitions; ++number) {
    PartitionState& partition = order_.state.partitions[number];
    partition.term = brokers_[partition.leader]->term_of(number);
  }
  add_elections(Content::of(order_.state));
  for (const auto& broker : brokers_) {
    broker->start_heartbeats();
  }
}

std::size_t MessageQueue::join(const MemberList& group, Region* region) {
  if (const std::optional<std::size_t> spare = operator_.spare(region)) {
    return *spare;
  }
  need_elections();
  Region& place = region != nullptr ? *region : operator_.region_in_turn(spread_, group.size());
  add_broker(place, operator_.emptiest_zone(group, place, 0));
  if (directory_) {
    brokers_.back()->connect(*directory_);
  }
  brokers_.back()->start();
  return brokers_.size() - 1;
}

bool MessageQueue::order_brokers() {
  if (BrokerList members = as_brokers(operator_.members()); members != order_.brokers.members) {
    need_elections();
    order_.brokers.members = std::move(members);
    ++order_.brokers.number;
    order_.is_done = false;
    if (options_.uses_raft()) {
      reassign(order_.state, order_.brokers);
      publish_routes();
    }
  }
  return order_.is_done;
}

void MessageQueue::publish_routes() {
  std::map<RegionId, Content> routes;  // regions share no content
  for (const auto& broker : brokers_) {
    Content& own = routes[broker->host().region().id()];
    own = own.empty() ? Content::of(order_.state) : own;
    broker->take_routes(own);
  }
}

bool MessageQueue::leads(std::size_t member) const {
  for (std::uint32_t number = 0; layout_.replicas > 1 && number < layout_.partitions; ++number) {
    if (leader_of(number) == brokers_[member].get()) {
      return true;
    }
  }
  return false;
}

void MessageQueue::hand_over(std::size_t member, const MemberList& successors) {
  const Broker& broker = *brokers_[member];
  for (const auto& control : elections_) {
    control->hand_over(broker.number(), as_brokers(successors));
  }
  std::map<const Broker*, int> led;  // never iterated
  for (std::uint32_t number = 0; number < raft_groups_.size(); ++number) {
    ++led[leader_of(number)];
  }
  for (std::uint32_t number = 0; number < raft_groups_.size(); ++number) {
    BrokerList others =
        leader_of(number) == &broker ? order_.state.partitions[number].brokers : BrokerList();
    std::erase_if(others, [&](std::uint32_t one) {
      return one == member ||
             !broker.raft_of(number).is_followed_by(brokers_[one]->raft_of(number));
    });
    if (!others.empty()) {
      const Broker& next = *brokers_[std::ranges::min(others, {}, [&](std::uint32_t one) {
        return std::pair(std::ranges::count(successors, one) == 0, led[brokers_[one].get()]);
      })];
      ++led[&next];
      order_.losses.hand_over(number);
      broker.raft_of(number).hand_over(next.raft_of(number));
    }
  }
}

void MessageQueue::on_stopped(std::size_t member) {
  for (const auto& control : elections_) {
    control->note_stop(brokers_[member]->number());
  }
}

bool MessageQueue::proceed() {
  if (!order_brokers() && options_.uses_raft()) {
    move_raft_groups();
  }
  return copy_retained_logs() || !order_.is_done;
}

void MessageQueue::move_raft_groups() {
  const std::uint64_t before = order_.state.routes;
  for (std::uint32_t number = 0; number < layout_.partitions; ++number) {
    if (PartitionState& partition = order_.state.partitions[number];
        !partition.target.empty() && move_raft_group(number)) {
      partition.brokers = std::exchange(partition.target, {});
      partition.leader = partition.brokers.front();
      ++order_.state.routes;
    }
  }
  if (order_.state.routes != before) {
    publish_routes();
  }
  if (!order_.state.is_moving()) {
    order_.is_done = true;
    record_decision(
        region(), DecisionType::kScaled, *hosts().front(), std::ssize(order_.brokers.members));
  }
}

/// The new brokers get their votes, the preferred one takes the lead, and the old ones leave.
bool MessageQueue::move_raft_group(std::uint32_t partition) {
  const PartitionState& state = order_.state.partitions[partition];
  const Broker* const leader = leader_of(partition);
  if (leader == nullptr || leader->host().paused()) {
    return false;
  }
  RaftServer& raft = leader->raft_of(partition);
  for (const std::uint32_t one : state.target) {
    if (const Broker& broker = *brokers_[one]; !raft.is_followed_by(broker.raft_of(partition))) {
      if (broker.host().serves() && broker.has_retained(partition)) {
        raft.admit(broker.raft_of(partition));
      }
      return false;
    }
  }
  if (leader->number() != state.target.front()) {
    order_.losses.hand_over(partition);
    raft.hand_over(brokers_[state.target.front()]->raft_of(partition));
    return false;
  }
  return std::ranges::all_of(state.brokers, [&](std::uint32_t one) {
    return has_broker(state.target, one) || raft.dismiss(brokers_[one]->raft_of(partition));
  });
}

}  // namespace napkin::components
