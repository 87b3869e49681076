// The work of a member while it is the primary: reads and changes.
#include <algorithm>
#include <bit>
#include <utility>

#include "models/algorithms/base/time.h"
#include "models/common/control/replica_wait.h"
#include "models/common/replication/shard_member.h"
#include "models/common/servers/host_keys.h"
#include "sim/component/simulator_limit.h"
#include "sim/net/call.h"
#include "sim/net/model_path.h"
#include "sim/stats/decision_holdups.h"

namespace napkin::components {

using algorithms::NodeId;
using algorithms::ReplicationMode;

namespace {

/// The newest commands that a message repeats, because the previous ones may be lost or late.
constexpr std::uint64_t kRepeatedCommands = 32;

/// A command that has itself held up the heartbeats has run, so its caller must not repeat it.
bool causes_fail_over(const ReplicationKeys& keys, Duration work) {
  return keys.heartbeats_wait && work >= keys.fail_over_after;
}

}  // namespace

/// Continues the log. `members` have a bit for each member that took part in the election. Writes
/// wait for these members, and for another one as soon as it has answered.
void ShardMember::lead(std::uint32_t members) {
  const ReplicationKeys& keys = rules_.replication;
  is_primary_ = true;
  const bool is_promoted = std::exchange(last_primary_, number_) != number_;
  strangers_ = std::exchange(has_restarted_, false) && !is_promoted ? ~0U : 0;
  starts_as_primary_ = false;
  buffers_until_.fill(Time{0});
  if (!is_promoted && crashed_at_ >= Time{0} && log_.durable.records > 0) {
    note_path(host(), "led_after_restart");
  }
  if (std::exchange(lacks_data_, false)) {
    note_path(host(), "led_empty");
    observer_.led_empty(shard(), start_items());
  }
  led_from_ = log_.durable;
  prepare_to_serve(is_promoted, is_promoted);
  joined_ = term_;
  log_.cut(log_.durable);  // it has confirmed no more
  if (data_) {
    data_->cut(log_.end);
  }
  log_.begin_term(term_);
  led_from_ = log_.end;
  connected_ = 0;
  in_sync_until_.fill(Time{0});
  written_at_.clear();
  if (last_led() != term_) {
    awaited_ = 0;
    acknowledged_.emplace_back(term_);
  }
  start_applying();
  note_if_caught_up();  // a copy that was on its way to it is over
  if (!rules_.replication.is_replicated()) {
    return;
  }
  awaited_ |= keys.acknowledge_timeout == kNever ? ~0U : members;
  members &= addresses_.listed;
  awaited_ &= addresses_.listed & ~(1U << number_);
  if (keys.replication != ReplicationMode::kAsynchronous) {
    members = awaited_;  // a restart in the same term changes nothing
  }
  shipping_.emplace(algorithms::LogShippingOptions{
      .mode = *rules_.replication.replication,
      .acknowledgements = static_cast<int>(rules_.replication.acknowledgements)});
  shipping_->on_appended(log_.end);
  for (Member member = 0; (members >> member) != 0; ++member) {
    if (member != number_ && ((members >> member) & 1U) != 0) {
      shipping_->add_replica(NodeId{member}, {});
    }
  }
  supplied_ = 0;
  supply_new_members();
}

Task<Reply> ShardMember::read(const Request& request) {
  const Position position = show_committed();
  observer_.read(request, addresses_.shard, log_, position, host().kernel().now());
  Reply reply =
      data_ ? perform(data_->structure(), command_of(request)) : Reply{.value = position.records};
  report_limit(host(), data_ ? data_->structure().reached_limit() : "");
  if (rules_.statement_timeout) [[unlikely]] {
    return work_in_time(request, work_of(request), std::move(reply));
  }
  return work_then_reply(
      host(), work_of(request), request.trace, std::move(reply), request.priority);
}

/// Returns the last record that readers see. A primary shows a change when its disk and as many
/// replicas as the mode requires have it: a read must not return a write that a crash or a
/// fail-over removes.
ShardMember::Position ShardMember::show_committed() {
  if (is_primary_ && log_.applied >= led_from_) {
    const Position committed = shipping_ ? shipping_->committed(log_.durable) : log_.durable;
    if (!data_) {
      log_.applied = std::max(log_.applied, committed);
    }
    while (log_.applied < committed) {
      apply_next();
    }
  }
  return log_.applied;
}

Task<Reply> ShardMember::write(const Request& request, Packet& packet) {
  const Duration work =
      work_of(request) + work_to_ship(static_cast<std::size_t>(std::popcount(connected_)));
  if (rules_.statement_timeout) [[unlikely]] {
    if (const Reply done = co_await work_in_time(request, work, {}); !done.ok()) {
      co_return done;
    }
  } else if (co_await host().work(work, request.trace, request.priority) !=
             ServiceOutcome::kServed) {
    co_return Reply::failed(Status::kOverloaded);
  }
  if (gate_ != nullptr && !gate_->is_open(request, true)) {  // keys have moved meanwhile
    if (const std::optional<Reply> rejection = co_await gate_->admit(request, true)) {
      co_return *rejection;
    }
  }
  if (!leads() || drains_) {
    host().mark(request.trace, is_primary_ ? reason_not_to_serve() : kBySteppedDown);
    co_return causes_fail_over(rules_.replication, work) ? Reply::failed(Status::kTimeout)
                                                         : redirection();
  }
  if (rules_.replication.in_sync_min > 1 && refuses_writes()) [[unlikely]] {
    host().mark(request.trace, kByFewCopies);
    co_return refusal_as_primary();
  }
  if (is_scattered(request)) {
    co_return refusal_as_primary();
  }
  const std::uint64_t term = term_;
  const std::uint32_t bytes = record_bytes(request);
  const Position position = append(bytes);
  Reply result{.value = position.records};
  if (data_) {
    data_->append(command_of(request), result);
  }
  if (rules_.of(request.operation).number == structures::kSetData) [[unlikely]] {
    observer_.moved(request, addresses_.shard, log_.last_term(), log_.end);
  } else {
    observer_.wrote(request, addresses_.shard, log_.last_term(), log_.end, host().kernel().now());
  }
  if (rules_.flaw == StoreFlaw::kAcknowledgesBeforeFlush) [[unlikely]] {
    packet.reply_early(Reply{.value = position.records});
  }
  if (host().disk() != nullptr) {
    const Time since = host().kernel().now();
    host().mark_disk(request.trace);
    co_await log_.save(host(), bytes);
    host().note(request.trace, kByDisk, since);
    if (term_ != term) {
      co_return give_up(result);
    }
  }
  if (rules_.replication.is_replicated()) {
    if (waits_for_replicas()) {
      const Time since = host().kernel().now();
      note_card_backlog(host(), request.trace);
      co_await replicate(position, bytes);
      host().note(request.trace, kByReplicas, since);
    } else {
      publish(bytes);
    }
    if (term_ != term || !leads() || !commit(position)) {
      co_return give_up(result);
    }
  }
  note_acknowledged(request, position, packet);
  show_committed();
  co_return result;
}

/// The reply to a change that is in doubt.
Reply ShardMember::give_up(const Reply& result) {
  if (data_) {
    data_->give_up(result);
  }
  return Reply::failed(Status::kTimeout);
}

ShardMember::Position ShardMember::append(std::uint32_t bytes) {
  log_.extent.extend(log_.append().records, log_.extent.bytes() + bytes, host().kernel().now());
  if (host().disk() == nullptr) {
    log_.flush(log_.end);
  }
  if (shipping_) {
    shipping_->on_appended(log_.end);
    if (shipping_->replicas_count() > 0) {
      written_at_.push_back(host().kernel().now());
    } else {
      written_at_.clear();
    }
  }
  return log_.end;
}

/// The end of the log. It begins where the slowest replica ended, so that messages may be lost or
/// overtake each other. A replica that misses earlier commands asks for them.
Request ShardMember::last_record(std::uint32_t bytes) const {
  Position from = std::min(shipping_->received_by_all(), log_.durable);
  if (data_) {
    const std::uint64_t end = log_.durable.records;
    from = {
        std::max({from.records, end - std::min(end, kRepeatedCommands), data_->begin().records})};
  }
  return piece_of(from, log_.durable, bytes);
}

/// `bytes` are those that were not sent before.
Request ShardMember::piece_of(Position from, Position to, std::uint64_t bytes) const {
  Request piece = LogPiece{term_, from, to, log_.extent.bytes_at(to.records)}.request(
      replicate_, message_bytes(host(), bytes));
  if (data_ && from < to) {
    piece.content = data_->batch(from, to);
  }
  return piece;
}

void ShardMember::publish(std::uint32_t bytes) {
  const Request record = last_record(bytes);
  for (Member member = 0; member < addresses_.members.size(); ++member) {
    if (is_connected(member)) {
      post(host(), *addresses_.members[member], record);
    }
  }
}

ShardMember::Member ShardMember::number_of(const Endpoint* member) const {
  const auto& members = addresses_.members;
  return static_cast<Member>(std::find(members.begin(), members.end(), member) - members.begin());
}

Duration ShardMember::age_of_last(std::uint64_t count) const {
  count = std::min(count, log_.end.records);
  if (count == 0) {
    return Duration{0};
  }
  return host().kernel().now() - (count <= written_at_.size()
                                      ? written_at_[written_at_.size() - count]
                                      : log_.extent.time_at(log_.end.records - count + 1));
}

}  // namespace napkin::components
