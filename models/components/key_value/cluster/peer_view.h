#pragma once

#include <cstdint>  // int64_t, uint32_t
#include <memory>   // unique_ptr
#include <unordered_map>
#include <vector>  // vector

#include "models/common/client/server_health.h"
#include "models/components/key_value/cluster/detection_times.h"
#include "models/components/key_value/cluster/failure_detector.h"
#include "models/components/key_value/options.h"
#include "sim/net/host.h"
#include "sim/random/random.h"
#include "sim/station/signal.h"

namespace napkin::components {

/// One node's view of which nodes of the store are up. It comes from the node's own failed calls,
/// and from the protocol of the key `membership`.
class PeerView {
 public:
  /// Calls in a row without an answer, after which a node is avoided.
  static constexpr std::uint32_t kUnansweredMax = 3;

  /// All arguments must outlive it. Node `self` runs on `host`.
  PeerView(Host& host,
           std::uint32_t self,
           const KeyValueOptions& options,
           OperationId gossip,
           DetectionTimes& times);

  /// All nodes, by number. There may be more than before, but not fewer.
  void meet(const std::vector<Endpoint*>& members);

  [[nodiscard]] bool seems_up(std::uint32_t node) const {
    return !avoided_.avoids(node, host_.kernel().now()) &&
           (!detector_ || detector_->is_up(node, host_.kernel().now()));
  }

  /// A call to this node has ended, see ServerHealth::on_result.
  void learn(std::uint32_t node, Status status);

  /// False if a successful call would not change the view.
  [[nodiscard]] bool doubts_any() const { return avoided_.doubts_any(); }

  /// A message of the protocol.
  void receive(const Content& message, const Host& sender);

  /// The host has crashed: its memory is empty.
  void forget();
  /// It is up again, and starts anew.
  void begin();

  /// Bytes of the messages that it sent for the protocol.
  [[nodiscard]] std::int64_t sent_bytes() const { return sent_bytes_; }

 private:
  Task<void> watch();
  void send(const std::vector<FailureDetector::Message>& messages);
  void notice_failures();
  void suspect(std::uint32_t node);

  Host& host_;
  std::uint32_t self_;
  const KeyValueOptions& options_;
  OperationId gossip_;
  DetectionTimes& times_;
  RandomStream seeds_;
  std::vector<Endpoint*> members_;
  ServerHealth avoided_;
  std::vector<bool> was_up_;                        // for the detector
  std::unordered_map<const Host*, Time> heard_at_;  // by the protocol; never iterated
  std::unique_ptr<FailureDetector> detector_;
  Time wakes_at_{0};
  Signal earlier_;  // something is due before wakes_at_
  std::int64_t sent_bytes_ = 0;
};

}  // namespace napkin::components
