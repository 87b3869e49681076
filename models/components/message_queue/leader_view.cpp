#include "models/components/message_queue/leader_view.h"

#include <algorithm>

namespace napkin::components {

LeaderView::LeaderView(Content first, ServerHealth& health)
    : state_(std::move(first)), avoided_(health) {}

std::uint32_t LeaderView::choose(std::uint32_t partition, std::uint32_t brokers, Time now) const {
  const PartitionState& known = state_.as<QueueState>().partitions[partition];
  const auto is_usable = [&](std::uint32_t broker) {
    return !avoided_.doubts(broker) && !avoided_.avoids(broker, now);
  };
  const auto hint = hints_.find(partition);
  const std::uint32_t leader = hint == hints_.end() ? known.leader : hint->second.leader;
  if (leader != kNoBroker && is_usable(leader)) [[likely]] {
    return leader;
  }
  for (std::size_t tried = 0; tried < known.brokers.size(); ++tried) {
    const std::uint32_t broker = known.brokers[(turn_ + tried) % known.brokers.size()];
    if (is_usable(broker)) {
      return broker;
    }
  }
  if (brokers == 0) {
    return *std::ranges::min_element(
        known.brokers, {}, [this](std::uint32_t one) { return avoided_.failed_at(one); });
  }
  // The partition may have moved. Any broker can tell, so ask the one that failed longest ago.
  std::uint32_t best = 0;
  for (std::uint32_t broker = 1; broker < brokers; ++broker) {
    best = avoided_.failed_at(broker) < avoided_.failed_at(best) ? broker : best;
  }
  return best;
}

void LeaderView::on_outcome(std::uint32_t broker, const Reply& reply, Duration latency, Time now) {
  if (reply.status != Status::kUnavailable || reply.content.empty()) [[likely]] {
    avoided_.on_result(broker, reply.status, now, now - latency);
    return;
  }
  if (reply.content.holds<LeaderHint>()) {
    avoided_.on_result(broker, reply.status, now);
    follow(reply.content.as<LeaderHint>());
    return;
  }
  hints_.clear();  // with Raft, the broker has no copy any more
  const std::uint64_t known = state_.as<QueueState>().routes;
  const std::uint64_t told = reply.content.as<QueueState>().routes;
  if (told < known) {  // the broker is cut off from the control group
    avoided_.on_result(broker, Status::kRefused, now);
    return;
  }
  if (told > known) {
    avoided_.clear();  // the control group has chosen brokers that it hears
  } else {
    avoided_.end_doubts();
  }
  avoided_.on_result(broker, reply.status, now);
  turn_ = told > known ? 0 : turn_ + 1;
  state_ = reply.content;
}

void LeaderView::follow(const LeaderHint& hint) {
  LeaderHint& known = hints_[hint.partition];
  if (hint.term > known.term && hint.leader != kNoBroker) {
    avoided_.forget(hint.leader);  // most copies have just heard it
  }
  avoided_.end_doubts();
  ++turn_;
  known = hint.term >= known.term && hint.leader != kNoBroker
              ? hint
              : LeaderHint{.partition = hint.partition, .term = known.term};
}

}  // namespace napkin::components
