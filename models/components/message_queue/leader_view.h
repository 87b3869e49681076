#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint32_t
#include <vector>   // vector

#include "models/components/message_queue/queue_control.h"

namespace napkin::components {

/// The publishers' view of the leaders of a queue's partitions. Only the outcome of calls changes
/// it, as in a client library with a list of brokers.
///
/// A broker that is not the leader replies with all decisions that it knows. Publishers avoid a
/// broker that did not answer, and ask another one that has the partition.
class LeaderView {
 public:
  explicit LeaderView(const QueueLayout& layout)
      : layout_(layout), partitions_(first_decisions(layout)), brokers_(layout.brokers) {}

  /// The broker for a message.
  [[nodiscard]] std::uint32_t choose(std::uint32_t partition, Time now) const {
    const std::uint32_t leader = partitions_[partition].leader;
    const std::uint32_t first = leader == Leadership::kNone ? 0 : leader;
    for (std::uint32_t tried = 0; tried < layout_.replicas; ++tried) {
      const std::uint32_t broker = layout_.broker_of(partition, (first + tried) % layout_.replicas);
      if (brokers_[broker].avoided_until <= now) {
        return broker;
      }
    }
    return layout_.broker_of(partition, first);
  }

  /// A call to a broker has ended after `latency`.
  void on_outcome(std::uint32_t broker, const Reply& reply, Duration latency, Time now) {
    constexpr Duration kPatience = 250ms;
    Broker& called = brokers_[broker];
    const bool is_silent = reply.status == Status::kTimeout;
    if (reply.status == Status::kRefused || reply.status == Status::kReset ||
        (is_silent && called.answered < now - latency)) {
      called.avoided_until = now + kPatience;
    } else if (!is_silent && reply.status != Status::kRejected) {
      called.answered = now;
    }
    if (reply.status == Status::kUnavailable && !reply.content.empty()) {
      learn(reply.content.as<QueueState>());
    }
  }

 private:
  struct Broker {
    Time answered{-1};      // the last time
    Time avoided_until{0};  // after a call without an answer
  };

  void learn(const QueueState& state) {
    for (std::size_t partition = 0; partition < state.size(); ++partition) {
      if (state[partition].version > partitions_[partition].version) {
        partitions_[partition] = state[partition];
      }
    }
  }

  QueueLayout layout_;
  QueueState partitions_;
  std::vector<Broker> brokers_;
};

}  // namespace napkin::components
