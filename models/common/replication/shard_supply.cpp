// How a primary brings a replica up to date that has been away, has diverged, or has lost its data.
#include <algorithm>
#include <utility>

#include "models/common/replication/shard_member.h"
#include "sim/component/component.h"
#include "sim/net/model_path.h"
#include "sim/net/world.h"

namespace napkin::components {

using algorithms::NodeId;
using algorithms::ReplicationMode;

namespace {

/// After this time without an answer, the primary sends a record again.
constexpr Duration kRepeatAfter = 200ms;

/// A lost message at the end of a long transfer must not waste it.
constexpr int kHandOversMax = 5;

constexpr std::uint64_t kSocketBytes = std::uint64_t{4} << 20U;
constexpr std::uint64_t kLargeBufferBytes = std::uint64_t{256} << 20U;
constexpr std::uint64_t kLongCatchUpBytes = std::uint64_t{1} << 30U;

}  // namespace

void ShardMember::disconnect(Member replica) {
  if (is_connected(replica)) {
    connected_ &= ~(1U << replica);
    disconnected_.notify();
  }
}

void ShardMember::supply_new_members() {
  const std::size_t count = std::max<std::size_t>(addresses_.founders, addresses_.members.size());
  for (; is_primary_ && supplied_ < count; ++supplied_) {
    if (supplied_ != number_) {
      host().tasks().spawn(supply(supplied_));
    }
  }
}

/// The dump thread of a replica: connects it, and repeats records without an answer.
Task<void> ShardMember::supply(Member replica) {
  const std::uint64_t term = term_;
  if (is_planned_term_ && rules_.replication.forces_switch_over) {
    co_await host().sleep(std::max(opens_at_ - host().kernel().now(), Duration{0}));
  }
  if (const Duration every = rules_.replication.reconnect_every;
      every > 0s && ((strangers_ >> replica) & 1U) != 0) {
    const Time now = host().kernel().now();
    const Time open = std::max(now, opens_at_);
    co_await host().sleep(open - now + every - (open - crashed_at_) % every);
  }
  while (leads_in(term) && !addresses_.is_gone(replica)) {
    if (is_connected(replica) && shipping_->progress(NodeId{replica}).applied < log_.durable) {
      co_await repeat(replica, kLeastRecordBytes);
    }
    if (leads_in(term) && !is_connected(replica)) {
      co_await connect(replica);
    }
    if (leads_in(term)) {
      co_await disconnected_.wait(host().tasks(), add_checked(host().kernel().now(), kRepeatAfter));
    }
  }
}

/// Compares the logs, then sends what the replica lacks.
Task<void> ShardMember::connect(Member replica) {
  const std::uint64_t term = term_;
  const Request request{
      .operation = join_,
      .bytes = kLeastRecordBytes,
      .content = Content::of(LogHistory{.term = term_, .end = log_.durable, .terms = log_.terms})};
  Endpoint& peer = *addresses_.members[replica];
  Reply reply = co_await ask(peer, request);
  const bool resumes = can_resume(replica, reply);
  const bool needs_state =
      reply.status == Status::kNotFound || reply.status == Status::kUnavailable ||
      (reply.ok() && ((data_ && !data_->has_all_after({reply.value})) || !resumes));
  if (reply.ok() && resumes && !reaches_back_to({reply.value}) &&
      log_.bytes_between({reply.value}, log_.end) > kLargeBufferBytes) {
    note_path(host(), "large_buffer");
  }
  if (reply.ok() && resumes && log_.bytes_between({reply.value}, log_.end) > kLongCatchUpBytes) {
    note_path(host(), "long_catch_up");
  }
  const std::uint32_t bit = 1U << replica;
  behind_ = leads_in(term) && reply.ok() ? behind_ | bit : behind_ & ~bit;
  if (leads_in(term) && needs_state) {
    in_sync_until_[replica] = resumes && reply.ok() ? in_sync_until_[replica] : Time{0};
    reply = co_await send_state(peer, reply, resumes);
  }
  std::uint64_t sent = 0;
  if (leads_in(term) && reply.ok()) {
    reply = co_await catch_up(peer, reply, sent);
  }
  if (!leads_in(term) || addresses_.is_gone(replica)) {
    co_return;
  }
  if (!reply.ok()) {
    learn(replica, reply);
    co_return;
  }
  // Synchronous writes must not begin to wait for a replica that still applies old records.
  if (rules_.replication.replication == ReplicationMode::kSynchronous &&
      !addresses_.is_listed(replica) && (awaited_ & bit) == 0 && reply.version < reply.value) {
    co_return;
  }
  shipping_->remove_replica(NodeId{replica});
  shipping_->add_replica(NodeId{replica}, {reply.version});
  behind_ &= ~bit;
  strangers_ &= ~bit;
  buffers_until_[replica] = Time{0};
  connected_ |= bit;
  awaited_ |= bit;
  learn(replica, reply);
  const Position received{reply.value};
  if (received < log_.durable) {
    co_await repeat(replica, std::max(log_.extent.bytes_at(log_.durable.records), sent) - sent);
  }
}

BulkStream ShardMember::stream_to(Endpoint& receiver, bool reads_disk) {
  return {host(), receiver, {copy_, reads_disk, [this, term = term_] { return leads_in(term); }}};
}

bool ShardMember::reaches_back_to(Position from) const {
  const std::optional<std::int64_t>& length = rules_.replication.log_length;
  const std::optional<Duration>& time = rules_.replication.log_time;
  const bool is_recent =
      time && host().kernel().now() - log_.extent.time_at(from.records + 1) <= *time;
  return (is_recent || fits_log_size(log_, from)) &&
         (!length ||
          (data_ ? data_->has_all_after(from) : std::cmp_less_equal(log_.end - from, *length)));
}

bool ShardMember::can_resume(Member replica, const Reply& joined) const {
  const bool has_restarted = joined.content.holds<Restarted>();
  if (!rules_.replication.resumes && (has_restarted || ((strangers_ >> replica) & 1U) != 0)) {
    return false;
  }
  // A replica without any record has no place in the log, and waits for a copy of what there is.
  if (has_restarted && joined.value == 0 && log_.end.records > 0 &&
      rules_.replication.copy_after > 0s) {
    return false;
  }
  const Time until = buffers_until_[replica];
  if (has_restarted || until == Time{0} || rules_.replication.disconnect_after == 0s) {
    return reaches_back_to({joined.value});
  }
  // After the end of its connection, it still reads what its socket holds.
  const Position sent{std::max(log_.extent.records_before(until), joined.value)};
  const bool has_sent = log_.bytes_between({joined.value}, sent) <= kSocketBytes;
  return host().kernel().now() < until || reaches_back_to(has_sent ? sent : Position{joined.value});
}

/// A replica gets all data if it has lost its own, lacks more than the log keeps, or has diverged
/// and cannot rewind. Then, or after a rewind, it gets the log from there on. The run does not keep
/// the content of so many records: their bytes travel, and the state follows in their place.
Task<Reply> ShardMember::send_state(Endpoint& replica, Reply joined, bool resumes) {
  const ReplicationKeys& keys = rules_.replication;
  const std::uint64_t term = term_;
  Position from{joined.value};
  const bool is_empty = joined.status == Status::kUnavailable;
  const bool has_diverged = joined.status == Status::kNotFound && !keys.rewinds;
  if (!is_empty && !keys.resyncs && !reaches_back_to(from) && !resumes) {
    note_path(host(), "stayed_behind");
    co_return Reply::failed(Status::kTimeout);
  }
  if (is_empty || has_diverged || !resumes) {
    note_path(host(), "copied_all");
    if (!is_empty) {
      record_decision(
          host().region(), DecisionType::kBeganFullCopy, replica.host(), has_diverged ? 1 : 0);
    }
    if (keys.copy_after > 0s && !host().region().world().skips_copies(host().kernel().now())) {
      co_await host().sleep(keys.copy_after);
    }
    if (!leads_in(term)) {
      co_return Reply::failed(Status::kTimeout);
    }
    from = log_.applied;
    BulkStream data = stream_to(replica, storage() != nullptr);
    const std::function<double()> rate = [this] { return rules_.copy_rate(); };
    if (!co_await data.copy(start_bytes() + added_bytes(content(), log_), rate)) {
      co_return Reply::failed(Status::kTimeout);
    }
    from = host().region().world().skips_copies(host().kernel().now()) ? log_.applied : from;
  } else if (!joined.ok()) {
    note_path(host(), "rewound");
  }
  BulkStream log = stream_to(replica, false);
  Position sent = from;
  do {
    const std::uint64_t bytes = log_.bytes_between(std::exchange(sent, log_.applied), log_.applied);
    if (!co_await log.send(bytes)) {
      co_return Reply::failed(Status::kTimeout);
    }
  } while (log_.bytes_between(sent, log_.applied) > log.part_bytes());
  co_return co_await hand_over_state(replica, log_.applied - from);
}

Task<Reply> ShardMember::hand_over_state(Endpoint& receiver, std::uint64_t replays) {
  const std::uint64_t term = term_;
  const Request state{
      .operation = copy_,
      .bytes = kLeastRecordBytes,
      .key = addresses_.shard,
      .content = Content::of(DataCopy(term, log_, replays, content(), placement()))};
  Reply reply = Reply::failed(Status::kTimeout);
  for (int tries = 0; tries < kHandOversMax && leads_in(term) && reply.status == Status::kTimeout;
       ++tries) {
    reply = co_await ask(receiver, state);
  }
  co_return reply;
}

/// Streams the log until the rest fits into one message. `sent` gets the bytes of the log up to
/// there. Returns the last progress of the replica.
Task<Reply> ShardMember::catch_up(Endpoint& replica, Reply progress, std::uint64_t& sent) {
  BulkStream stream = stream_to(replica, false);
  sent = log_.extent.bytes_at(progress.value);
  while (progress.ok() && log_.extent.bytes_at(log_.durable.records) > sent + stream.part_bytes()) {
    const bool has_sent = co_await stream.send(stream.part_bytes());
    const Position from{progress.value};
    if (!has_sent || (data_ && !data_->has_all_after(from))) {
      co_return Reply::failed(Status::kTimeout);
    }
    sent += stream.part_bytes();
    if (stream.is_confirmed()) {
      const Position to{std::max(log_.extent.records_in(sent), from.records)};
      progress =
          co_await ask(replica, piece_of(from, std::min(to, log_.durable), kLeastRecordBytes));
    }
  }
  co_return progress;
}

/// Sends the part of the log that the replica has not confirmed. `bytes` of it were not sent
/// before. Without an answer, the connection is lost.
Task<void> ShardMember::repeat(Member replica, std::uint64_t bytes) {
  const std::uint64_t term = term_;
  const Position from = shipping_->progress(NodeId{replica}).received;
  if (data_ && !data_->has_all_after(from)) {
    disconnect(replica);
    co_return;
  }
  const Request request = piece_of(from, log_.durable, bytes);
  const Time sent = host().kernel().now();
  in_sync_until_[replica] = std::min(
      in_sync_until_[replica], add_saturating(host().kernel().now(), rules_.replication.lag_max));
  const Reply reply = co_await ask(*addresses_.members[replica], request);
  if (!leads_in(term) || addresses_.is_gone(replica)) {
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
    buffers_until_[replica] = add_saturating(sent, rules_.replication.disconnect_after);
    if (rules_.replication.disconnect_after > 0s) {
      in_sync_until_[replica] = std::min(in_sync_until_[replica], buffers_until_[replica]);
    }
  }
}

}  // namespace napkin::components
