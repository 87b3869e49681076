#pragma once

#include <cstddef>   // size_t
#include <cstdint>   // uint8_t, uint64_t
#include <deque>     // deque
#include <map>       // map
#include <optional>  // optional
#include <utility>   // exchange
#include <vector>    // vector

#include "models/algorithms/queue/deduplication_window.h"
#include "models/algorithms/queue/delivery_queue.h"
#include "models/algorithms/queue/leader_epochs.h"
#include "models/common/control/server_log.h"
#include "models/components/message_queue/message_book.h"

namespace napkin {
class Endpoint;
}  // namespace napkin

namespace napkin::components {

/// The log of a partition on one broker: the messages that some consumer group has not finished,
/// and how far each group is. On the leader it also hands out the messages. Consumer groups are
/// numbered from 0.
class PartitionLog {
 public:
  using Offset = std::uint64_t;

  struct Delivery {
    Offset offset = 0;
    algorithms::DeliveryQueue::Receipt receipt = 0;
    Message message;
    const Endpoint* tried = nullptr;  ///< the instance of its last attempt
  };

  /// A part of the log on its way to a follower.
  struct Piece {
    Offset first = 0;  ///< of the leader's log; all messages before it are finished
    Offset from = 0;
    std::vector<std::optional<Message>> messages{};  ///< from `from` on; empty: dropped
    std::vector<Offset> finished{};  ///< by consumer group: it is done with all messages before

    [[nodiscard]] std::uint64_t bytes() const;
  };

  /// `consumers` has the retries of each consumer group. `book` must outlive the log.
  PartitionLog(std::size_t partition,
               const std::vector<algorithms::DeliveryQueue::Options>& consumers,
               MessageBook& book);

  [[nodiscard]] Offset first() const { return first_; }

  /// The offset of the next message.
  [[nodiscard]] Offset end() const { return positions_.end.records; }

  [[nodiscard]] const algorithms::LeaderEpochs& terms() const { return terms_; }

  /// Messages that some consumer group has not finished.
  [[nodiscard]] std::size_t length() const { return log_.size() - done_; }

  /// Whether the log has had a message with this number of its publisher.
  [[nodiscard]] bool has_number(std::uint64_t number, Time now) const {
    return number != 0 && numbers_.contains(number, now);
  }

  /// The message with this number, if some consumer group has not finished it.
  [[nodiscard]] std::optional<Message> find(std::uint64_t number) const;

  Offset append(const Message& message);

  /// All messages so far survive a crash from now on.
  void flush() { positions_.flush(positions_.end); }

  /// Awaitable: the same as soon as the disk of `host` has them. Requires: it has a disk.
  [[nodiscard]] Task<void> save(Host& host) {
    return positions_.save(host, std::exchange(unsaved_bytes_, 0));
  }

  /// The broker crashed: messages that were not flushed are gone, and all messages if the disk is.
  void crash(bool disk_lost);

  // On a follower.

  /// Removes the messages that the log of a new leader does not have, and adopts its terms.
  void follow(const algorithms::LeaderEpochs& terms, Offset end);
  void store(const Piece& piece);

  // On the leader.

  /// Becomes the log of the leader in a new term. Deliveries start again from the front.
  void lead(std::uint64_t term);

  /// The consumer group is done with all messages before this offset.
  [[nodiscard]] Offset finished(std::size_t consumer) const { return groups_[consumer].finished; }

  /// The members of a consumer group are done with all messages before `end`. Returns the number of
  /// messages for which this is new.
  std::int64_t commit(std::size_t consumer, Offset end, Time now);
  /// At most `count` messages from `from` on.
  [[nodiscard]] Piece piece(Offset from, std::size_t count) const;
  /// The consumer groups may have the messages before `end`. Returns the number of new ones.
  std::size_t release(Offset end, Time now);
  /// The next message for `consumer`; nothing if none is ready.
  std::optional<Delivery> receive(std::size_t consumer, Time now);
  /// Finishes the message, also after `retry` of this delivery. False if it was finished before.
  bool acknowledge(std::size_t consumer, const Delivery& delivery, Time now);
  /// Puts an unfinished message back for a later attempt. False if it becomes a dead letter
  /// instead.
  bool retry(std::size_t consumer, const Delivery& delivery, Time now);
  /// Makes the message a dead letter.
  void bury(std::size_t consumer, const Delivery& delivery, Time now);

  /// Removes the oldest message that is not in progress. False if there is none.
  bool drop_oldest(Time now);
  /// Removes messages published before `limit` that are not in progress. True if a consumer group
  /// still needed one of them.
  bool expire(Time limit, Time now);

  /// False if the consumer is done with the message, perhaps by an earlier attempt.
  [[nodiscard]] bool is_open(std::size_t consumer, const Delivery& delivery) const {
    return groups_[consumer].is_open(delivery.offset);
  }

 private:
  enum class State : std::uint8_t { kReady, kTaken, kFinished };

  struct Group {
    explicit Group(const algorithms::DeliveryQueue::Options& options)
        : retries(options), ready(options) {}

    algorithms::DeliveryQueue::Options retries;
    algorithms::DeliveryQueue ready;
    Offset finished = 0;                      // the group is done with all messages before
    std::deque<State> states;                 // of the released ones from there on
    std::map<Offset, const Endpoint*> tried;  // of the messages that wait for a further attempt

    [[nodiscard]] bool is_open(Offset offset) const {
      return offset >= finished && states[offset - finished] != State::kFinished;
    }
  };

  [[nodiscard]] bool is_taken(Offset offset) const;
  [[nodiscard]] bool is_finished(Offset offset) const;
  [[nodiscard]] bool is_done(Offset offset) const;
  void finish(std::size_t consumer, const Delivery& delivery, Status status, Time now);
  void finish(Group& group, Offset offset);
  void drop(Offset offset);
  void remove_finished(Time now);
  void remove_first();
  void cut(Offset end);

  std::size_t partition_;
  MessageBook* book_;
  std::vector<Group> groups_;
  std::size_t done_ = 0;  // of a leader: finished messages that stay behind an open one
  std::deque<std::optional<Message>> log_;  // empty: dropped
  Offset first_ = 0;
  ServerLog positions_;  // of all messages so far
  algorithms::LeaderEpochs terms_;
  algorithms::DeduplicationWindow numbers_{{}};
  std::uint64_t unsaved_bytes_ = 0;
};

}  // namespace napkin::components
