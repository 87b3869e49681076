#include "models/common/control/primary_elections.h"

#include <algorithm>
#include <bit>
#include <optional>
#include <utility>

#include "models/algorithms/replication/log_shipping.h"
#include "sim/base/ranges.h"
#include "sim/component/component.h"
#include "sim/net/call.h"
#include "sim/net/gather.h"
#include "sim/net/turns.h"
#include "sim/net/world.h"

namespace napkin::components {

using algorithms::NodeId;

namespace {

constexpr std::uint32_t kElectionBytes = 100;

/// The member with the most advanced log: the latest term decides, then the library's order.
std::optional<std::uint32_t> most_advanced(const std::vector<MemberReport>& reports) {
  std::uint64_t latest = 0;
  for (const MemberReport& report : reports) {
    latest = std::max(latest, report.last_term);
  }
  algorithms::LogShipping logs({});
  for (const MemberReport& report : reports) {
    if (report.last_term == latest) {
      const auto member = static_cast<NodeId>(report.member);
      logs.add_replica(member, report.applied);
      logs.on_received(member, report.received);
    }
  }
  const std::optional<NodeId> best = logs.failover_candidate();
  return best ? std::optional(algorithms::number_of(*best)) : std::nullopt;
}

/// The named successor, unless it has not answered or has lost records since.
std::uint32_t chosen_among(const std::vector<MemberReport>& reports, std::uint32_t successor) {
  const std::uint32_t best = most_advanced(reports).value_or(Leadership::kNone);
  const auto named = std::ranges::find(reports, successor, &MemberReport::member);
  const auto advanced = std::ranges::find(reports, best, &MemberReport::member);
  return named != reports.end() && advanced != reports.end() &&
                 named->last_term == advanced->last_term && named->received == advanced->received
             ? successor
             : best;
}

}  // namespace

void PrimaryRecord::note(const Leadership& decision) {
  if (decision.term >= term && decision.primary != Leadership::kNone) {
    fail_overs += decision.primary == primary || decision.is_planned ? 0 : 1;
    primary = decision.primary;
  }
  term = std::max(term, decision.term);
}

PrimaryElections::PrimaryElections(ControlHost& control,
                                   HeartbeatTimes times,
                                   const ShardList& shards,
                                   std::vector<PrimaryRecord>& record,
                                   Rules rules)
    : ControlTopic(control, "report"),
      times_(times),
      rules_(rules),
      lead_(control.host().region().world().operations().id("lead")),
      addresses_(shards),
      record_(record),
      shards_(shards.size()) {
  reset();
  control.host().run_in_background([this] { return watch(); });
}

/// The first member of each shard is its first primary.
PrimaryElections::Shard PrimaryElections::first_state(std::size_t number) const {
  return {.addresses = &addresses_[number],
          .decision = {.primary = 0},
          .silence = std::vector<std::uint32_t>(addresses_[number].founders)};
}

void PrimaryElections::meet(Shard& shard, std::uint32_t member) {
  shard.silence.resize(std::max<std::size_t>(shard.silence.size(), member + 1));
}

void PrimaryElections::add_shard() {
  shards_.push_back(first_state(shards_.size()));
}

void PrimaryElections::reset() {
  for (std::size_t number = 0; number < shards_.size(); ++number) {
    shards_[number] = first_state(number);
  }
  shards_down_ = 0;
}

void PrimaryElections::apply(const Content& entry) {
  const auto& [shard, leadership] = entry.as<Decision>();
  shards_[shard].decision = leadership;
  if (leadership.primary != Leadership::kNone) {
    shards_[shard].last_primary = leadership.primary;
    meet(shards_[shard], leadership.primary);
  }
  shards_[shard].has_lost_log = false;
  shards_[shard].successor = Leadership::kNone;
  Turns::take();
  record_[shard].note(leadership);
}

/// The lease of a primary begins with its heartbeat. So the answer must come from a host that still
/// leads the group then: another leader will not replace the primary earlier than after a lease.
Task<Reply> PrimaryElections::handle(const Request& request) {
  const auto& report = request.content.as<MemberReport>();
  Shard& shard = shards_[report.shard];
  if (!report.has_votes) {
    co_return Reply{
        .status = Status::kUnavailable,
        .content = control().leads() ? Content::of(Leadership{.voters = voters()}) : Content()};
  }
  steps_without_votes_ = 0;
  meet(shard, report.member);
  shard.has_reports = true;
  shard.silence[report.member] = 0;
  shard.empty =
      report.has_data ? shard.empty & ~(1U << report.member) : shard.empty | 1U << report.member;
  if (!co_await control().confirm()) {
    co_return Reply::failed(Status::kUnavailable);
  }
  if (report.term == 0 && report.member == shard.decision.primary) {
    if (!std::exchange(shard.has_lost_log, true) && report.last_term == 0) {  // else a backup
      record_decision(control().host().region(),
                      rules_.replaces_empty ? DecisionType::kReplaced : DecisionType::kReturned,
                      addresses_[report.shard].members[report.member]->host());
    }
    if (!shard.elects) {
      begin_election(report.shard);
    }
    co_return Reply::failed(Status::kUnavailable);  // or it would go on with an empty log
  }
  if (report.successor != Leadership::kNone && report.term == shard.decision.term &&
      !shard.elects) {
    shard.successor = report.successor;
    begin_election(report.shard);
  }
  if (report.member == shard.decision.primary && report.is_ready) {
    mark_down(report.shard, false);
  }
  Leadership answer = shard.decision;
  answer.lacks_shard = shards_down_ > 0;
  answer.voters = voters();
  co_return Reply{.content = Content::of(answer)};
}

std::vector<std::uint32_t> PrimaryElections::voters() const {
  return addresses_.front().voters == nullptr ? std::vector<std::uint32_t>()
                                              : collected(shards_, &Shard::last_primary);
}

/// Counts a step. True if the primaries vote, and no member reaches most of them. Then nobody can
/// declare a primary dead.
bool PrimaryElections::lacks_votes() {
  steps_without_votes_ =
      addresses_.front().voters != nullptr && control().leads() ? steps_without_votes_ + 1 : 0;
  if (steps_without_votes_ > std::uint32_t{HeartbeatTimes::kPerFailOver}) {
    Turns::take();
    record_.front().lacked_votes = true;
  }
  return steps_without_votes_ > times_.steps_of_reporting();
}

/// Counts steps instead of comparing times. After its own pause, the leader must not count the
/// heartbeats in its queue as missing.
Task<void> PrimaryElections::watch() {
  while (true) {
    co_await control().host().sleep(times_.step);
    const bool counts_anew = lacks_votes() || control().term() != counted_term_;
    counted_term_ = control().term();
    for (std::size_t number = 0; control().leads() && number < shards_.size(); ++number) {
      Shard& shard = shards_[number];
      for (std::uint32_t& steps : shard.silence) {
        steps = counts_anew ? 0 : steps + 1;
      }
      if (rules_.needs_all_shards && is_silent(shard)) {
        mark_down(number, true);
      }
      count_pause(shard);
      if (!shard.elects && needs_election(shard)) {
        begin_election(number);
      } else if (shard.addresses->candidates != ~0U) {
        note_no_candidate(number);
      }
    }
  }
}

/// An attempt fails if no member has reported for some seconds. A shorter silence only delays it.
void PrimaryElections::count_pause(Shard& shard) const {
  constexpr Duration kSilentFor = 5s;
  if (rules_.pause == Duration::zero() || !is_silent(shard)) {
    shard.paused_steps = 0;
    return;
  }
  shard.paused_steps = std::max<std::int64_t>(shard.paused_steps - 1, 0);
  const std::int64_t steps =
      std::clamp<std::int64_t>(kSilentFor / times_.step, 1, HeartbeatTimes::kPerFailOver);
  if (shard.paused_steps == 0 && !has_candidate(shard) && std::ranges::min(shard.silence) > steps) {
    shard.paused_steps = rules_.pause / times_.step;
  }
}

void PrimaryElections::note_no_candidate(std::size_t number) {
  Shard& shard = shards_[number];
  const std::uint32_t primary = shard.decision.primary;
  const bool lacks = primary != Leadership::kNone && is_silent(shard) && !has_candidate(shard);
  if (!std::exchange(shard.lacks_candidate, lacks) && lacks) {
    record_decision(control().host().region(),
                    DecisionType::kNotPromoted,
                    addresses_[number].members[primary]->host());
  }
}

bool PrimaryElections::is_silent(const Shard& shard) {
  const std::uint32_t primary = shard.decision.primary;
  return primary == Leadership::kNone ||
         shard.silence[primary] > std::uint32_t{HeartbeatTimes::kPerFailOver};
}

/// Without a candidate that reports, an election would have no result.
bool PrimaryElections::needs_election(const Shard& shard) const {
  const std::uint32_t primary = shard.decision.primary;
  const bool is_vacant = primary == Leadership::kNone ||
                         (shard.has_reports && shard.addresses->is_gone(primary)) ||
                         shard.successor != Leadership::kNone;
  return (is_vacant || shard.has_lost_log ||
          (rules_.replaces_silent && is_silent(shard) && shard.paused_steps == 0)) &&
         has_candidate(shard);
}

/// A member without its data is none, unless all members have lost theirs.
std::uint32_t PrimaryElections::candidates_of(const Shard& shard) const {
  const std::uint32_t present = shard.addresses->present();
  const bool starts_empty =
      (present & ~shard.empty) == 0 || (shard.has_lost_log && !rules_.replaces_empty);
  return shard.addresses->candidates & present & (starts_empty ? ~0U : ~shard.empty);
}

bool PrimaryElections::has_candidate(const Shard& shard) const {
  const std::uint32_t steps_max = times_.steps_of_reporting();
  for (std::size_t member = 0; member < shard.silence.size(); ++member) {
    if (((candidates_of(shard) >> member) & 1U) != 0 && shard.silence[member] <= steps_max) {
      return true;
    }
  }
  return false;
}

std::size_t PrimaryElections::count_reporting(const Shard& shard) const {
  const std::uint32_t steps_max = times_.steps_of_reporting();
  return static_cast<std::size_t>(std::ranges::count_if(
      shard.silence, [steps_max](std::uint32_t steps) { return steps <= steps_max; }));
}

void PrimaryElections::mark_down(std::size_t number, bool is_down) {
  if (std::exchange(shards_[number].is_down, is_down) == is_down) {
    return;
  }
  shards_down_ = is_down ? shards_down_ + 1 : shards_down_ - 1;
  const std::uint32_t primary = shards_[number].decision.primary;
  if (is_down && primary != Leadership::kNone) {
    record_decision(control().host().region(),
                    DecisionType::kSuspected,
                    addresses_[number].members[primary]->host());
  }
}

void PrimaryElections::begin_election(std::size_t number) {
  shards_[number].elects = true;
  control().host().tasks().spawn(elect(number));
}

/// The group agrees on the new term before any member learns it. So a host that no longer leads
/// disturbs no primary. A new leader looks again once it knows all decisions of the previous one.
Task<void> PrimaryElections::elect(std::size_t number) {
  Shard& shard = shards_[number];
  if (co_await control().confirm() && needs_election(shard)) {
    const std::uint32_t successor = shard.successor;
    Leadership next{.term = shard.decision.term + 1, .is_planned = successor != Leadership::kNone};
    if (shard.has_lost_log && !rules_.replaces_empty) {
      next.primary = shard.decision.primary;  // its new records need a new term
      next.members = ~0U;
      co_await announce(number, next);
    } else if (co_await decide(number, next)) {
      std::vector<MemberReport> reports = co_await ask_members(number, next);
      for (const MemberReport& report : reports) {
        next.members |= 1U << report.member;
        shard.empty |= report.has_data ? 0 : 1U << report.member;
      }
      std::erase_if(reports, [candidates = candidates_of(shard)](const MemberReport& report) {
        return ((candidates >> report.member) & 1U) == 0;
      });
      if (rules_.choice == Choice::kFirst && !reports.empty()) {
        reports.resize(1);
      }
      const bool has_answered = std::ranges::count(reports, successor, &MemberReport::member) > 0;
      next.primary =
          rules_.is_forced && has_answered ? successor : chosen_among(reports, successor);
      if (next.primary != Leadership::kNone) {
        co_await announce(number, next);
      }
    }
  }
  shard.elects = false;
}

Task<void> PrimaryElections::announce(std::size_t number, Leadership leadership) {
  if (co_await decide(number, leadership)) {
    for (Endpoint* const member : addresses_[number].members) {
      post(control().host(), *member, message(leadership));
    }
  }
}

/// Waits for the members that sent their last heartbeat in time.
Task<std::vector<MemberReport>> PrimaryElections::ask_members(std::size_t number, Leadership term) {
  Host& host = control().host();
  const std::vector<Endpoint*>& members = addresses_[number].members;
  Gather answers(host, members.size());
  for (Endpoint* const member : members) {
    answers.send(*member, message(term));
  }
  co_await answers.until(count_reporting(shards_[number]),
                         add_checked(host.kernel().now(), times_.step + 2 * rules_.round_trip));
  std::vector<MemberReport> reports;
  for (std::size_t index = 0; index < answers.size(); ++index) {
    if (answers.ended(index) && answers.reply(index).ok()) {
      reports.push_back(answers.reply(index).content.as<MemberReport>());
    }
  }
  co_return reports;
}

Task<bool> PrimaryElections::decide(std::size_t number, Leadership leadership) {
  return control().commit(*this,
                          Content::of(Decision{static_cast<std::uint32_t>(number), leadership}));
}

Request PrimaryElections::message(const Leadership& leadership) const {
  return {.operation = lead_, .bytes = kElectionBytes, .content = Content::of(leadership)};
}

}  // namespace napkin::components
