#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "models/common/control/control_host.h"
#include "models/common/control/membership.h"
#include "models/components/message_queue/leader_losses.h"
#include "models/components/message_queue/queue_state.h"

namespace napkin::components {

/// Awaitable: sends `request` to all hosts of a control group, and returns the answer of its
/// leader. The result is kUnavailable if no leader has answered within `patience`.
[[nodiscard]] Task<Reply> ask_control_leader(Host& host,
                                             const std::vector<Endpoint*>& group,
                                             Request request,
                                             Duration patience);

/// The order of a queue's operator, and the progress of the control group.
struct QueueOrder {
  BrokerOrder brokers{};

  // For reports and for the operator. The hosts of the group do not decide by them.
  std::uint64_t entries = 0;  ///< of the log, whose decisions are recorded
  bool is_done = true;        ///< the partitions are on these brokers
  QueueState state{};         ///< the newest one
  LeaderLosses losses{};      ///< only of leaders that acknowledge a message which they may lose
};

/// Chooses the leader of each partition of a queue, and moves partitions to other brokers.
///
/// The leader of the control group receives the heartbeats of the brokers. It writes each event
/// that changes the state to the log of the group, and all hosts apply QueueRules to that log. A
/// new leader of the group counts the silence of all brokers from its own election.
class QueueControl final : public ControlTopic {
 public:
  struct Setup {
    QueueLayout layout;
    Content first;  ///< a QueueState
    HeartbeatTimes times;
    std::optional<Duration> return_leaders_every;
  };

  /// `brokers` receive the decisions; more may be appended. They and `order` must outlive it.
  QueueControl(ControlHost& control,
               Setup setup,
               const std::vector<Endpoint*>& brokers,
               QueueOrder& order);

  void apply(const Content& entry) override;
  void reset() override;
  void elected() override;
  /// Receives a BrokerReport. The reply has the QueueState, unless the broker knows it.
  Task<Reply> handle(const Request& request) override;

  // The orders of the operator. Only the leader of the group takes them.
  void hand_over(std::uint32_t broker, BrokerList successors);
  /// No message waits for this broker any more, as after a controlled shutdown of Kafka.
  void note_stop(std::uint32_t broker);

 private:
  /// An entry of the log.
  struct Event {
    enum class Type : std::uint8_t {
      kHeard,
      kSilent,
      kReturnLeaders,
      kResize,
      kHandOver,
      kStopped
    };

    Type type = Type::kHeard;
    std::uint32_t broker = 0;  ///< that hands over, or has stopped
    BrokerOrder brokers{};     ///< after a resize, or the successors
    BrokerList silent{};
    BrokerReport report{};
  };

  [[nodiscard]] Task<void> watch();
  [[nodiscard]] Task<bool> decide(Event event);
  void order(Event event);
  [[nodiscard]] Task<void> try_to_decide(Event event);
  void record(const Event& event, const QueueState& before);

  Setup setup_;
  OperationId lead_;
  const std::vector<Endpoint*>& brokers_;
  QueueOrder& order_;
  QueueRules rules_;
  Content state_;              // a copy of the state for messages
  std::uint64_t entries_ = 0;  // applied

  // Of the leader of the group.
  std::vector<std::uint32_t> silence_;  // by broker: periods since its last heartbeat
  Time returned_at_{0};                 // the last check of the preferred leaders
};

}  // namespace napkin::components
