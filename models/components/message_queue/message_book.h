#pragma once

#include <algorithm>
#include <cstddef>  // size_t
#include <cstdint>  // int64_t, uint64_t
#include <map>      // map
#include <vector>   // vector

#include "models/algorithms/queue/deduplication_window.h"
#include "sim/component/operation_recorder.h"
#include "sim/net/request.h"
#include "sim/net/turns.h"
#include "sim/stats/peak.h"

namespace napkin::components {

/// A message in the log of a partition.
struct Message {
  Request request;
  Time published{0};
  std::uint64_t id = 0;      ///< in the account of the queue; larger than that of earlier ones
  std::uint64_t number = 0;  ///< given by its publisher, see RequestNumber; 0: none
};

/// The account of all messages of a queue, for its results. It counts messages that wait, were
/// lost, or were delivered more than once. Brokers report to it. They never read it.
class MessageBook {
 public:
  /// `work` has a recorder for each consumer group. It measures the work from the request that
  /// caused a message. The recorders must outlive the book. If the queue has brokers in several
  /// regions, `clock` is the one that the recorders read: the regions run one after the other, so
  /// that their clocks differ by up to the latency between them.
  MessageBook(std::size_t partitions,
              std::vector<OperationRecorder*> work,
              const Kernel* clock = nullptr,
              std::size_t regions = 1);

  /// Orders the reports of several regions, also those to other accounts of the queue.
  [[nodiscard]] SharedRecord& record() { return record_; }

  /// The leader of `term`, in `region`, stores a message. Sets its id.
  void open(std::size_t partition, std::uint64_t term, Message& message, std::size_t region = 0);
  /// The queue has acknowledged the message to the publisher.
  void accept(std::size_t partition, const Message& message);
  /// An acknowledgement of the message with this id has not reached its publisher.
  void withdraw(std::size_t partition, std::uint64_t id);
  /// The message leaves for a worker of a consumer group.
  /// True if it counts as a duplicate.
  SharedRecord::Later<bool> sent(std::size_t partition,
                                 const Message& message,
                                 std::size_t consumer);

  /// A worker has taken the message at `time`. `was_duplicate` is the result of `sent`.
  void taken(std::size_t consumer, const SharedRecord::Later<bool>& was_duplicate, Time time);
  /// No worker has taken the message. `was_duplicate` is the result of `sent`.
  void unsent(std::size_t partition,
              const Message& message,
              std::size_t consumer,
              const SharedRecord::Later<bool>& was_duplicate);
  /// A consumer group is done with the message, or gives it up.
  void finish(
      std::size_t partition, const Message& message, std::size_t consumer, Status status, Time now);
  /// All consumer groups are done with the message.
  void remove(std::size_t partition, const Message& message, Time now);

  /// The message is gone before all consumer groups were done with it.
  void lose(std::size_t partition, const Message& message);

  /// A broker has crashed with a message, or removes one that its leader does not have. The message
  /// is gone, unless the latest leader has it.
  void cut(std::size_t partition, const Message& message);

  /// The queue has acknowledged a message to the publisher, but has not stored it.
  void lose_unstored() {
    record_.note([this] { ++unstored_; });
  }

  /// A message that this consumer group gives up goes nowhere, and so is lost.
  void discard_dead_letters_of(std::size_t consumer) { discards_[consumer] = true; }

  /// A dead letter has not reached its receiver.
  void lose_dead_letter() {
    record_.note([this] { ++discarded_; });
  }

  /// The leader of `term` has only the messages `ids`, in ascending order. All others are gone,
  /// unless the broker was paused and another one has led in a later term.
  void keep_only(std::size_t partition, std::uint64_t term, const std::vector<std::uint64_t>& ids);

  void restart_statistics(Time now);
  void restart_peaks(Time now);

  /// Messages that were given up after their last attempt, and that no other queue has got.
  [[nodiscard]] std::int64_t discarded() const { return discarded_; }

  /// The other messages that were accepted and are gone.
  [[nodiscard]] std::int64_t lost() const { return lost_ + unstored_; }

