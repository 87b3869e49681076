// The batches of a member of a consumer group.
//
// The member fetches messages in the background. Each poll hands a batch of them to the program,
// which finishes the whole batch before it polls again. Commits and rebalances happen only between
// two batches, as with the consumer of Kafka.
#include <algorithm>

#include "models/components/message_queue/group_member.h"

namespace napkin::components {

Task<void> MessageQueue::Member::poll_for_ever(std::uint64_t round) {
  const Duration commit_every = keys().group->commit_every;
  const auto next_commit = [&] {
    return commit_every == Duration::zero() ? kTimeMax
                                            : add_checked(host().kernel().now(), commit_every);
  };
  Time commit_at = next_commit();
  while (reads(round)) {
    if (host().kernel().now() >= commit_at) {
      commit_at = next_commit();
      ++busy_;
      co_await commit_all();
      --busy_;
      idle_.notify();
    }
    if (const std::int64_t messages = reads(round) ? poll() : 0; messages > 0) {
      ++busy_;
      co_await finish_batch(messages);
      --busy_;
      idle_.notify();
    } else if (reads(round)) {
      co_await batch_changed_.wait(host().tasks(), commit_at);
    }
  }
}

/// The partitions take turns, so that each one gets into a batch.
std::int64_t MessageQueue::Member::poll() {
  auto next = positions_.lower_bound(next_polled_);
  for (std::size_t count = 0; count < positions_.size() && in_batch_ < keys().group->batch_max();
       ++count, ++next) {
    next = next == positions_.end() ? positions_.begin() : next;
    Position& position = next->second;
    position.polled = std::min(position.fetched, keys().group->batch_max() - in_batch_);
    position.fetched -= position.polled;
    in_batch_ += position.polled;
    next_polled_ = next->first + 1;
  }
  if (in_batch_ > 0) {
    batch_changed_.notify();
  }
  return in_batch_;
}

Task<void> MessageQueue::Member::finish_batch(std::int64_t messages) {
  const Kernel& kernel = host().kernel();
  const Time began = kernel.now();
  const std::optional<Duration> limit = keys().group->max_poll_interval;
  const Time due = limit ? add_saturating(began, *limit) : kTimeMax;
  while (in_batch_ > 0 && kernel.now() < due) {
    co_await batch_changed_.wait(host().tasks(), due);
  }
  if (in_batch_ == 0) {
    co_return;
  }
  LateBatches& batches = queue_.late_batches_[consumer_];
  const LateBatches::Late late(batches, kernel, *limit);
  has_left_ = true;
  stops_ = true;
  record_decision(host().region(), DecisionType::kLeftGroup, host(), messages);
  host().tasks().spawn(leave());
  while (in_batch_ > 0) {
    co_await batch_changed_.wait(host().tasks());
  }
  batches.note_time(kernel.now() - began, messages);
}

/// If the message is lost, the group misses the heartbeats of the member.
Task<void> MessageQueue::Member::leave() {
  co_await ask_control(GroupQuestion::Type::kLeave, keys().group->session_timeout / 3);
}

Task<bool> MessageQueue::Member::wait_for_poll(Position& position, std::uint64_t round) {
  // After the next join, `position` no longer exists.
  while (round_ == round && position.polled == 0 && !stops_) {
    co_await batch_changed_.wait(host().tasks());
  }
  co_return round_ == round&& position.polled > 0;
}

}  // namespace napkin::components
