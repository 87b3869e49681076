// The wait of a write for the replicas of its primary.
//
// Invariant: only a timeout or an election lowers the number of acknowledgements that a write
// needs. A dead replica and a silent one delay a write alike, unless `silent_timeout` says
// otherwise.
#include <algorithm>
#include <bit>
#include <memory>
#include <utility>

#include "models/common/replication/shard_member.h"
#include "sim/component/component.h"

namespace napkin::components {

using algorithms::NodeId;
using algorithms::ReplicationMode;

namespace {

/// After this time, a write stops to wait for the answers to its own record only. The record may be
/// lost, and then the answer to a repeated record commits the write.
constexpr Duration kOwnAnswersFor = 1s;

/// The longest time in which the answer to one record is expected.
constexpr Duration kLateAnswersFor = 100s;

}  // namespace

/// An asynchronous primary does not wait, nor does a semi-synchronous one that continues alone.
bool ShardMember::waits_for_replicas() const {
  return rules_.replication.replication != ReplicationMode::kAsynchronous &&
         !shipping_->is_degraded() && awaited_ != 0;
}

bool ShardMember::refuses_writes() {
  const Time now = host().kernel().now();
  const std::int64_t copies =
      1 + std::ranges::count_if(in_sync_until_, [now](Time until) { return now < until; });
  const bool refuses = copies < rules_.replication.in_sync_min;
  if (!std::exchange(has_refused_, refuses) && refuses) {
    record_decision(host().region(), DecisionType::kRefusedWrites, host(), copies);
  }
  return refuses;
}

/// Sends the last record, and waits for as many replicas as the mode requires, or until the
/// timeout. The timeout of an earlier write ends the wait too, if the primary then continues alone.
Task<void> ShardMember::replicate(Position position, std::uint32_t bytes) {
  const ReplicationKeys& keys = rules_.replication;
  const std::uint64_t term = term_;
  const Time now = host().kernel().now();
  const Time deadline =
      keys.acknowledge_timeout == kNever ? kTimeMax : add_checked(now, keys.acknowledge_timeout);
  Signal released;
  commits_.push_back({.position = position, .deadline = deadline, .released = &released});
  auto copies = std::make_unique<Gather>(host(), addresses_.members.size());
  Request record = last_record(bytes);
  record.deadline = std::min(deadline, now + kLateAnswersFor);
  for (Member member = 0; member < addresses_.members.size(); ++member) {
    if (is_connected(member)) {
      copies->send(*addresses_.members[member], record);
    }
  }
  const std::size_t needed =
      keys.replication == ReplicationMode::kSynchronous
          ? copies->size()
          : std::min(copies->size(), static_cast<std::size_t>(keys.acknowledgements));
  co_await copies->until(needed, std::clamp(commits_.front().deadline, now, now + kOwnAnswersFor));
  learn(*copies, term);
  const auto waits = [&] {
    return leads_in(term) && shipping_->committed(log_.durable) < position &&
           host().kernel().now() < end_of_wait(now);
  };
  if (waits() && copies->successes() < needed && copies->under_way() > 0) {
    host().tasks().start(await_late_answers(std::move(copies), needed, record.deadline));
  }
  while (waits()) {
    co_await released.wait(host().tasks(),
                           host().kernel().now() < deadline ? deadline : end_of_wait(now));
  }
  const auto own = std::ranges::find(commits_, &released, &WaitingCommit::released);
  if (own != commits_.end()) {
    commits_.erase(own);
  }
}

Time ShardMember::end_of_wait(Time since) const {
  const ReplicationKeys& keys = rules_.replication;
  const Duration most = (refusing_ & awaited_) != 0
                            ? keys.acknowledge_timeout
                            : std::max(keys.acknowledge_timeout, keys.silent_timeout);
  return most == kNever ? kTimeMax : add_checked(since, most);
}

Task<void> ShardMember::await_late_answers(std::unique_ptr<Gather> copies,
                                           std::size_t needed,
                                           Time deadline) {
  const std::uint64_t term = term_;
  co_await copies->until(std::min(needed, copies->successes() + copies->under_way()), deadline);
  learn(*copies, term);
}

/// Ends the wait for replicas: a semi-synchronous primary continues without them. A synchronous
/// write that some replica has not applied is in doubt.
bool ShardMember::commit(Position position) {
  if (shipping_->committed(log_.durable) >= position) {
    return true;
  }
  const bool was_alone = shipping_->is_degraded();
  shipping_->on_wait_timed_out();
  if (!was_alone && shipping_->is_degraded()) {
    record_decision(
        host().region(), DecisionType::kContinuedAlone, host(), std::popcount(awaited_));
    release_commits();
  }
  alone_.set(shipping_->is_degraded(), host().kernel().now());
  return shipping_->committed(log_.durable) >= position;
}

/// Handles the answers to a record that was sent in `term`.
void ShardMember::learn(const Gather& copies, std::uint64_t term) {
  for (std::size_t index = 0; index < copies.size() && term_ == term; ++index) {
    if (copies.ended(index)) {
      learn(number_of(copies.server(index)), copies.reply(index));
    }
  }
}

/// Handles the answer to a part of the log. A replica that gives no answer may only be slow.
void ShardMember::learn(Member replica, const Reply& reply) {
  const bool is_synchronous = rules_.replication.replication == ReplicationMode::kSynchronous;
  const bool is_down = reply.status == Status::kRefused || reply.status == Status::kReset;
  if (addresses_.is_gone(replica)) [[unlikely]] {
    return;
  }
  refusing_ = is_down      ? refusing_ | 1U << replica
              : reply.ok() ? refusing_ & ~(1U << replica)
                           : refusing_;
  if (is_down || reply.status == Status::kConflict) {
    in_sync_until_[replica] = Time{0};
  }
  if (reply.ok()) {
    in_sync_until_[replica] = is_connected(replica) ? kTimeMax : in_sync_until_[replica];
    shipping_->on_received(NodeId{replica}, {reply.value});
    if (is_synchronous) {
      shipping_->on_applied(NodeId{replica}, {reply.version});
    }
    alone_.set(shipping_->is_degraded(), host().kernel().now());
    release_commits();
  } else if (reply.status == Status::kConflict && reply.version > term_) {
    follow({.term = reply.version});  // it has another primary
  } else if (is_down || reply.status == Status::kConflict) {
    if (is_down && !is_synchronous) {  // semi_sync still needs the same number of replicas
      shipping_->remove_replica(NodeId{replica});
    }
    disconnect(replica);
  }
}

/// Wakes the writes that are committed.
void ShardMember::release_commits() {
  if (commits_.empty()) {
    return;
  }
  const Position committed = shipping_->committed(log_.durable);
  while (!commits_.empty() && commits_.front().position <= committed) {
    commits_.front().released->notify();
    commits_.pop_front();
  }
}

}  // namespace napkin::components
