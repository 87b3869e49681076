#pragma once

// Definitions of BasicRaft: terms, votes and roles. Included by raft.h.

#include <algorithm>
#include <variant>

#include "models/algorithms/consensus/raft.h"
#include "models/algorithms/hash/mix.h"

namespace napkin::algorithms {

template <class Command, class Image>
bool BasicRaft<Command, Image>::is_ignored(const Message& message) const {
  if (message.to != self_ || message.from == self_ || message.term > kRaftNumberMax) {
    return true;
  }
  // An unknown sender may have joined by an entry that this server does not have yet. If the
  // members have never changed, the sender belongs to another group.
  const bool may_have_joined =
      members().empty() || members_index() > 0 || message.members_index > 0;
  if (!members().contains(message.from) && !may_have_joined) {
    return true;
  }
  // Leader stickiness (thesis, section 4.2.3): no votes while a leader is heard.
  const auto* request = std::get_if<RaftVoteRequest>(&message.body);
  return request != nullptr && !request->is_transfer && message.term >= state_.term &&
         (role_ == RaftRole::kLeader || now_ < quiet_until_);
}

template <class Command, class Image>
void BasicRaft<Command, Image>::refuse_outdated(const Message& message, Messages* out) {
  // The reply tells the sender the term. An outdated reply needs no answer.
  if (const auto* request = std::get_if<RaftVoteRequest>(&message.body)) {
    send(message.from, RaftVoteReply{false, request->is_trial}, out);
  } else if (std::holds_alternative<AppendRequest>(message.body) ||
             std::holds_alternative<SnapshotRequest>(message.body)) {
    send(message.from, RaftAppendReply{}, out);
  }
}

template <class Command, class Image>
void BasicRaft<Command, Image>::handle(NodeId from, const RaftVoteRequest& request, Messages* out) {
  const bool is_free =
      request.is_trial || !state_.voted_for.has_value() || state_.voted_for == from;
  // A server without members has just joined, perhaps in place of one that had voted.
  const bool granted = is_free && !members().empty() &&
                       state_.log.is_not_ahead_of(request.last_index, request.last_term);
  if (granted && !request.is_trial) {
    state_version_ += state_.voted_for == from ? 0 : 1;  // the candidate may ask again
    state_.voted_for = from;
    restart_election_timer();
  }
  send(from, RaftVoteReply{granted, request.is_trial}, out);
}

template <class Command, class Image>
void BasicRaft<Command, Image>::handle(NodeId from, const RaftVoteReply& reply, Messages* out) {
  const bool is_trial = campaign_ == Campaign::kTrial;
  if (role_ != RaftRole::kCandidate || reply.is_trial != is_trial) {
    return;
  }
  if (reply.granted) {
    votes_.insert(from);
    count_votes(out);
  } else if (!is_trial && options_.repeats_requests) {
    expect_split_vote();
  }
}

template <class Command, class Image>
void BasicRaft<Command, Image>::handle(NodeId from, const RaftTransferRequest&, Messages* out) {
  if (role_ == RaftRole::kFollower && leader_ == from && may_campaign()) {
    campaign(Campaign::kTransfer, out);
  }
}

/// A voter that is being removed may campaign until the removal is committed. The others may need
/// its vote to win, but it refuses the vote if its log is longer (thesis, section 4.2.2).
template <class Command, class Image>
bool BasicRaft<Command, Image>::may_campaign() const {
  return members().is_voter(self_) || members_at(commit_index_).is_voter(self_);
}

template <class Command, class Image>
void BasicRaft<Command, Image>::campaign(Campaign kind, Messages* out) {
  if (kind != Campaign::kTrial) {
    ++state_.term;
    state_.voted_for = self_;
    ++state_version_;
  }
  role_ = RaftRole::kCandidate;
  campaign_ = kind;
  leader_.reset();
  early_.clear();
  votes_ = {self_};
  campaign_since_ = now_;
  restart_election_timer();
  ask_for_votes(out);
  count_votes(out);
}

/// Messages can be lost. If the candidate did not ask again, each loss would cost a whole election
/// timeout.
template <class Command, class Image>
void BasicRaft<Command, Image>::ask_for_votes(Messages* out) {
  asks_again_at_ =
      options_.repeats_requests && options_.asks_again
          ? add_saturating(now_, std::max<Duration>(options_.election_timeout_min / 8, 1ns))
          : kNever;
  const RaftVoteRequest request{state_.log.last_index(),
                                state_.log.last_term(),
                                campaign_ == Campaign::kTrial,
                                campaign_ == Campaign::kTransfer};
  for (const RaftMember& member : members()) {
    if (member.is_voter && !votes_.contains(member.node)) {
      send(member.node, request, out);
    }
  }
}

template <class Command, class Image>
void BasicRaft<Command, Image>::count_votes(Messages* out) {
  if (!members().agreed([this](NodeId node) { return votes_.contains(node); })) {
    return;
  }
  if (campaign_ == Campaign::kTrial) {
    campaign(Campaign::kElection, out);
  } else {
    become_leader(out);
  }
}

template <class Command, class Image>
void BasicRaft<Command, Image>::become_leader(Messages* out) {
  role_ = RaftRole::kLeader;
  leader_ = self_;
  successor_.reset();
  has_transferred_ = false;
  first_own_index_ = state_.log.last_index() + 1;
  for (const RaftMember& member : members()) {
    if (member.node != self_) {
      followers_.emplace(member.node, RaftProgress(first_own_index_, now_));
    }
  }
  deadline_ = add_saturating(now_, options_.heartbeat_period);
  // Entries of earlier terms are committed only with one of this term (section 5.4.2, figure 8).
  append_own({state_.term, Command{}, true, {}}, out);
  // A long log counts as in flight until the first reply, so no entry has gone out.
  if (first_own_index_ > options_.entries_in_flight_max) {
    send_heartbeats(out);
  }
}

template <class Command, class Image>
void BasicRaft<Command, Image>::become_follower(RaftTerm term) {
  if (term > state_.term) {
    state_.term = term;
    state_.voted_for.reset();
    ++state_version_;
  }
  if (role_ == RaftRole::kLeader) {
    followers_.clear();
    reads_.refuse_all();
    restart_election_timer();  // until now the deadline was that of a heartbeat
  }
  role_ = RaftRole::kFollower;
  leader_.reset();
  early_.clear();
}

template <class Command, class Image>
void BasicRaft<Command, Image>::follow(NodeId leader) {
  role_ = RaftRole::kFollower;
  leader_ = leader;
  quiet_until_ = add_saturating(now_, options_.election_timeout_min);
  restart_election_timer();
}

template <class Command, class Image>
void BasicRaft<Command, Image>::restart_election_timer() {
  deadline_ = time_between(options_.election_timeout_min, options_.election_timeout_max);
}

/// Another candidate has got a vote in this term. If it wins, its first message arrives soon, and
/// restarts the timer. If the votes are split, the next election need not wait for a whole timeout.
template <class Command, class Image>
void BasicRaft<Command, Image>::expect_split_vote() {
  const Duration round = now_ - campaign_since_;  // to the others and back, with their disks
  deadline_ = std::min(deadline_, time_between(2 * round, 8 * round));
}

template <class Command, class Image>
Time BasicRaft<Command, Image>::time_between(Duration low, Duration high) {
  const std::uint64_t choices = static_cast<std::uint64_t>((high - low).count()) + 1;
  const std::uint64_t draw = mix64(seed_, ++draws_) % choices;
  return add_saturating(now_, add_saturating(low, Duration(static_cast<Duration::rep>(draw))));
}

}  // namespace napkin::algorithms
