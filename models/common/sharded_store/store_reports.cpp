// The reports of a store about its members. This code reads all of them, but decides nothing.
#include <algorithm>
#include <bit>
#include <map>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "models/common/control/control_group.h"
#include "models/common/replication/raft_member.h"
#include "models/common/replication/store_member.h"
#include "models/common/replication/unsafe_writes.h"
#include "models/common/resharding/key_moves.h"
#include "models/common/sharded_store/sharded_store.h"
#include "sim/base/numbers.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"

namespace napkin::components {

namespace {

std::string text_of(Duration time) {
  const std::int64_t rounded = time / 1ms * std::int64_t{1'000'000};
  return format_quantity(
      {.kind = QuantityKind::kDuration, .value = static_cast<double>(rounded), .whole = rounded});
}

/// The mean of the outages that have ended says nothing about a longer one that has not.
void note_open_loss(const char* measure,
                    const std::string& store,
                    const PrimaryLosses& losses,
                    Time now,
                    Notices& notices) {
  for (const auto& [shard, since] : losses.without_since) {
    if (losses.count == 0 || now - since > losses.total / losses.count) {
      notices.add(NoticeCode::kCutOff,
                  fmt::format("{}({})", measure, store),
                  worded("at the end of the run, {store} has had no primary for {length}",
                         {{"store", store}, {"length", text_of(now - since)}}));
      return;
    }
  }
}

void note_lacking_copy(const std::string& store,
                       const std::string& text,
                       bool is_only_rebuilt,
                       Notices& notices) {
  notices.add(NoticeCode::kFewCopies, store, text);
  if (is_only_rebuilt) {
    notices.add(NoticeCode::kCutOff,
                "restore_time(" + store + ")",
                worded("a replica of {store} has not finished its new copy, and restore_time "
                       "measures only backups; plan --move gives the time of the copy",
                       {{"store", store}}));
  }
}

}  // namespace

/// A primary that is paused or cut off is replaced without a crash. Its last acknowledgement then
/// tells when that was.
void ShardedStore::note_unsafe_failover(Notices& notices) const {
  const ReplicationKeys& keys = options_.rules.replication;
  const bool is_asynchronous = keys.replication == algorithms::ReplicationMode::kAsynchronous;
  const Time crash = observer_.unsafe_since(keys.fails_over());
  Time since = crash;
  double per_second = 0;
  for (const auto& one : members_) {
    const bool was_replaced =
        is_asynchronous && control_ && control_->record(one->shard()).fail_overs > 0;
    for (const AcknowledgedWrites& writes : one->acknowledged()) {
      per_second = std::max(per_second, writes.per_second());
      if (was_replaced && !writes.empty() && writes.term() < control_->record(one->shard()).term) {
        since = std::min(since, crash == kTimeMax ? writes.last() : crash);
      }
    }
  }
  if (since != kTimeMax) {
    note_unsafe_writes(
        name(),
        {.because = is_asynchronous ? "acknowledges writes before a replica has them"
                                    : "had stopped waiting for a replica to get its writes",
         .remedy =
             is_asynchronous ? "write replication: semi_sync" : "write acknowledge_timeout: never",
         .per_second = per_second,
         .since = region().world().calendar().date_of(since)},
        notices);
  }
}

void ShardedStore::report_notices(Notices& notices) const {
  note_open_loss("fail_over_time", name(), observer_.losses(), kernel().now(), notices);
  note_open_loss("restore_time", name(), observer_.restores(), kernel().now(), notices);
  note_unsafe_failover(notices);
  if (control_) {
    control_->report_notices(notices);
  }
  for (std::size_t shard = 0; uses_raft() && shard < shards(); ++shard) {
    std::size_t voters = 0;
    bool has_leader = false;
    for (std::size_t number = 0; number < size_of(shard); ++number) {
      const auto& one = dynamic_cast<const RaftMember&>(member(shard, number));
      voters += one.raft().has_vote() && addresses_[shard].is_listed(number) ? 1 : 0;
      has_leader = has_leader || one.leads();
    }
    const auto all = static_cast<std::size_t>(std::popcount(addresses_[shard].listed));
    if (!has_leader && 2 * voters <= all) {
      notices.add(
          NoticeCode::kNoMajority,
          name(),
          worded("{store} could not fail over, because that needs the votes of {votes} of the "
                 "{members} members of a shard, and a member that has lost its disk has no vote",
                 {{"store", name()}, {"votes", all / 2 + 1}, {"members", all}}));
    }
  }
  for (std::size_t shard = 0; shard < shards(); ++shard) {
    if (const std::string text = lack_of_copies(shard); !text.empty()) {
      note_lacking_copy(name(), text, !has_no_copy(shard) && restores_ordered_ == 0, notices);
    }
  }
  note_outdated_readers(notices);
  if (moves_ && moves_->differences() > 0) {
    notices.add(
        NoticeCode::kRecopied,
        name(),
        worded("{store} has copied rows again, because digests showed differences between shards",
               {{"store", name()}}));
  }
  for (std::size_t shard = 0; !options_.regions.members.empty() && shard < shards(); ++shard) {
    if (const Region& now = primary(shard).host().region(); &now != &region()) {
      std::size_t at_home = 0;
      for (std::size_t number = 0; number < size_of(shard); ++number) {
        const Host& host = member(shard, number).host();
        at_home += number > 0 && &host.region() == &region() && host.up() ? 1 : 0;
      }
      notices.add(
          NoticeCode::kDistantPrimary,
          name(),
          worded(
              "The primary of {store} has moved from {from} to {to}, so each of its calls from "
              "{from} crosses regions and takes {added_time} longer{hint}",
              {{"store", name()},
               {"from", region().name()},
               {"to", now.name()},
               {"added_time",
                text_of(Law::to_duration(2 * region().line_to(now.id()).options.latency.mean()))},
               {"hint",
                uses_raft() || at_home == 0 || addresses_[shard].name.was_handed_over()
                    ? ""
                    : "; promote: same_region prevents this"}}));
    }
  }
  if (const std::string stall = moves_ ? moves_->stall() : ""; !stall.empty()) {
    notices.add(NoticeCode::kUnfinished,
                name(),
                worded("the resharding of {store} is stuck: {reason}",
                       {{"store", name()}, {"reason", stall}}));
  }
}

bool ShardedStore::has_no_copy(std::size_t shard) const {
  return std::ranges::all_of(addresses_[shard].indexes, [&](std::size_t one) {
    return members_[one]->lacks_data() || addresses_[shard].is_gone(members_[one]->number());
  });
}

std::string ShardedStore::lack_of_copies(std::size_t shard) const {
  const auto is_rebuilt = [this](std::size_t one) {
    return members_[one]->lacks_data() && members_[one]->host().up();
  };
  if (!has_no_copy(shard) && std::ranges::none_of(addresses_[shard].indexes, is_rebuilt)) {
    return "";
  }
  const auto bytes = static_cast<double>(primary(shard).start_bytes());
  const std::string whose = shards() == 1 ? name() : "a shard of " + name();
  if (has_no_copy(shard)) {
    return fmt::format("All {} of {} are lost: no server has a whole copy",
                       reports::with_prefix(bytes) + "B",
                       whose);
  }
  return fmt::format("A replica of {} cannot take over before it has a new copy of {}",
                     whose,
                     reports::with_prefix(bytes) + "B");
}

std::string ShardedStore::layout() const {
  return fmt::format("{} x {}", shards(), usual_places().size());
}

void ShardedStore::report(ComponentResult& result) const {
  result.moves = joined(moves_ ? moves_->records() : std::vector<DataMove>(), replica_copies());
  for (InstanceResult& instance : result.instances) {
    const auto found = std::ranges::find(members_, instance.address, &StoreMember::address);
    if (found != members_.end()) {
      add_notes(**found, instance);
    }
  }
}

void ShardedStore::add_notes(const StoreMember& member, InstanceResult& instance) const {
  const auto note = [&instance](const std::string& label, const std::string& details = {}) {
    instance.label = label;
    instance.notes.push_back(details.empty() ? label : fmt::format("{} ({})", label, details));
  };
  const std::int64_t fail_overs = control_ ? control_->record(member.shard()).fail_overs : 0;
  if (fail_overs > 0 && &member == &primary(member.shard())) {
    note("promoted to primary", fmt::format("{} failovers of its shard", fail_overs));
  }
  if (const Periods& alone = member.alone(); alone.first) {
    const Calendar& calendar = region().world().calendar();
    const Duration lasting =
        alone.since ? calendar.date_of(kernel().now()) - calendar.date_of(*alone.since) : 0s;
    note(fmt::format("acknowledged writes without a replica for {}, from {} on",
                     text_of(alone.ended + lasting),
                     text_of(calendar.date_of(*alone.first))));
  }
  const Duration split = split_brain(member);
  if (split > Duration{0}) {
    note(fmt::format("split brain: acknowledged writes beside the next primary for {}",
                     text_of(split)));
  }
}

/// The time in which the member and a later primary of its shard both acknowledged changes. With
/// Raft, an old leader may do so late: the changes are in the log of the next one.
Duration ShardedStore::split_brain(const StoreMember& member) const {
  if (uses_raft()) {
    return Duration{0};
  }
  Duration longest{0};
  for (std::size_t number = 0; number < size_of(member.shard()); ++number) {
    for (const AcknowledgedWrites& later : this->member(member.shard(), number).acknowledged()) {
      for (const AcknowledgedWrites& one : member.acknowledged()) {
        const bool both = !one.empty() && !later.empty() && one.term() < later.term();
        longest =
            both ? std::max(longest, std::min(one.last(), later.last()) - later.first()) : longest;
      }
    }
  }
  return longest;
}

/// The relay log of each member: records that it has received but not applied. A replica that
/// catches up also waits for those that the network has not brought yet, except during a full copy.
std::vector<Backlog> ShardedStore::backlogs() const {
  std::vector<Backlog> backlogs;
  if (is_replicated()) {
    for (const auto& one : members_) {
      const StoreMember& source = primary(one->shard());
      const CopyStream& copy = one->new_copy().meter.stream();
      const bool is_copied = !one->caught_up_at() && copy.copied < copy.bytes;
      const auto unsent = static_cast<std::int64_t>(
          source.streams_log_to(one->number()) && !is_copied ? source.log().end - one->log().end
                                                             : 0);
      backlogs.push_back({.name = one->address(),
                          .arrived = one->relayed() + unsent,
                          .done = one->relayed() - one->backlog(),
                          .waiting = one->backlog() + unsent});
    }
  }
  return backlogs;
}

/// The apply thread of each member. More shards give each of them fewer writes.
void ShardedStore::add_resources(Time now, std::vector<ResourceState>& resources) const {
  Component::add_resources(now, resources);
  if (!is_replicated()) {
    return;
  }
  for (const auto& one : members_) {
    resources.push_back(
        {.name = "log",
         .address = one->address(),
         .role = ResourceRole::kHeld,
         .busy_ns = one->applying().integral(std::max(now, one->host().kernel().now())),
         .arrived = one->relayed(),
         .served = one->relayed() - one->backlog(),
         .waiting = one->backlog(),
         .key = {.path = "shards", .value = static_cast<double>(shards())}});
  }
}

void ShardedStore::audit(std::vector<AuditLine>& lines) const {
  if (!is_replicated()) {
    return;
  }
  AuditLine line{.name = fmt::format("{} has one primary per term", name())};
  std::set<std::pair<std::size_t, std::uint64_t>> terms;  // shard, term
  for (const auto& member : members_) {
    for (const AcknowledgedWrites& writes : member->acknowledged()) {
      if (!writes.empty() && !terms.emplace(member->shard(), writes.term()).second) {
        line.ok = false;
        line.detail = fmt::format("{} in term {}", member->address(), writes.term());
      }
    }
  }
  lines.push_back(std::move(line));
  lines.push_back(agreement());
}

/// Members of a shard that have applied the same records must have the same data.
AuditLine ShardedStore::agreement() const {
  AuditLine line{.name = fmt::format("copies of {} have the same data", name())};
  std::map<std::tuple<std::size_t, std::uint64_t, std::uint64_t>, std::uint64_t> digests;
  for (const auto& member : members_) {
    const std::uint64_t records = member->data_position().records;
    if (!member->has_structure() || member->host().is_retired() || records == 0) {
      continue;
    }
    const std::uint64_t term = member->log().terms.epoch_of(records - 1);
    const std::uint64_t digest = member->structure().digest();
    const auto [known, is_new] = digests.try_emplace({member->shard(), term, records}, digest);
    if (known->second != digest) {
      line.ok = false;
      line.detail = fmt::format("{} after record {}", member->address(), records);
    }
  }
  return line;
}

std::uint64_t ShardedStore::lost(std::size_t shard) const {
  const MemberLog* log = &primary(shard).log();
  for (std::size_t number = 0; log->end.records == 0 && number < size_of(shard); ++number) {
    // Its disk is lost.
    log = addresses_[shard].is_gone(number) ? log : &member(shard, number).log();
  }
  const auto missing_in_all = [this, shard](const AcknowledgedWrites& writes) {
    const auto& last = dynamic_cast<const RaftMember&>(primary(shard));
    std::uint64_t least = last.count_missing(writes);
    // A leader overwrites the entries that it lacks.
    const bool has_leader = last.raft().leads();
    for (std::size_t number = 0; !has_leader && number < size_of(shard); ++number) {
      const auto& one = dynamic_cast<const RaftMember&>(member(shard, number));
      least =
          addresses_[shard].is_gone(number) ? least : std::min(least, one.count_missing(writes));
    }
    return least + writes.undone_in(last.log());
  };
  const auto emptied = observer_.lost_items().find(shard);
  auto lost =
      static_cast<std::uint64_t>(std::ceil(emptied != observer_.lost_items().end() ? emptied->second
                                           : has_no_copy(shard) ? primary(shard).start_items()
                                                                : 0));
  for (std::size_t number = 0; number < size_of(shard); ++number) {
    for (const AcknowledgedWrites& writes : member(shard, number).acknowledged()) {
      lost += uses_raft() ? missing_in_all(writes) : writes.missing_in(*log);
    }
  }
  return lost;
}

Reading ShardedStore::lost() const {
  std::uint64_t lost = 0;
  for (std::size_t shard = 0; shard < shards(); ++shard) {
    lost += this->lost(shard);
  }
  return {static_cast<std::int64_t>(lost)};
}

Duration ShardedStore::lag(std::size_t shard) const {
  const StoreMember& source = primary(shard);
  std::uint64_t missing = 0;
  for (std::size_t number = 0; number < size_of(shard); ++number) {
    const StoreMember& replica = member(shard, number);
    if (&replica != &source && replica.host().up() && addresses_[shard].is_listed(number)) {
      missing = std::max(missing, (source.log().end - replica.log().applied) + replica.replays());
    }
  }
  return source.age_of_last(missing);
}

Reading ShardedStore::fail_over_time() const {
  const PrimaryLosses& losses = observer_.losses();
  return {static_cast<double>(losses.total.count()), static_cast<double>(losses.count)};
}

Reading ShardedStore::restore_time() const {
  const PrimaryLosses& restores = observer_.restores();
  return {static_cast<double>(restores.total.count()), static_cast<double>(restores.count)};
}

Reading ShardedStore::lag() const {
  Duration lag{0};
  for (std::size_t shard = 0; shard < shards(); ++shard) {
    lag = std::max(lag, this->lag(shard));
  }
  return Reading(static_cast<double>(lag.count()), is_replicated() ? 1 : 0);
}

bool ShardedStore::is_replaceable(const Host& instance) const {
  for (std::size_t shard = 0; shard < shards(); ++shard) {
    if (&primary(shard).host() == &instance) {
      return false;
    }
  }
  return true;
}

}  // namespace napkin::components
