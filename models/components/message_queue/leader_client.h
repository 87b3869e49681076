#pragma once

#include <cstdint>
#include <optional>

#include "models/components/message_queue/leader_view.h"
#include "models/components/message_queue/message_queue.h"

namespace napkin::components {

/// The client of a publisher, or of the member of a consumer group.
class MessageQueue::LeaderClient final : public Client {
 public:
  LeaderClient(const Setup& setup, MessageQueue& queue) : Client(setup), queue_(queue) {
    record_no_decisions();
  }

  /// The number of the broker for a call about a partition. Report its result with `on_news`.
  [[nodiscard]] std::uint32_t broker_for(std::uint32_t partition);

 private:
  Endpoint* choose(const Request& request, const Endpoint* avoid, Time now) override;
  [[nodiscard]] std::size_t choices(const Request& request) const override;
  void learn(const Endpoint& server, const Reply& reply, Duration latency, Time now) override;

  [[nodiscard]] bool is_unsure_of(const Endpoint&) const override { return health().doubts_any(); }

  [[nodiscard]] LeaderView& leaders();

  [[nodiscard]] bool leaders_change() const {
    return queue_.elects() || queue_.options_.uses_raft();
  }

  MessageQueue& queue_;
  std::optional<LeaderView> leaders_;  // made in the region that chooses
};

}  // namespace napkin::components
