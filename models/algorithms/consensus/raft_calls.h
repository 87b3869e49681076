#pragma once

// Definitions of BasicRaft: the functions that its owner calls. Included by raft.h.

#include <algorithm>
#include <type_traits>
#include <utility>

#include "models/algorithms/base/contract.h"
#include "models/algorithms/consensus/raft.h"
#include "models/algorithms/hash/mix.h"

namespace napkin::algorithms {

template <class Command, class Image>
BasicRaft<Command, Image>::BasicRaft(NodeId self,
                                     const std::set<NodeId>& servers,
                                     RaftOptions options,
                                     std::uint64_t seed,
                                     Time now,
                                     State state)
    : self_(self),
      options_(options),
      seed_(mix64(seed, number_of(self))),
      first_members_(servers),
      state_(std::move(state)),
      changed_index_(state_.log.last_index() + 1),
      now_(now),
      commit_index_(state_.snapshot.index) {
  require(servers.empty() || servers.contains(self), "raft: self must be one of the servers");
  require(options.heartbeat_period > 0ns && options.heartbeat_period < options.election_timeout_min,
          "raft: heartbeat_period must be positive and below election_timeout_min");
  require(options.election_timeout_min <= options.election_timeout_max,
          "raft: election_timeout_min must not exceed election_timeout_max");
  require(options.entries_per_message > 0, "raft: entries_per_message must be positive");
  require(options.entries_in_flight_max > 0, "raft: entries_in_flight_max must be positive");
  const double drift = options.lease_drift_max.value_or(0.0);
  require(drift >= 0.0 && drift <= 1.0, "raft: lease_drift_max must be 0 to 1");
  if (options.lease_drift_max.has_value() && state_.term > 0) {
    // Before the restart it may have confirmed the lease of a leader.
    quiet_until_ = add_saturating(now_, options_.election_timeout_min);
  }
  restart_election_timer();
}

template <class Command, class Image>
auto BasicRaft<Command, Image>::tick(Time now) -> Messages {
  now_ = std::max(now_, now);
  Messages out;
  if (now_ < next_deadline()) {
    return out;
  }
  if (now_ < deadline_) {
    ask_for_votes(&out);
  } else if (role_ == RaftRole::kLeader) {
    if (has_heard_from_majority()) {
      send_heartbeats(&out);
    } else {
      become_follower(state_.term);
    }
  } else if (may_campaign()) {
    // The first term replaces no leader, so no trial is needed before it.
    campaign(options_.pre_vote && state_.term > 0 ? Campaign::kTrial : Campaign::kElection, &out);
  } else {
    restart_election_timer();
  }
  return out;
}

template <class Command, class Image>
auto BasicRaft<Command, Image>::receive(const Message& message, Time now) -> Messages {
  now_ = std::max(now_, now);
  Messages out;
  if (is_ignored(message)) {
    return out;
  }
  if (message.term < state_.term) {
    refuse_outdated(message, &out);
    return out;
  }
  if (message.term > state_.term) {
    become_follower(message.term);
  }
  std::visit([&](const auto& body) { handle(message.from, body, &out); }, message.body);
  return out;
}

template <class Command, class Image>
std::optional<RaftIndex> BasicRaft<Command, Image>::propose(Command command,
                                                            Time now,
                                                            Messages* out) {
  now_ = std::max(now_, now);
  if (role_ != RaftRole::kLeader || successor_.has_value()) {
    return std::nullopt;
  }
  append_own({state_.term, std::move(command), false, {}}, out);
  return state_.log.last_index();
}

template <class Command, class Image>
auto BasicRaft<Command, Image>::replicate(Time now) -> Messages {
  now_ = std::max(now_, now);
  Messages out;
  if (role_ == RaftRole::kLeader) {
    send_to_all(&out);
  }
  return out;
}

template <class Command, class Image>
std::optional<std::uint64_t> BasicRaft<Command, Image>::read(Time now, Messages* out) {
  now_ = std::max(now_, now);
  if (role_ != RaftRole::kLeader) {
    return std::nullopt;
  }
  // The first entry of the term commits everything that earlier leaders have committed.
  const RaftIndex index = std::max(commit_index_, first_own_index_);
  if (has_lease()) {
    return reads_.grant(index);
  }
  const bool is_round_under_way = reads_.is_waiting();
  const std::uint64_t ticket = reads_.wait(index, stamps_);
  if (!is_round_under_way) {
    send_heartbeats(out);
    confirm_reads(out);
  }
  return ticket;
}

template <class Command, class Image>
std::optional<RaftIndex> BasicRaft<Command, Image>::change_members(RaftMemberChange change,
                                                                   Time now,
                                                                   Messages* out) {
  now_ = std::max(now_, now);
  // Without the first entry of the term, two leaders could each change the group by one server and
  // have majorities without a common one (Ongaro, "bug in single-server membership changes", 2015).
  if (role_ != RaftRole::kLeader || successor_.has_value() ||
      commit_index_ < std::max(first_own_index_, members_index())) {
    return std::nullopt;
  }
  const auto follower = followers_.find(change.node);
  if (change.kind == RaftMemberChange::Kind::kPromote &&
      (follower == followers_.end() || !follower->second.is_caught_up(state_.log.last_index()))) {
    return std::nullopt;
  }
  std::optional<RaftMembers> changed = members().after(change);
  if (!changed.has_value()) {
    return std::nullopt;
  }
  const RaftIndex index = state_.log.last_index() + 1;
  if (change.kind == RaftMemberChange::Kind::kAddLearner) {
    followers_.emplace(change.node, RaftProgress(index, now_));
  } else if (change.kind == RaftMemberChange::Kind::kRemove) {
    followers_.erase(change.node);
  }
  append_own({state_.term, Command{}, true, std::move(*changed)}, out);
  return index;
}

template <class Command, class Image>
bool BasicRaft<Command, Image>::transfer_leadership(NodeId to, Time now, Messages* out) {
  now_ = std::max(now_, now);
  if (role_ != RaftRole::kLeader || to == self_ || !members().is_voter(to)) {
    return false;
  }
  successor_ = to;
  transfer_until_ = add_saturating(now_, options_.election_timeout_max);
  continue_transfer(out);
  return true;
}

template <class Command, class Image>
void BasicRaft<Command, Image>::compact(RaftIndex index, Image image) {
  NAPKIN_CONTRACT(index <= taken_index_);
  if (index <= state_.snapshot.index) {
    return;
  }
  state_.snapshot = {index, state_.log.term_at(index), members_at(index), std::move(image)};
  // Followers that are a little behind still get entries, not the image.
  state_.log.drop_until(index - std::min<RaftIndex>(index, options_.entries_in_flight_max));
  ++state_version_;
}

template <class Command, class Image>
auto BasicRaft<Command, Image>::take_snapshot() -> const Snapshot* {
  if (taken_index_ >= state_.snapshot.index) {
    return nullptr;
  }
  taken_index_ = state_.snapshot.index;
  return &state_.snapshot;
}

template <class Command, class Image>
auto BasicRaft<Command, Image>::take_committed() -> std::vector<Entry> {
  if (taken_index_ < state_.snapshot.index) {
    return {};
  }
  const auto count = static_cast<std::size_t>(commit_index_ - taken_index_);
  std::vector<Entry> entries = state_.log.slice(taken_index_ + 1, count);
  taken_index_ = commit_index_;
  return entries;
}

template <class Command, class Image>
RaftIndex BasicRaft<Command, Image>::take_changed_index() {
  return std::exchange(changed_index_, state_.log.last_index() + 1);
}

template <class Command, class Image>
const RaftMembers& BasicRaft<Command, Image>::members_at(RaftIndex index) const {
  const RaftIndex change = state_.log.member_change_until(index);
  if (change > 0) {
    return state_.log.at(change).members;
  }
  return state_.snapshot.index > 0 ? state_.snapshot.members : first_members_;
}

template <class Command, class Image>
RaftIndex BasicRaft<Command, Image>::members_index() const {
  return std::max(state_.log.member_change_until(state_.log.last_index()), state_.snapshot.index);
}

template <class Command, class Image>
template <class Body>
void BasicRaft<Command, Image>::send(NodeId to, Body body, Messages* out) const {
  out->push_back({self_, to, state_.term, std::move(body), members_index()});
}

}  // namespace napkin::algorithms
