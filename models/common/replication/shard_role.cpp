// The role of a member: its heartbeats, and the steps from replica to primary and back.
#include <algorithm>
#include <utility>

#include "models/common/client/probe.h"
#include "models/common/replication/shard_member.h"
#include "sim/component/component.h"
#include "sim/net/call.h"

namespace napkin::components {

namespace {

constexpr std::uint32_t kHeartbeatBytes = 100;

/// After this many heartbeats without an answer, a member looks for another leader of the control
/// group.
constexpr int kPatience = 3;

/// With the key heartbeat_every, a heartbeat without an answer is repeated this often in a period.
constexpr int kAttemptsInPeriod = 10;

}  // namespace

/// Sends them to the leader of the control group, or to all its hosts if it knows none. They do not
/// wait for the answer to the previous one, which may take longer than a period.
Task<void> ShardMember::send_heartbeats() {
  while (true) {
    const Time sent = host().kernel().now();
    note_end_of_lease();
    if (sent - answered_ > kPatience * times_.period) {
      leader_ = nullptr;
    }
    for (Endpoint* const control : *addresses_.control) {
      if (leader_ == nullptr || leader_ == control) {
        host().tasks().spawn(send_heartbeat(*control));
      }
    }
    if (!rules_.replication.heartbeat_every) {
      co_await host().sleep(times_.period);
      continue;
    }
    const Time next = next_heartbeat();
    co_await host().sleep(std::min(times_.period / kAttemptsInPeriod, next - sent));
    if (answered_ > sent) {
      co_await host().sleep(std::max(next - host().kernel().now(), Duration{0}));
    } else {
      leader_ = nullptr;
    }
  }
}

/// Requires: the key heartbeat_every.
Time ShardMember::next_heartbeat() const {
  const Time now = host().kernel().now();
  return now + times_.period - (now + phase_) % times_.period;
}

bool ShardMember::is_blocked() const {
  return rules_.replication.heartbeats_wait && has_no_free_core(host());
}

Reply ShardMember::obey(const Request& decision) {
  follow(decision.content.as<Leadership>());
  return Reply{.content = Content::of(report())};
}

Task<Reply> ShardMember::obey_later(const Request& decision) {
  co_await host().work(Duration::zero());
  co_return obey(decision);
}

Task<void> ShardMember::send_heartbeat(Endpoint& control) {
  if (is_blocked()) {
    co_await host().work(Duration::zero());
  }
  const Time end_of_lease = add_checked(host().kernel().now(), times_.lease());
  const Request heartbeat{.operation = report_,
                          .bytes = kHeartbeatBytes,
                          .deadline = end_of_lease,
                          .content = Content::of(report())};
  const Reply reply = co_await Call(host(), control, heartbeat);
  if (votes_ && !reply.content.empty()) {
    votes_->learn(reply.content.as<Leadership>().voters);
  }
  if (reply.ok()) {
    const auto& decision = reply.content.as<Leadership>();
    leader_ = &control;
    answered_ = host().kernel().now();
    follow(decision);
    lacks_shard_ = decision.lacks_shard;
    confirmed_until_ = std::max(confirmed_until_, end_of_lease);
    if (std::exchange(is_demoted_, false) && rules_.replication.promotion_takes.mean() > 0) {
      prepare_to_serve(true, false);
    }
  } else if (leader_ == &control && reply.status != Status::kTimeout) {
    leader_ = nullptr;
  }
}

/// A member that has had no answer since its start has no lease to lose.
void ShardMember::note_end_of_lease() {
  const bool had_lease = answered_ > std::max(crashed_at_, Time{0});
  if (is_primary_ && !is_demoted_ && had_lease && rules_.replication.has_lease() &&
      host().kernel().now() >= confirmed_until_) {
    is_demoted_ = true;
    record(DecisionType::kSteppedDown);
  }
}

MemberReport ShardMember::report() const {
  return {.shard = addresses_.shard,
          .member = number_,
          .term = needs_term_ && !restores_ ? 0 : term_,
          .last_term = log_.last_term(),
          .received = log_.durable,
          .applied = log_.applied,
          .leads = is_primary_,
          .is_ready = is_primary_ && host().kernel().now() >= opens_at_,
          .has_votes = !votes_ || votes_->has_majority(),
          .has_data = !lacks_data_,
          .successor = successor_};
}

void ShardMember::follow(const Leadership& decision) {
  if (decision.term < term_ || ignores(decision)) {
    return;
  }
  const bool has_other_primary =
      decision.primary != number_ && decision.primary != Leadership::kNone;
  needs_term_ &= restores_ || (decision.term == term_ && !has_other_primary);
  if (decision.term > term_) {
    step_down();
    term_ = decision.term;
    successor_ = Leadership::kNone;
  }
  known_primary_ = decision.primary;
  if (has_other_primary) {
    last_primary_ = decision.primary;
    if (joined_ == 0) {  // it has lost its log, which a primary without writes would not notice
      post(host(),
           *addresses_.members[last_primary_],
           {.operation = join_, .bytes = kHeartbeatBytes, .value = number_});
    }
  } else if (decision.primary == number_ && !is_primary_ && takes_part()) {
    is_planned_term_ = decision.is_planned;
    lead(decision.members);
  }
}

/// True while a replaced primary goes on, see the key step_down_after. In a forced switchover, its
/// replicas follow it until the new primary connects to them.
bool ShardMember::ignores(const Leadership& decision) {
  if (!is_primary_ && decision.is_planned && rules_.replication.forces_switch_over) {
    return decision.primary != number_ && joined_ == term_ && decision.term == term_ + 1;
  }
  if (!is_primary_ || has_yielded() || decision.term == term_ || decision.primary == number_) {
    return false;
  }
  const Time now = host().kernel().now();
  replaced_at_ = replaced_at_.value_or(now);
  return now - *replaced_at_ < rules_.replication.step_down_after;
}

/// Sets the times from which this primary works, and from which callers reach it.
void ShardMember::prepare_to_serve(bool is_promoted, bool is_new_to_callers) {
  const ReplicationKeys& keys = rules_.replication;
  const Time now = host().kernel().now();
  opens_at_ = std::max(now, started_at_);
  if (is_promoted) {
    opens_at_ = add_saturating(opens_at_, keys.promotion_takes.sample_duration(delays_));
  }
  if (is_new_to_callers) {
    reachable_at_ = add_saturating(opens_at_, keys.discovery_takes.sample_duration(delays_));
    addresses_.name.point_to(number_, reachable_at_, is_planned_term_);
  }
  if (opens_at_ == now) {
    open(is_promoted);
  } else {
    host().tasks().spawn(open_later(is_promoted));
  }
}

Task<void> ShardMember::open_later(bool is_promoted) {
  const std::uint64_t term = term_;
  const Time opens_at = opens_at_;
  co_await host().sleep(std::max(opens_at - host().kernel().now(), Duration{0}));
  if (leads_in(term) && opens_at_ == opens_at) {
    open(is_promoted);
  }
}

void ShardMember::open(bool is_promoted) {
  report_if_serving();
  if (!std::exchange(is_planned_term_, false) && is_promoted) {
    record(DecisionType::kPromoted);
  }
}

/// A failover ends when the new primary is open, and has applied the records of its predecessor.
void ShardMember::report_if_serving() {
  const Time now = host().kernel().now();
  if (is_primary_ && is_up_to_date() && now >= opens_at_) {
    observer_.found_primary(shard(), number(), now);
  }
}

/// Writes that wait for replicas are in doubt from now on, and fail.
void ShardMember::step_down() {
  if (is_primary_ && !is_demoted_ && !has_yielded() && rules_.replication.is_replicated()) {
    record(DecisionType::kSteppedDown);
  }
  for (const WaitingCommit& commit : commits_) {
    commit.released->notify();
  }
  resign();
  disconnected_.notify();
  applied_.notify();
}

/// It has to apply the rest of its log as a replica.
void ShardMember::resign() {
  relayed_ += is_primary_ ? static_cast<std::int64_t>(log_.end - log_.applied) : 0;
  is_primary_ = false;
  drains_ = false;
  is_demoted_ = false;
  replaced_at_.reset();
  commits_.clear();
  alone_.set(false, host().kernel().now());
  connected_ = 0;
  behind_ = 0;
}

/// After a crash in place, the agent that sends the heartbeats notices the crash at its next one.
void ShardMember::begin_restart() {
  const ReplicationKeys& keys = rules_.replication;
  const Time now = host().kernel().now();
  const bool is_in_place = crashed_at_ == now;
  started_at_ = add_saturating(is_in_place && keys.heartbeat_every ? next_heartbeat() : now,
                               keys.restart_takes.sample_duration(delays_));
  if (started_at_ > now) {
    host().tasks().spawn(end_restart());
  } else if (is_in_place) {
    record(DecisionType::kRestarted);
  }
}

Task<void> ShardMember::end_restart() {
  co_await host().sleep(std::max(started_at_ - host().kernel().now(), Duration{0}));
  record(DecisionType::kRestarted);
}

void ShardMember::record(DecisionType type) {
  record_decision(host().region(), type, host(), static_cast<std::int64_t>(term_));
}

}  // namespace napkin::components
