#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "models/algorithms/base/time.h"
#include "models/algorithms/queue/delay_queue.h"

namespace napkin::algorithms {

/// A work queue with at-least-once delivery and a limited number of attempts. A received message
/// has a lease. If the consumer neither acknowledges the message nor extends the lease in time, the
/// queue delivers it again. A failed message waits before its next attempt, longer each time. After
/// the last attempt it becomes a dead letter for manual inspection. Messages are 64-bit ids; the
/// caller stores their contents.
///
///     DeliveryQueue queue({.lease = 30s, .attempts_max = 4, .retry_delays = {1s, 10s, 60s}});
///     queue.publish(message, now);
///     const auto delivery = queue.receive(now);                   // attempt 1
///     ok ? queue.acknowledge(delivery->receipt) : queue.fail(delivery->receipt, now);
///
/// Source: Amazon SQS (visibility time-out, redrive policy); the retry and dead letter queues of
/// the payment chapter in Alex Xu, "System Design Interview". O(log n) per call.
class DeliveryQueue final {
 public:
  using Message = std::uint64_t;
  using Receipt = std::uint64_t;

  struct Options {
    Time lease = std::chrono::seconds(30);
    /// Maximum number of deliveries of a message, including the first; at least 1.
    std::uint32_t attempts_max = 5;
    /// Pause after the first, second ... failed attempt; the last one repeats. Empty: no pause.
    std::vector<Time> retry_delays = {};
    /// A message that is ready for a further attempt overtakes those that have had none.
    bool retries_first = false;
  };

  struct Delivery {
    Message message = 0;
    Receipt receipt = 0;
    std::uint32_t attempt = 1;
  };

  struct DeadLetter {
    Message message = 0;
    std::uint32_t attempts = 0;

    friend bool operator==(const DeadLetter&, const DeadLetter&) = default;
  };

  /// Throws std::invalid_argument for attempts_max 0, or a lease or delay that is negative.
  explicit DeliveryQueue(Options options);

  /// Adds `message`. It can be delivered from `now` + `delay` on.
  void publish(Message message, Time now, Time delay = Time::zero());

  /// Delivers the message that has been ready longest, with a new lease; empty if none is ready.
  std::optional<Delivery> receive(Time now);

  /// Removes a processed message. Returns false, like the calls below, if the lease has ended; then
  /// another consumer may process the message again. A late call still counts until the queue
  /// detects the end of the lease.
  bool acknowledge(Receipt receipt);

  /// Extends a lease to `now` + `lease`. False if it has ended.
  bool extend(Receipt receipt, Time now, Time lease);

  /// Reports a failed attempt. The message is delivered again after its pause, or becomes a dead
  /// letter after the last attempt. False if the lease has ended.
  bool fail(Receipt receipt, Time now);

  /// Rejects a message that can never succeed, for example a malformed one. It immediately becomes
  /// a dead letter.
  bool reject(Receipt receipt);

  /// Processes expired leases. Each counts as a failed attempt, with a retry without a pause.
  /// `receive` calls this function; call it directly only to update the dead letters of a queue
  /// without consumers.
  void expire_leases(Time now);

  /// The next time at which a message becomes ready or a lease ends.
  [[nodiscard]] std::optional<Time> next_event();

  [[nodiscard]] const std::deque<DeadLetter>& dead_letters() const { return dead_letters_; }

  /// Adds all dead letters to the queue again, with the full number of attempts. Returns their
  /// number.
  std::size_t redrive(Time now);

  /// Number of waiting messages, ready or delayed.
  [[nodiscard]] std::size_t waiting_count() const { return waiting_.size() + retries_.size(); }

  [[nodiscard]] std::size_t leased_count() const { return leases_.size(); }

 private:
  struct Waiting {
    Message message;
    std::uint32_t attempts_made;
  };

  struct Lease {
    Message message;
    std::uint32_t attempt;
    DelayQueue<Receipt>::Ticket end;
  };

  [[nodiscard]] std::optional<Lease> take_lease(Receipt receipt);
  [[nodiscard]] Time pause_after(std::uint32_t attempt) const;
  void retry_or_bury(const Lease& lease, Time ready);

  Options options_;
  DelayQueue<Waiting> waiting_;
  DelayQueue<Waiting> retries_;  // with `retries_first`
  DelayQueue<Receipt> lease_ends_;
  std::map<Receipt, Lease> leases_;
  std::deque<DeadLetter> dead_letters_;
  Receipt next_receipt_ = 1;
};

}  // namespace napkin::algorithms
