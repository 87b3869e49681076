#include "models/components/message_queue/leader_client.h"

#include <memory>

namespace napkin::components {

LeaderView& MessageQueue::LeaderClient::leaders() {
  return leaders_ ? *leaders_
                  : leaders_.emplace(queue_.in(entrance(host().region())).first, health());
}

std::uint32_t MessageQueue::LeaderClient::broker_for(std::uint32_t partition) {
  if (!leaders_change()) {
    return partition % queue_.layout_.brokers;
  }
  advance(now());
  return leaders().choose(partition,
                          queue_.elects() || queue_.order_.brokers.number > 0
                              ? static_cast<std::uint32_t>(queue_.brokers_.size())
                              : 0,
                          now());
}

Endpoint* MessageQueue::LeaderClient::choose(const Request& request, const Endpoint*, Time now) {
  return queue_.endpoints()[broker_for(queue_.partition_of(request.key, host(), now))];
}

/// The partition may have moved, and then one more broker must name its place.
std::size_t MessageQueue::LeaderClient::choices(const Request&) const {
  return leaders_change() ? queue_.layout_.replicas + 1 : 1;
}

void MessageQueue::LeaderClient::learn(const Endpoint& server,
                                       const Reply& reply,
                                       Duration latency,
                                       Time now) {
  if (leaders_change()) {
    leaders().on_outcome(static_cast<std::uint32_t>(server.index()), reply, latency, now);
  }
}

std::unique_ptr<Client> MessageQueue::make_client(const Client::Setup& setup) {
  return std::make_unique<LeaderClient>(setup, *this);
}

/// Any partition may have a copy on each lost broker.
bool MessageQueue::outlives(const HostLoss& loss) const {
  const auto lost = static_cast<std::int64_t>(loss.count_of(endpoints()));
  const std::int64_t needed =
      options_.uses_raft() ? options_.replicas / 2 + 1 : options_.in_sync_min;
  return options_.replicas - lost >= needed && callers_evade(loss) &&
         (!control_ || control_->outlives(loss));
}

}  // namespace napkin::components
