#pragma once

// Definitions of BasicRaft: how a follower handles entries and snapshots. Included by raft.h.

#include <algorithm>

#include "models/algorithms/consensus/raft.h"

namespace napkin::algorithms {

/// False for entries that no leader can have sent: their terms fall, or exceed the leader's, or
/// they contradict committed entries.
template <class Command, class Image>
bool BasicRaft<Command, Image>::is_plausible(const AppendRequest& request) const {
  RaftTerm term = request.previous_term;
  for (const Entry& entry : request.entries) {
    if (entry.term < term) {
      return false;
    }
    term = entry.term;
  }
  if (term > state_.term) {
    return false;
  }
  const RaftIndex previous = request.previous_index;
  if (previous > state_.log.last_index()) {
    return true;  // nothing to compare
  }
  if (previous <= commit_index_ && !state_.log.matches(previous, request.previous_term)) {
    return false;
  }
  return state_.log.first_difference(previous, request.entries) >
         std::min<RaftIndex>(commit_index_, previous + request.entries.size());
}

template <class Command, class Image>
void BasicRaft<Command, Image>::handle(NodeId from, const AppendRequest& request, Messages* out) {
  if (role_ == RaftRole::kLeader || !is_plausible(request)) {
    return;
  }
  follow(from);
  const RaftIndex previous = request.previous_index;
  if (!state_.log.matches(previous, request.previous_term)) {
    const RaftIndex last = state_.log.last_index();
    const RaftIndex retry =
        previous > last ? last + 1 : state_.log.first_index_of_term_at(previous);
    if (previous > last && !request.entries.empty() &&
        early_.size() < options_.entries_in_flight_max) {
      early_.emplace(previous, request);
    }
    send(from, RaftAppendReply{false, 0, retry, request.stamp}, out);
    return;
  }
  merge(request);
  const RaftIndex match = merge_early(previous + request.entries.size());
  commit_index_ = std::max(commit_index_, std::min(request.commit_index, match));
  send(from, RaftAppendReply{true, match, 0, request.stamp}, out);
}

template <class Command, class Image>
void BasicRaft<Command, Image>::merge(const AppendRequest& request) {
  const RaftIndex first = state_.log.first_difference(request.previous_index, request.entries);
  if (state_.log.merge_behind(request.previous_index, request.entries)) {
    on_log_changed(first);
  }
}

template <class Command, class Image>
void BasicRaft<Command, Image>::on_log_changed(RaftIndex first) {
  changed_index_ = std::min(changed_index_, first);
  ++state_version_;
}

/// Appends the requests that had arrived too early and now continue the log. Returns how far the
/// log equals the leader's.
template <class Command, class Image>
RaftIndex BasicRaft<Command, Image>::merge_early(RaftIndex match_index) {
  while (!early_.empty() && early_.begin()->first <= match_index) {
    const AppendRequest request = std::move(early_.extract(early_.begin()).mapped());
    if (state_.log.matches(request.previous_index, request.previous_term)) {
      merge(request);
      match_index = std::max(match_index, request.previous_index + request.entries.size());
    }
  }
  return match_index;
}

template <class Command, class Image>
void BasicRaft<Command, Image>::handle(NodeId from, const SnapshotRequest& request, Messages* out) {
  const Snapshot& snapshot = request.snapshot;
  if (role_ == RaftRole::kLeader || snapshot.term > state_.term ||
      snapshot.index > kRaftNumberMax || snapshot.members.empty()) {
    return;
  }
  follow(from);
  if (snapshot.index > commit_index_) {
    if (!state_.log.matches(snapshot.index, snapshot.term)) {
      state_.log.restart_behind(snapshot.index, snapshot.term);
      state_.snapshot = snapshot;
      early_.clear();
      on_log_changed(snapshot.index + 1);
    }
    commit_index_ = snapshot.index;
  }
  send(from, RaftAppendReply{true, snapshot.index, 0, request.stamp}, out);
}

}  // namespace napkin::algorithms
