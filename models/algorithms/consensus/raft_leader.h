#pragma once

// Definitions of BasicRaft: how a leader replicates its log. Included by raft.h.

#include <algorithm>
#include <limits>
#include <utility>

#include "models/algorithms/consensus/lease.h"
#include "models/algorithms/consensus/raft.h"

namespace napkin::algorithms {

template <class Command, class Image>
template <class Value, class ValueOf>
Value BasicRaft<Command, Image>::agreed(Value own, ValueOf value_of) const {
  return members().agreed([&](NodeId node) {
    return node == self_ ? own : static_cast<Value>(value_of(followers_.at(node)));
  });
}

template <class Command, class Image>
void BasicRaft<Command, Image>::handle(NodeId from, const RaftAppendReply& reply, Messages* out) {
  const auto found = followers_.find(from);
  if (role_ != RaftRole::kLeader || found == followers_.end() ||
      reply.match_index > state_.log.last_index() || reply.stamp.number > stamps_ ||
      reply.stamp.sent > now_) {
    return;
  }
  RaftProgress& follower = found->second;
  follower.on_reply(reply.stamp, now_);
  if (reply.accepted) {
    follower.on_accepted(reply.match_index, reply.stamp);
    advance_commit(out);
    if (role_ == RaftRole::kLeader) {
      send_new_entries(from, out);
      continue_transfer(out);
    }
  } else if (follower.on_refused(reply.retry_index, reply.stamp, options_.snapshot_timeout)) {
    ask_again(from, out);
  }
  confirm_reads(out);
}

template <class Command, class Image>
void BasicRaft<Command, Image>::append_own(Entry entry, Messages* out) {
  on_log_changed(state_.log.append(std::move(entry)));
  if (out != nullptr) {
    send_to_all(out);
  }
}

template <class Command, class Image>
void BasicRaft<Command, Image>::send_to_all(Messages* out) {
  for (const auto& [node, follower] : followers_) {
    send_new_entries(node, out);
  }
  advance_commit(out);
}

/// Sends new entries to the follower, up to the limit of entries in flight.
template <class Command, class Image>
void BasicRaft<Command, Image>::send_new_entries(NodeId to, Messages* out) {
  RaftProgress& follower = followers_.at(to);
  const RaftIndex last = state_.log.last_index();
  while (follower.next_index() <= last && follower.may_send(options_.entries_in_flight_max)) {
    const RaftIndex next = follower.next_index();
    if (next < state_.log.first_index()) {
      send_snapshot(to, out);
      return;
    }
    send_append(to, next - 1, options_.entries_per_message, out);
    follower.on_entries_sent(std::min<RaftIndex>(last, next - 1 + options_.entries_per_message));
  }
}

/// After a refusal: one message with entries from the place where the logs may agree.
template <class Command, class Image>
void BasicRaft<Command, Image>::ask_again(NodeId to, Messages* out) {
  RaftProgress& follower = followers_.at(to);
  if (follower.next_index() < state_.log.first_index() ||
      follower.mode() == RaftProgress::Mode::kSnapshot) {
    send_snapshot(to, out);
    return;
  }
  send_append(to, follower.next_index() - 1, options_.entries_per_message, out);
  follower.on_probe_sent({stamps_, now_});
}

template <class Command, class Image>
void BasicRaft<Command, Image>::send_snapshot(NodeId to, Messages* out) {
  const RaftStamp stamp = next_stamp();
  send(to, SnapshotRequest{state_.snapshot, stamp}, out);
  followers_.at(to).on_snapshot_sent(state_.snapshot.index, stamp);
}

template <class Command, class Image>
void BasicRaft<Command, Image>::send_append(NodeId to,
                                            RaftIndex previous,
                                            std::size_t entries_max,
                                            Messages* out) {
  send(to,
       AppendRequest{previous,
                     state_.log.term_at(previous),
                     state_.log.slice(previous + 1, entries_max),
                     commit_index_,
                     next_stamp()},
       out);
}

/// Heartbeats carry no entries, but ask whether the follower has all that were sent.
template <class Command, class Image>
void BasicRaft<Command, Image>::send_heartbeats(Messages* out) {
  deadline_ = add_saturating(now_, options_.heartbeat_period);
  if (now_ >= transfer_until_) {
    successor_.reset();
  }
  for (auto& [node, follower] : followers_) {
    RaftIndex previous = follower.next_index() - 1;
    if (previous + 1 < state_.log.first_index()) {
      previous = state_.log.last_index();
      follower.on_entries_dropped();
    }
    send_append(node, previous, 0, out);
  }
}

template <class Command, class Image>
void BasicRaft<Command, Image>::advance_commit(Messages* out) {
  const RaftIndex index =
      agreed(state_.log.last_index(), [](const RaftProgress& each) { return each.match_index(); });
  if (index > commit_index_ && state_.log.term_at(index) == state_.term) {
    commit_index_ = index;
    if (!members().is_voter(self_) && members_index() <= commit_index_) {
      leave_group(out);
    }
  }
}

/// The leader has removed itself (thesis, section 4.2.2). The most advanced voter takes over.
template <class Command, class Image>
void BasicRaft<Command, Image>::leave_group(Messages* out) {
  const auto next = std::ranges::max_element(followers_, {}, [this](const auto& each) {
    return members().is_voter(each.first) ? each.second.match_index() : 0;
  });
  send(next->first, RaftTransferRequest{}, out);
  become_follower(state_.term);
}

template <class Command, class Image>
void BasicRaft<Command, Image>::continue_transfer(Messages* out) {
  if (role_ != RaftRole::kLeader || !successor_.has_value()) {
    return;
  }
  const auto found = followers_.find(*successor_);
  if (found != followers_.end() && found->second.match_index() == state_.log.last_index()) {
    has_transferred_ = true;
    send(*successor_, RaftTransferRequest{}, out);
  }
}

/// If a majority answers a message that was sent after a read arrived, there was no other leader at
/// that time.
template <class Command, class Image>
void BasicRaft<Command, Image>::confirm_reads(Messages* out) {
  if (role_ != RaftRole::kLeader || !reads_.is_waiting()) {
    return;
  }
  const bool is_decided =
      reads_.confirm(agreed(std::numeric_limits<std::uint64_t>::max(),
                            [](const RaftProgress& each) { return each.answered().number; }));
  if (is_decided && reads_.is_waiting()) {
    send_heartbeats(out);  // the next round, for all reads that arrived during this one
  }
}

template <class Command, class Image>
bool BasicRaft<Command, Image>::has_heard_from_majority() const {
  const Time heard = agreed(now_, [](const RaftProgress& each) { return each.heard_at(); });
  return now_ - heard <= options_.election_timeout_max;
}

/// Followers that answered a message give no votes for election_timeout_min. So no other leader can
/// be elected for this time after the message was sent.
template <class Command, class Image>
bool BasicRaft<Command, Image>::has_lease() const {
  if (!options_.lease_drift_max.has_value() || has_transferred_) {
    return false;
  }
  LeaseHolder lease(*options_.lease_drift_max);
  lease.on_granted(state_.term,
                   options_.election_timeout_min,
                   agreed(now_, [](const RaftProgress& each) { return each.answered().sent; }));
  return lease.may_act(now_);
}

template <class Command, class Image>
RaftStamp BasicRaft<Command, Image>::next_stamp() {
  return {++stamps_, now_};
}

}  // namespace napkin::algorithms
