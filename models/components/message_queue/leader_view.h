#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "models/common/client/server_health.h"
#include "models/components/message_queue/queue_state.h"

namespace napkin::components {

/// What a member of a Raft group knows about the leader of its partition.
struct LeaderHint {
  std::uint32_t partition = 0;
  std::uint32_t leader = kNoBroker;
  std::uint64_t term = 1;
};

/// One caller's view of the leaders of a queue's partitions. Only the outcome of its own calls
/// changes the view, as in a client library with a list of brokers.
///
/// After a call without an answer, the caller asks another broker that has the partition. That
/// broker is the new leader, or rejects the call with the state that it knows. Only such a reply
/// sends the caller back to the silent broker, so that a dead broker costs no further calls once
/// it is replaced.
class LeaderView {
 public:
  /// `first` is a QueueState. `health` must outlive the view.
  LeaderView(Content first, ServerHealth& health);

  /// The broker for a call about a partition, one of the first `brokers`.
  /// 0: partitions do not move, so only a broker with a copy can help.
  [[nodiscard]] std::uint32_t choose(std::uint32_t partition,
                                     std::uint32_t brokers,
                                     Time now) const;

  /// A call to a broker has ended after `latency`.
  void on_outcome(std::uint32_t broker, const Reply& reply, Duration latency, Time now);

 private:
  void follow(const LeaderHint& hint);

  Content state_;
  std::map<std::uint32_t, LeaderHint> hints_;  // by partition; newer than the state

  ServerHealth& avoided_;
  std::uint32_t turn_ = 0;  // rejections without news: the next question goes to another broker
};

}  // namespace napkin::components
