// How the servers of a Raft group join, hand over and leave.

#include "models/common/control/raft_server.h"
#include "sim/net/call.h"

namespace napkin::components {

using algorithms::NodeId;
using algorithms::RaftMemberChange;

/// Each request brings the server one step further, see admit().
Task<void> RaftServer::seek_admission() {
  while (!has_vote()) {
    const Request request{
        .operation = admit_, .bytes = kMessageBytes, .value = algorithms::number_of(raft_->self())};
    for (Endpoint* const server : servers_) {
      if (&server->host() != &host_ && machine_.may_join()) {
        post(host_, *server, request);
      }
    }
    co_await host_.sleep(options_.heartbeat_period);
  }
}

/// The leader removes the member with the lost disk, sends the first state to the new one, adds it
/// as a learner, and gives it a vote once it has the log. Changes that the group cannot make now
/// are refused; the candidate asks again.
void RaftServer::admit(NodeId candidate) {
  if (!leads()) {
    return;
  }
  RaftMemberChange change{RaftMemberChange::Kind::kAddLearner, candidate};
  for (const algorithms::RaftMember& member : raft_->members()) {
    if (place_of(member.node) != place_of(candidate)) {
      continue;  // another host
    }
    if (member.node > candidate || (member.node == candidate && member.is_voter)) {
      return;  // the request is outdated or fulfilled
    }
    change.node = member.node;
    change.kind = member.node == candidate ? RaftMemberChange::Kind::kPromote
                                           : RaftMemberChange::Kind::kRemove;
  }
  if (Peer& peer = peer_of(candidate); change.kind == RaftMemberChange::Kind::kAddLearner &&
                                       machine_.first_bytes() > 0 && peer.prepared != candidate) {
    if (!std::exchange(peer.gets_state, true)) {
      host_.tasks().spawn(send_first_state(candidate));
    }
    return;
  }
  Raft::Messages messages;
  raft_->change_members(change, now(), &messages);
  proceed(std::move(messages));
}

bool RaftServer::is_followed_by(const RaftServer& other) const {
  if (!leads() || &other == this) {
    return leads();
  }
  const auto progress = raft_->followers().find(other.raft_->self());
  return progress != raft_->followers().end() && raft_->members().is_voter(progress->first) &&
         other.host_.serves() && other.leader() == number_ &&
         now() - progress->second.heard_at() < options_.election_timeout_max &&
         progress->second.match_index() + options_.entries_in_flight_max > raft_->commit_index();
}

void RaftServer::hand_over(const RaftServer& other) {
  if (leads() && !host_.paused() && !is_handing_over()) {
    Raft::Messages messages;
    raft_->transfer_leadership(other.raft_->self(), now(), &messages);
    proceed(std::move(messages));
  }
}

Task<void> RaftServer::end_of_hand_over() {
  const Time end = now() + options_.election_timeout_max;
  while (is_handing_over() || (!leader() && now() < end)) {
    co_await host_.sleep(1ms);
  }
}

bool RaftServer::dismiss(const RaftServer& other) {
  if (!leads() || host_.paused()) {
    return false;
  }
  for (const algorithms::RaftMember& member : raft_->members()) {
    if (place_of(member.node) == other.number_) {
      Raft::Messages messages;
      raft_->change_members({RaftMemberChange::Kind::kRemove, member.node}, now(), &messages);
      proceed(std::move(messages));
      return false;
    }
  }
  return true;
}

}  // namespace napkin::components
