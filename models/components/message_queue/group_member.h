#pragma once

#include <cstddef>   // size_t
#include <cstdint>   // int64_t, uint32_t, uint64_t
#include <map>       // map
#include <optional>  // optional
#include <utility>

#include "models/algorithms/queue/leader_epochs.h"
#include "models/common/client/peer_timeout.h"
#include "models/components/message_queue/group_control.h"
#include "models/components/message_queue/message_queue.h"
#include "models/components/message_queue/partition_log.h"
#include "sim/component/roster.h"
#include "sim/station/pool.h"
#include "sim/station/signal.h"

namespace napkin::components {

/// The request of a member to the leader of a partition for more messages.
struct ReadQuestion {
  std::uint32_t partition = 0;
  std::size_t consumer = 0;
  std::uint64_t generation = 0;
  std::optional<PartitionLog::Offset> from{};  ///< nothing: from the committed offset on
  algorithms::LeaderEpochs terms{};            ///< of the log that it has read so far
};

struct ReadAnswer {
  PartitionLog::Piece piece;
  algorithms::LeaderEpochs terms;
};

/// The group is done with all messages of a partition before `next`.
struct OffsetCommit {
  std::uint32_t partition = 0;
  std::size_t consumer = 0;
  std::uint64_t generation = 0;
  PartitionLog::Offset next = 0;
  std::int64_t dead = 0;  ///< those of them that were given up, since the last commit
};

/// A member of a consumer group: the client library on the host of an instance. It fetches the
/// messages of its partitions from their leaders and hands them to the instance.
///
/// It knows the offset of the next message only in memory. After a crash, or if another member
/// takes over, reading starts again from the committed offset. When its instance has to stop, it
/// finishes its batch, commits and leaves the group.
class MessageQueue::Member final : private HostListener {
 public:
  /// `instance` is one of the endpoints of `members`, and `number` its index.
  Member(MessageQueue& queue, const Members& members, Endpoint& instance, std::uint64_t number);

  [[nodiscard]] const Pool& workers() const { return workers_; }

  /// A member from the start of the run reads these partitions without asking.
  void begin_at(GroupPlace place) { first_place_ = std::move(place); }

  // Read only by reports.

  [[nodiscard]] const Endpoint& instance() const { return instance_; }

  [[nodiscard]] std::uint64_t generation() const { return generation_; }

  /// True if its partitions may have to wait for each other.
  [[nodiscard]] bool is_crowded() const { return std::ssize(positions_) > keys().all_workers(); }

  [[nodiscard]] std::size_t consumer() const { return consumer_; }

  /// Its workers, for which all messages of its partitions wait. `group` is the same for all
  /// members.
  [[nodiscard]] ResourceState state_of_workers(ResourceState group, Time now) const;

  [[nodiscard]] bool is_reading(std::uint32_t partition) const {
    return host().up() && !stops_ && positions_.contains(partition);
  }

 private:
  using Offset = PartitionLog::Offset;

  /// For traces: a time in which the reader of a partition has always had a message.
  struct Stretch {
    Time since{0};
    Duration awaited_polls{0};
  };

  struct Position {
    Offset next = 0;
    Offset committed = 0;
    std::int64_t dead = 0;
    algorithms::LeaderEpochs terms{};
    std::int64_t fetched = 0;  // messages that wait for a poll
    std::int64_t polled = 0;   // unfinished messages of the present batch
    Stretch busy{};
  };

  [[nodiscard]] Host& host() const { return instance_.host(); }

  [[nodiscard]] const ConsumerKeys& keys() const;

  [[nodiscard]] const GroupOperations& operations() const { return *queue_.group_operations_; }

  /// False while its instance stops or starts, and after it was removed.
  [[nodiscard]] bool is_in_use() const {
    return host().serves() && is_member(*target_.component, number_);
  }

  [[nodiscard]] bool reads(std::uint64_t round) const { return round_ == round && !stops_; }

  [[nodiscard]] bool polls() const { return keys().group->polls(); }

  void host_crashed(DiskFate) override;

  void host_restarted() override {}

  void host_closed() override { closed_.notify(); }

  [[nodiscard]] Task<void> take_part();
  [[nodiscard]] Task<GroupPlace> join();
  [[nodiscard]] Task<Reply> ask_control(GroupQuestion::Type type, Duration patience);
  /// Ends when it has to stop reading.
  [[nodiscard]] Task<void> send_heartbeats();
  [[nodiscard]] Task<Reply> ask_leader(std::uint32_t partition, OperationId operation, Content);
  [[nodiscard]] Task<void> read(std::uint32_t partition, std::uint64_t round);
  [[nodiscard]] Task<void> handle_all(std::uint32_t partition,
                                      std::uint64_t round,
                                      Reply fetched,
                                      bool has_paused);
  [[nodiscard]] Task<bool> handle(std::uint32_t partition,
                                  std::uint64_t round,
                                  const Message& message);
  [[nodiscard]] const Holdup& holdup_in(const Stretch& busy, Time asked) const;
  [[nodiscard]] Task<void> commit_for_ever(std::uint64_t round);
  [[nodiscard]] Task<void> commit_all();
  [[nodiscard]] Task<void> commit(std::uint32_t partition);

  // Batches, see group_polls.cpp.
  [[nodiscard]] Task<void> poll_for_ever(std::uint64_t round);
  /// Moves fetched messages into the next batch, and returns their number.
  std::int64_t poll();
  [[nodiscard]] Task<void> finish_batch(std::int64_t messages);
  [[nodiscard]] Task<void> leave();
  /// Awaitable: true when the next message of the partition is in a batch. False if the member
  /// stops before that.
  [[nodiscard]] Task<bool> wait_for_poll(Position& position, std::uint64_t round);

  MessageQueue& queue_;
  std::size_t consumer_;
  CallTarget target_;
  std::uint64_t id_;  // in its group
  Time started_{0};
  Endpoint& instance_;
  std::uint64_t number_;
  LeaderClient& client_;
  std::map<std::pair<std::uint32_t, OperationId>, PeerTimeout> timeouts_;  // by partition
  Pool workers_;
  std::optional<GroupPlace> first_place_;

  // In the memory of its host.
  std::uint64_t generation_ = 0;
  // Counts its joins: a member that has given up may join the same generation again.
  std::uint64_t round_ = 0;
  bool stops_ = false;
  std::int64_t busy_ = 0;  // messages in progress
  std::map<std::uint32_t, Position> positions_;
  Signal idle_;
  Signal closed_;
  bool has_left_ = false;          // it has polled too late, and has not joined again
  std::int64_t in_batch_ = 0;      // unfinished messages of the present batch
  std::uint32_t next_polled_ = 0;  // the partition with which the next batch begins
  Signal batch_changed_;           // messages were fetched, or a batch has begun or ended
};

}  // namespace napkin::components