  /// Those of them that never were in the log.
  [[nodiscard]] std::int64_t unstored() const { return unstored_; }

  /// Deliveries of a message after the first one to a consumer group.
  [[nodiscard]] std::int64_t duplicated() const { return duplicated_; }

  [[nodiscard]] std::int64_t waiting() const { return waiting_; }

  [[nodiscard]] std::int64_t bytes() const { return bytes_; }

  [[nodiscard]] const Peak& longest() const { return longest_; }

  /// The messages that were stored since the start of the run.
  [[nodiscard]] std::int64_t opened() const { return static_cast<std::int64_t>(opened_); }

  /// The most of them in one partition.
  [[nodiscard]] std::int64_t most_opened() const { return std::ranges::max(opened_in_); }

  /// The bytes of these messages in a partition, and of those that all consumers are done with.
  [[nodiscard]] double opened_bytes(std::size_t partition) const {
    return opened_bytes_[partition];
  }

  [[nodiscard]] double removed_bytes(std::size_t partition) const {
    return removed_bytes_[partition];
  }

  /// The messages of a partition with which a consumer group is not done.
  [[nodiscard]] std::int64_t owed(std::size_t consumer, std::size_t partition) const {
    return owed_[consumer][partition];
  }

  /// The most messages of one partition with which a consumer group is not done.
  [[nodiscard]] std::int64_t most_owed(std::size_t consumer) const {
    return std::ranges::max(owed_[consumer]);
  }

  /// The longest time until all consumers were done with a message, in nanoseconds.
  [[nodiscard]] Peak lag(Time now) const;

  [[nodiscard]] Duration oldest(Time now) const;

  /// True if opened = removed + lost + open, over all time.
  [[nodiscard]] bool balances() const;

 private:
  /// The remaining work of a consumer group.
  struct Share {
    OperationRecorder::Place place = 0;
    bool is_open = true;
    bool was_sent = false;
  };

  struct Entry {
    Time published{0};
    Time intended{0};
    std::uint64_t term = 0;  // of the last leader that had it
    std::uint32_t bytes = 0;
    std::uint32_t acceptances = 0;  // a publisher may send it several times
    bool is_repeated = false;       // the publisher has sent it again, and both are stored
    bool is_discarded = false;      // by one of the consumer groups
    std::vector<Share> shares{};

    /// Its partition keeps it until all earlier messages are done too.
    [[nodiscard]] bool is_done() const;
  };

  using Entries = std::map<std::uint64_t, Entry>;

  /// Calls `change` with the entry of a message, if it has one by then.
  template <class Change>
  void with_entry(std::size_t partition, std::uint64_t id, Change change);

  [[nodiscard]] std::uint64_t next_id(Time now, std::size_t region);
  void lose(Entries& entries, Entries::iterator entry);
  void close(Entries& entries, Entries::iterator entry);

  [[nodiscard]] OperationRecorder::Place begin(std::size_t consumer, Duration ago) const;

  std::vector<OperationRecorder*> work_;
  const Kernel* clock_;  // null if all brokers are in one region
  std::vector<Entries> partitions_;
  std::vector<std::uint64_t> terms_;  // the newest one of each partition
  algorithms::DeduplicationWindow numbers_{{}};
  SharedRecord record_;
  std::vector<std::uint64_t> last_ids_;          // by region
  std::vector<std::int64_t> opened_in_;          // by partition
  std::vector<double> removed_bytes_;            // likewise
  std::vector<double> opened_bytes_;             // likewise
  std::vector<std::vector<std::int64_t>> owed_;  // by consumer and partition
  std::vector<bool> discards_;                   // by consumer
  std::uint64_t opened_ = 0;
  std::uint64_t closed_ = 0;
  std::int64_t waiting_ = 0;
  std::int64_t bytes_ = 0;
  std::int64_t lost_ = 0;
  std::int64_t unstored_ = 0;
  std::int64_t discarded_ = 0;
  std::int64_t duplicated_ = 0;
  Peak longest_;
  Peak lag_;
};

}  // namespace napkin::components
