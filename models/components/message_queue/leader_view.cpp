#include "models/components/message_queue/leader_view.h"

namespace napkin::components {

LeaderView::LeaderView(Content first, ServerHealth& health)
    : state_(std::move(first)), avoided_(health) {}

std::uint32_t LeaderView::choose(std::uint32_t partition, std::uint32_t brokers, Time now) const {
  const PartitionState& known = state_.as<QueueState>().partitions[partition];
  const auto is_usable = [&](std::uint32_t broker) {
    return !avoided_.doubts(broker) && !avoided_.avoids(broker, now);
  };
  if (known.leader != kNoBroker && is_usable(known.leader)) [[likely]] {
    return known.leader;
  }
  for (std::size_t tried = 0; tried < known.brokers.size(); ++tried) {
    const std::uint32_t broker = known.brokers[(turn_ + tried) % known.brokers.size()];
    if (is_usable(broker)) {
      return broker;
    }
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

}  // namespace napkin::components
