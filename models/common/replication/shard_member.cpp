// A member of a shard: the calls that it accepts, and its work as a replica. See shard_role.cpp for
// its role, and shard_primary.cpp for its work as the primary.
#include "models/common/replication/shard_member.h"

#include <algorithm>

#include "models/common/replication/caller_view.h"
#include "sim/component/simulator_limit.h"
#include "sim/net/model_path.h"
#include "sim/net/world.h"
#include "sim/stats/decision_holdups.h"

namespace napkin::components {

namespace {

/// How long the apply thread of a replica waits after its queue was full.
constexpr Duration kApplyRetry = 100us;

}  // namespace

ShardMember::ShardMember(Host& host,
                         const MemberRules& rules,
                         const ShardAddresses& addresses,
                         std::uint32_t number,
                         StoreObserver& observer)
    : StoreMember(host, rules, addresses, number, observer),
      times_(rules.replication.heartbeat_times()),
      delays_(host.region().seed(), address(), "delays") {
  OperationTable& operations = host.region().world().operations();
  replicate_ = operations.id("replicate");
  join_ = operations.id("join");
  copy_ = operations.id("copy");
  lead_ = operations.id("lead");
  report_ = operations.id("report");
  send_backup_ = operations.id("send_backup");
  load_backup_ = operations.id("load_backup");
  log_.begin_term(term_);
  host.add_listener(*this);
  if (rules.replication.heartbeat_every) {
    phase_ = Duration{delays_.below(static_cast<std::uint64_t>(times_.period.count()))};
  }
  if (rules.replication.needs_control()) {
    // The first lease outlasts the first election of the control group.
    confirmed_until_ = std::max(times_.lease(), std::min<Duration>(times_.detection(), 1s));
    host.run_in_background([this] { return send_heartbeats(); });
    if (addresses.voters != nullptr && rules.replication.fails_over()) {
      votes_.emplace(host, *addresses.voters, times_);
    }
  }
  if (number_ == 0) {  // the first primary; its replicas have the same log, an empty one
    lead(~0U);
    connected_ = addresses.listed & ~1U;
    std::fill_n(in_sync_until_.begin() + 1, addresses.founders - 1, kTimeMax);
  } else if (number_ >= addresses.founders) {
    forget_log();
    begin_restart();
  }
}

void ShardMember::hold(MemberData::Factory make) {
  const ReplicationKeys& keys = rules_.replication;
  data_.emplace(std::move(make), keys.is_replicated() ? keys.kept_records() : 0);
}

std::optional<Reply> ShardMember::handle_at_once(const Request& request, const Packet&) {
  if (host().kernel().now() < started_at_ && request.operation != lead_) [[unlikely]] {
    host().mark(request.trace, kByStartUp);
    return Reply::failed(Status::kRefused);
  }
  if (request.operation == replicate_) {
    const bool waits =
        rules_.replication.replication == algorithms::ReplicationMode::kSynchronous ||
        host().disk() != nullptr;
    return waits ? std::nullopt : std::optional(receive(request));
  }
  if (request.operation == join_ && request.content.empty()) {
    disconnect(static_cast<Member>(request.value));
    supply_new_members();
    return Reply{};
  }
  if (request.operation == join_) {
    Reply reply = join(request.content.as<LogHistory>());
    reply.content = has_restarted_ ? Content::of(Restarted{}) : Content();
    has_restarted_ &= !(reply.ok() && rules_.replication.resumes);
    return reply;
  }
  if (request.operation == lead_) {
    return is_blocked() ? std::nullopt : std::optional(obey(request));
  }
  const bool is_accepted = request.operation == copy_ || request.operation == send_backup_ ||
                           request.operation == load_backup_ || may_serve(request.operation);
  if (!is_accepted && lacks_data_ && rules_.replicas_answer) [[unlikely]] {
    host().mark(request.trace, kByCatchUp);
    return Reply::failed(Status::kRefused);  // so that readers avoid it
  }
  if (!is_accepted && is_primary_) [[unlikely]] {
    host().mark(request.trace, reason_not_to_serve());
  } else if (!is_accepted && lacks_control()) [[unlikely]] {
    host().mark(request.trace, kByMajority);
  }
  return is_accepted ? std::nullopt : std::optional(redirection());
}

/// True if the control group has answered no heartbeat for so long that it cannot have a leader
/// within reach. Then nobody promotes this replica.
bool ShardMember::lacks_control() const {
  return answered_ > std::max(crashed_at_, Time{0}) &&
         host().kernel().now() - answered_ > add_saturating(times_.lease(), times_.period);
}

/// Requires: it is the primary.
const Holdup& ShardMember::reason_not_to_serve() const {
  static constexpr Holdup kByLog{Holdup::Kind::kResource, "log"};
  if (!is_up_to_date()) {
    return kByLog;
  }
  return has_yielded() || drains_ || is_planned_term_ ? kByHandOver
         : is_demoted_                                ? kBySteppedDown
                                                      : kByNoPrimary;
}

Task<Reply> ShardMember::handle(const Request& request, Packet& packet) {
  if (request.operation == replicate_) {
    return store(request);
  }
  if (request.operation == copy_) {
    return receive_data(request);
  }
  if (request.operation == lead_) [[unlikely]] {
    return obey_later(request);
  }
  if (request.operation == send_backup_) [[unlikely]] {
    return send_backup();
  }
  if (request.operation == load_backup_) [[unlikely]] {
    return load_backup(request);
  }
  return serve(request, packet);
}

void ShardMember::use_gate(KeyGate& gate) {
  StoreMember::use_gate(gate);
  data_->report_to(gate);
}

const structures::Movable& ShardMember::movable() {
  show_committed();
  return dynamic_cast<const structures::Movable&>(data_->structure());
}

bool ShardMember::leads() const {
  const Time now = host().kernel().now();
  return is_primary_ && !has_yielded() && is_up_to_date() && now >= opens_at_ &&
         (now <= confirmed_until_ || !rules_.replication.has_lease());
}

bool ShardMember::may_serve(OperationId operation) const {
  return !lacks_shard_ && ((rules_.replicas_answer && !rules_.of(operation).changes &&
                            takes_part() && !lacks_data_) ||
                           (leads() && !drains_ && host().kernel().now() >= reachable_at_));
}

Reply ShardMember::redirection() const {
  return {.status = Status::kUnavailable,
          .is_redirect = true,
          .value = CallerView::name_of(known_primary_)};
}

/// Rejects a piece of an old primary, and one that would leave a gap.
Reply ShardMember::receive(const Request& request) {
  const LogPiece piece = LogPiece::of(request);
  if (piece.term > term_) {
    follow({.term = piece.term});
  }
  if (piece.term < term_ || piece.term != joined_ || piece.from > log_.end) {
    return refusal();
  }
  if (data_ && piece.to > log_.end) {
    data_->receive(request.content.as<CommandBatch>());
  }
  relayed_ += static_cast<std::int64_t>(piece.to - log_.end);
  if (piece.to > log_.end) {
    log_.end = piece.to;
    log_.extent.extend(
        piece.to.records, std::max(piece.log_bytes, log_.extent.bytes()), host().kernel().now());
  }
  if (host().disk() == nullptr) {
    log_.flush(log_.end);
    start_applying();
  }
  return progress();
}

/// Waits for the disk and, if the primary is synchronous, for the apply thread.
Task<Reply> ShardMember::store(const Request& request) {
  const LogPiece piece = LogPiece::of(request);
  const Reply reply = receive(request);
  if (!reply.ok()) {
    co_return reply;
  }
  if (host().disk() != nullptr) {
    co_await log_.save(host(), request.bytes);
    if (term_ == piece.term) {
      start_applying();
    }
  }
  while (rules_.replication.replication == algorithms::ReplicationMode::kSynchronous &&
         log_.applied < piece.to && term_ == piece.term &&
         host().kernel().now() < request.deadline) {
    co_await applied_.wait(host().tasks(), request.deadline);
  }
  co_return term_ == piece.term ? progress() : refusal();
}

/// Removes the records that the new primary does not have. Within one term, the log only grows. If
/// the data already contains some of them, or the store does not rewind, the reply is "not found",
/// with the last common record. Without its data, the reply is "unavailable".
Reply ShardMember::join(const LogHistory& history) {
  follow({.term = history.term});
  starts_as_primary_ &= !rules_.replication.fencing &&
                        host().kernel().now() - started_at_ < rules_.replication.step_down_after;
  if (history.term != term_ || !takes_part() || starts_as_primary_) {
    return refusal();
  }
  if (lacks_data_) {
    return {.status = Status::kUnavailable};
  }
  if (joined_ != history.term) {
    if (const Position common = log_.common_end(history.terms, history.end);
        (data_ && common < log_.applied) || (!rules_.replication.rewinds && common < log_.end)) {
      return {.status = Status::kNotFound, .value = common.records};
    }
    if (rules_.flaw != StoreFlaw::kKeepsOldTail) {
      log_.follow(history.terms, history.end);
    }
    if (data_) {
      data_->cut(log_.end);
    }
    joined_ = history.term;
  }
  return progress();
}

/// Writes a part of a stream to the disk, or continues with the state of the primary.
Task<Reply> ShardMember::receive_data(const Request& request) {
  if (host().disk() != nullptr) {
    co_await host().write_durably(request.bytes);
  }
  if (request.content.empty()) {
    caught_up_at_ = request.key > 0 && request.value < request.key ? std::nullopt : caught_up_at_;
    co_return receipt_.take(request, host().kernel().now());
  }
  const auto& copy = request.content.as<DataCopy>();
  follow({.term = copy.term});
  if (copy.term != term_ || !takes_part()) {
    co_return refusal();
  }
  has_restarted_ = false;
  if (joined_ != copy.term || log_.end < copy.log.applied) {  // else it is a repetition
    const std::int64_t before = backlog();
    replays_ = joined_ == copy.term ? static_cast<std::uint64_t>(before) : 0;
    replays_ = std::min(replays_ + copy.replays, copy.log.applied.records);
    log_.restart(copy.log);
    if (data_) {
      data_->replace(copy.structure->copy(), log_.end);
    }
    relayed_ += backlog() - before;
    joined_ = copy.term;
    lacks_data_ = false;
    applied_.notify();
    start_applying();
    note_if_caught_up();
  }
  co_return progress();
}

/// The progress of this member: `value` is on disk, `version` is applied.
Reply ShardMember::progress() const {
  return {.value = log_.durable.records, .version = log_.applied.records - replays_};
}

/// `version` is its term. A primary with an older one has been replaced.
Reply ShardMember::refusal() const {
  return {.status = Status::kConflict, .version = term_};
}

void ShardMember::start_applying() {
  if (!applying_ && (log_.applied < log_.durable || replays_ > 0)) {
    applying_ = true;
    applying_time_.set(host().kernel().now(), 1);
    host().tasks().start(apply_log());
  }
}

/// The apply thread: applies one record after another until it has caught up. A new primary applies
/// the records of the previous ones.
Task<void> ShardMember::apply_log() {
  const auto has_more = [this] { return log_.applied < (is_primary_ ? led_from_ : log_.durable); };
  while (has_more() || replays_ > 0) {
    if (storage() != nullptr && replays_ == 0) {
      co_await storage()->change(data_->command(log_.applied + 1));
    }
    const ServiceOutcome outcome = co_await host().work(rules_.apply.sample_duration(costs_));
    if (outcome != ServiceOutcome::kServed) {
      co_await host().sleep(kApplyRetry);
    } else if (replays_ > 0) {
      --replays_;
    } else if (has_more()) {  // else a new primary has removed the record
      apply_next();
      applied_.notify();
    }
  }
  report_if_serving();
  note_if_caught_up();
  applying_ = false;
  applying_time_.set(host().kernel().now(), 0);
}

void ShardMember::note_if_caught_up() {
  if (!caught_up_at_ && !lacks_data_ && backlog() == 0) [[unlikely]] {
    caught_up_at_ = host().kernel().now();
  }
}

void ShardMember::apply_next() {
  const Position next = log_.applied + 1;
  if (data_) {
    data_->apply(next);
    report_limit(host(), data_->structure().reached_limit());
  }
  log_.applied = next;
}

void ShardMember::forget_log() {
  log_ = {};
  term_ = 0;
  joined_ = 0;
  needs_term_ = false;
  successor_ = Leadership::kNone;
  lacks_data_ = needs_copy();
  caught_up_at_.reset();
  replays_ = 0;
}

void ShardMember::host_crashed(DiskFate disk) {
  if (is_primary_ && rules_.replication.is_replicated()) {
    host().close_for(kByNoPrimary);
  }
  const bool is_lost = disk == DiskFate::kLost || !rules_.persists;
  if (is_primary_ && rules_.replication.is_replicated() && !acknowledged().empty() &&
      (rules_.replication.replication == algorithms::ReplicationMode::kAsynchronous ||
       alone_.since)) {
    observer_.lost_lone_primary(shard(), number(), !is_lost, host().kernel().now());
  }
  log_.cut(log_.durable);
  if (is_primary_) {
    observer_.cut(addresses_.shard, term_, log_.end);
    observer_.lost_primary(shard(), host().kernel().now());
  }
  starts_as_primary_ |= is_primary_;
  resign();
  crashed_at_ = host().kernel().now();
  has_restarted_ = true;
  lacks_shard_ = false;
  if (is_lost) {
    forget_log();
    note_path(host(), "lost_disk");
  }
  receipt_.on_crash();
  if (data_) {
    is_lost ? data_->clear() : data_->cut(log_.end);
  }
  known_primary_ = Leadership::kNone;
  leader_ = nullptr;
  confirmed_until_ = Time{-1};
  applying_ = false;
  applying_time_.set(host().kernel().now(), 0);
  restores_ = false;
}

/// A member with replicas learns its role from the answer to its first heartbeat.
void ShardMember::host_restarted() {
  begin_restart();
  start_applying();
  if (!rules_.replication.is_replicated()) {
    follow({.term = acknowledged_.back().term() + 1, .primary = number_});
  }
}

}  // namespace napkin::components
