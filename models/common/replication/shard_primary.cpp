// The work of a member while it is the primary: changes, and the replicas that follow its log.
#include <algorithm>
#include <bit>
#include <utility>

#include "models/algorithms/base/time.h"
#include "models/common/replication/shard_member.h"
#include "models/common/servers/host_keys.h"
#include "sim/component/simulator_limit.h"
#include "sim/net/call.h"
#include "sim/net/model_path.h"

namespace napkin::components {

using algorithms::NodeId;
using algorithms::ReplicationMode;

namespace {

/// After this time without an answer, the primary sends a record again.
constexpr Duration kRepeatAfter = 200ms;

/// The newest commands that a message repeats, because the previous ones may be lost or late.
constexpr std::uint64_t kRepeatedCommands = 32;

/// A copy of the data is sent in parts of this size.
constexpr std::uint64_t kPartBytes = 1'000'000;

}  // namespace

/// Continues the log. `members` have a bit for each member that took part in the election. Writes
/// wait for these members, and for another one as soon as it has answered.
void ShardMember::lead(std::uint32_t members) {
  const ReplicationKeys& keys = rules_.replication;
  is_primary_ = true;
  const bool is_promoted = std::exchange(last_primary_, number_) != number_;
  if (!is_promoted && crashed_at_ >= Time{0} && log_.durable.records > 0) {
    note_path(host(), "led_after_restart");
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
  written_at_.clear();
  if (last_led() != term_) {
    awaited_ = 0;
    acknowledged_.emplace_back(term_);
  }
  start_applying();
  if (rules_.replication.replicas == 1) {
    return;
  }
  awaited_ |= keys.acknowledge_timeout == kNever ? ~0U : members;
  awaited_ &= (1U << static_cast<Member>(keys.replicas)) - 1 - (1U << number_);
  if (keys.replication != ReplicationMode::kAsynchronous) {
    members = awaited_;  // a restart in the same term changes nothing
  }
  shipping_.emplace(algorithms::LogShippingOptions{
      .mode = *rules_.replication.replication,
      .acknowledgements = static_cast<int>(rules_.replication.acknowledgements)});
  shipping_->on_appended(log_.end);
  for (Member member = 0; member < static_cast<Member>(rules_.replication.replicas); ++member) {
    if (member != number_) {
      if (((members >> member) & 1U) != 0) {
        shipping_->add_replica(NodeId{member}, {});
      }
      host().tasks().spawn(supply(member));
    }
  }
}

Task<Reply> ShardMember::read(const Request& request) {
  const Position position = show_committed();
  observer_.read(request, addresses_.shard, log_, position, host().kernel().now());
  Reply reply =
      data_ ? perform(data_->structure(), command_of(request)) : Reply{.value = position.records};
  report_limit(host(), data_ ? data_->structure().reached_limit() : "");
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
  const ServiceOutcome outcome = co_await host().work(work, request.trace, request.priority);
  if (outcome != ServiceOutcome::kServed) {
    co_return Reply::failed(Status::kOverloaded);
  }
  if (gate_ != nullptr && !gate_->is_open(request, true)) {  // keys have moved meanwhile
    if (const std::optional<Reply> rejection = co_await gate_->admit(request, true)) {
      co_return *rejection;
    }
  }
  if (!leads()) {
    // A command that has itself held up the heartbeats has run, so its caller must not repeat it.
    const ReplicationKeys& keys = rules_.replication;
    co_return keys.heartbeats_wait&& work >= keys.fail_over_after ? Reply::failed(Status::kTimeout)
                                                                  : redirection();
  }
  if (is_scattered(request)) {
    co_return Reply::failed(Status::kConflict);
  }
  const std::uint64_t term = term_;
  const Position position = append();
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
    co_await log_.save(host(), LogPiece::kRecordBytes);
    host().note(request.trace, TimeCause::kWaiting, since);
    if (term_ != term) {
      co_return give_up(result);
    }
  }
  if (rules_.replication.replicas > 1) {
    if (waits_for_replicas()) {
      const Time since = host().kernel().now();
      co_await replicate(position);
      host().note(request.trace, TimeCause::kWaiting, since);
    } else {
      publish();
    }
    if (term_ != term || !leads() || !commit(position)) {
      co_return give_up(result);
    }
  }
  note_acknowledged(position, packet);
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

ShardMember::Position ShardMember::append() {
  log_.append();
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
Request ShardMember::last_record() const {
  Position from = std::min(shipping_->received_by_all(), log_.durable);
  if (data_) {
    const std::uint64_t end = log_.durable.records;
    from = {
        std::max({from.records, end - std::min(end, kRepeatedCommands), data_->begin().records})};
  }
  return piece_after(from, 1);
}

/// `records` is the number of records that were not sent before.
Request ShardMember::piece_after(Position from, std::uint64_t records) const {
  if (records * LogPiece::kRecordBytes > kMessageBytesMax) {
    report_limit(host(), "a replica gets at most 14M records at once; write a shorter log_length");
  }
  Request piece =
      LogPiece{.term = term_, .from = from, .to = log_.durable}.request(replicate_, records);
  if (data_ && from < log_.durable) {
    piece.content = data_->batch(from, log_.durable);
  }
  return piece;
}

void ShardMember::publish() {
  const Request record = last_record();
  for (Member member = 0; member < addresses_.members.size(); ++member) {
    if (is_connected(member)) {
      post(host(), *addresses_.members[member], record);
    }
  }
}

void ShardMember::disconnect(Member replica) {
  if (is_connected(replica)) {
    connected_ &= ~(1U << replica);
    disconnected_.notify();
  }
}

/// The dump thread of a replica: connects it, and repeats records without an answer.
Task<void> ShardMember::supply(Member replica) {
  const std::uint64_t term = term_;
  while (leads_in(term)) {
    if (is_connected(replica) && shipping_->progress(NodeId{replica}).applied < log_.durable) {
      co_await repeat(replica, 1);
    }
    if (leads_in(term) && !is_connected(replica)) {
      co_await connect(replica);
    }
    if (leads_in(term)) {
      co_await disconnected_.wait(host().tasks(), add_checked(host().kernel().now(), kRepeatAfter));
    }
  }
}

/// Compares the logs, then sends the missing part: the end of the log, or a copy of the data.
Task<void> ShardMember::connect(Member replica) {
  const std::uint64_t term = term_;
  const Request request{
      .operation = join_,
      .bytes = LogPiece::kRecordBytes,

      .content = Content::of(LogHistory{.term = term_, .end = log_.durable, .terms = log_.terms})};
  Reply reply = co_await ask(*addresses_.members[replica], request);
  const bool needs_copy = reply.status == Status::kNotFound ||
                          (reply.ok() && data_ && !data_->has_all_after({reply.value}));
  if (leads_in(term) && needs_copy) {
    reply = co_await copy_data_to(*addresses_.members[replica], log_bytes());
  }
  if (!leads_in(term)) {
    co_return;
  }
  if (!reply.ok()) {
    learn(replica, reply);
    co_return;
  }
  shipping_->remove_replica(NodeId{replica});
  shipping_->add_replica(NodeId{replica}, {reply.version});
  connected_ |= 1U << replica;
  awaited_ |= 1U << replica;
  learn(replica, reply);
  const Position received{reply.value};
  if (received < log_.durable) {
    co_await repeat(replica, log_.durable - received);
  }
}

/// Sends the part of the log that the replica has not confirmed. `records` of them were not sent
/// before. Without an answer, the connection is lost.
Task<void> ShardMember::repeat(Member replica, std::uint64_t records) {
  const std::uint64_t term = term_;
  const Position from = shipping_->progress(NodeId{replica}).received;
  if (data_ && !data_->has_all_after(from)) {
    disconnect(replica);
    co_return;
  }
  const Request request = piece_after(from, records);
  const Reply reply = co_await ask(*addresses_.members[replica], request);
  if (!leads_in(term)) {
    co_return;
  }
  learn(replica, reply);
  if (reply.ok()) {
    shipping_->on_applied(NodeId{replica}, {reply.version});
    while (written_at_.size() > log_.end - shipping_->applied_by_all()) {
      written_at_.pop_front();
    }
  } else if (reply.status == Status::kTimeout &&
             rules_.replication.replication != ReplicationMode::kSynchronous) {
    disconnect(replica);  // a synchronous replica answers when it has applied the records
  }
}

/// Sends a copy of the data in parts. The last one has the state at that time. For a backup, the
/// disk reads all of it.
Task<Reply> ShardMember::copy_data_to(Endpoint& receiver, std::uint64_t bytes) {
  const std::uint64_t term = term_;
  Disk* const disk = &receiver == addresses_.backup ? host().disk() : nullptr;
  Reply reply;
  for (std::uint64_t sent = 0; leads_in(term) && reply.ok() && sent <= bytes; sent += kPartBytes) {
    const std::uint64_t rest = bytes - sent;
    Request part{.operation = copy_,
                 .bytes = static_cast<std::uint32_t>(std::min(rest, kPartBytes)),
                 .key = addresses_.shard};
    if (disk != nullptr) {
      co_await disk->access(part.bytes);
    }

    if (rest < kPartBytes) {
      part.content = Content::of(DataCopy(term_, log_.applied, log_.terms, data_->structure()));
    }
    reply = co_await ask(receiver, part);
  }
  co_return reply;
}

ShardMember::Member ShardMember::number_of(const Endpoint* member) const {
  const auto& members = addresses_.members;
  return static_cast<Member>(std::find(members.begin(), members.end(), member) - members.begin());
}

Duration ShardMember::age_of_last(std::uint64_t count) const {
  const std::size_t known = std::min<std::size_t>(count, written_at_.size());
  return known == 0 ? Duration{0} : host().kernel().now() - written_at_[written_at_.size() - known];
}

}  // namespace napkin::components
