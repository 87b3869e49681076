// The messages of a Raft server on the network. Many entries and large images go as a stream, so
// that they hold up neither the heartbeats to the other servers nor the replies to clients.
#include <algorithm>
#include <utility>

#include "models/common/control/raft_server.h"
#include "sim/component/component.h"
#include "sim/component/simulator_limit.h"
#include "sim/net/call.h"

namespace napkin::components {

using algorithms::NodeId;

namespace {

using ImageRequest = algorithms::BasicRaftSnapshotRequest<Content>;
using EntriesRequest = algorithms::BasicRaftAppendRequest<Content>;

}  // namespace

Reply RaftServer::receive_message(const Request& request) {
  if (request.content.empty()) [[unlikely]] {
    return receipt_.take(request, host_.kernel().now());
  }
  const auto& message = request.content.as<Raft::Message>();
  if (const auto* const reply = std::get_if<algorithms::RaftAppendReply>(&message.body)) {
    peer_of(message.from).entries =
        reply->accepted ? reply->match_index : std::max<std::uint64_t>(reply->retry_index, 1) - 1;
  }
  if (std::holds_alternative<algorithms::RaftTransferRequest>(message.body)) [[unlikely]] {
    offered_term_ = message.term + 1;
  }
  if (unled_since_) [[unlikely]] {
    peer_of(message.from).heard_at = now();
  }
  proceed(raft_->receive(message, now()));
  return {};
}

std::uint64_t RaftServer::bytes_of(const Raft::Message& message) const {
  if (const auto* const image = std::get_if<ImageRequest>(&message.body)) [[unlikely]] {
    return kMessageBytes +
           machine_.bytes_to_restore(image->snapshot.image, peers_[place_of(message.to)].entries);
  }
  const auto* const append = std::get_if<EntriesRequest>(&message.body);
  return append == nullptr ? kMessageBytes : bytes_of(append->entries);
}

void RaftServer::post_message(const Raft::Message& message, std::uint64_t bytes) {
  post(host_,
       *servers_[place_of(message.to)],
       {.operation = message_,
        .bytes = message_bytes(host_, bytes),
        .content = Content::of(message)});
}

/// True if the message has data for a follower that is too far behind to get any. One that began
/// without entries gets all that it needs to catch up.
bool RaftServer::leaves_behind(const Raft::Message& message) {
  const auto* const append = std::get_if<EntriesRequest>(&message.body);
  if (append == nullptr ? !std::holds_alternative<ImageRequest>(message.body)
                        : append->entries.empty()) {
    return false;
  }
  Peer& peer = peer_of(message.to);
  const bool is_stale = peer.entries > 0 && machine_.is_too_far_behind(peer.entries);
  const bool is_empty = (append == nullptr ? peer.entries : append->previous_index) == 0;
  peer.began_empty = is_empty || (peer.began_empty && (is_stale || peer.entries == 0));
  return is_stale && !peer.began_empty;
}

/// A follower that keeps up gets its entries one by one, and needs no stream.
void RaftServer::send(const Raft::Messages& messages) {
  std::uint64_t bulk = 0;
  for (const Raft::Message& message : messages) {
    Peer& peer = peer_of(message.to);
    if (leaves_behind(message)) [[unlikely]] {
      continue;
    }
    const std::uint64_t bytes = bytes_of(message);
    const auto* const append = std::get_if<EntriesRequest>(&message.body);
    const auto is_too_much = [&] {
      bulk += bytes;
      return bulk > BulkStream::part_bytes(host_, servers_[place_of(message.to)]->host());
    };
    if (append != nullptr &&
        (!peer.in_turn.empty() || (append->entries.size() > 1 && is_too_much()))) {
      peer.in_turn.push_back(message);
      if (peer.in_turn.size() == 1) {
        host_.tasks().spawn(send_in_turn(message.to));
      }
    } else if (!std::holds_alternative<ImageRequest>(message.body) || !is_too_much()) {
      post_message(message, bytes);
    } else if (!std::exchange(peer.gets_state, true)) {
      host_.tasks().spawn(send_image(message));
    }
  }
}

BulkStream RaftServer::stream_to(NodeId node, bool reads_disk) {
  return {host_, *servers_[place_of(node)], {message_, reads_disk, [this, term = term()] {
                                               return leads() && this->term() == term;
                                             }}};
}

/// If the stream breaks, its messages are lost.
Task<void> RaftServer::send_in_turn(NodeId node) {
  std::list<Raft::Message>& waiting = peer_of(node).in_turn;
  BulkStream stream = stream_to(node, false);
  for (; !waiting.empty(); waiting.pop_front()) {
    if (!co_await stream.send(bytes_of(waiting.front()) - kMessageBytes)) {
      waiting.clear();
      break;
    }
    post_message(waiting.front(), kMessageBytes);
  }
}

/// The log may be compacted meanwhile, so the follower gets the newest image. One that has
/// all data of the start is a full copy, with its rate and its progress.
Task<void> RaftServer::send_image(Raft::Message message) {
  BulkStream stream = stream_to(message.to, true);
  bool goes_on = message.term == term();
  std::uint64_t sent = 0;
  if (const std::uint64_t all = machine_.first_bytes();
      goes_on && all > 0 && peer_of(message.to).entries > 0 && bytes_of(message) > all) {
    record_decision(
        host_.region(), DecisionType::kBeganFullCopy, servers_[place_of(message.to)]->host());
    const std::function<double()> rate = [this] { return machine_.copy_rate(); };
    sent = all;
    goes_on = co_await stream.copy(all, rate);
  }
  while (goes_on && bytes_of(message) > sent) {
    const std::uint64_t before = std::exchange(sent, bytes_of(message));
    goes_on = co_await stream.send(sent - before);
    std::get<ImageRequest>(message.body).snapshot = raft_->state().snapshot;
  }
  if (goes_on) {
    post_message(message, kMessageBytes);
    // Refusals that are still on their way must not begin another transfer.
    co_await host_.sleep(options_.election_timeout_min);
  }
  peer_of(message.to).gets_state = false;
}

Task<void> RaftServer::send_first_state(NodeId candidate) {
  BulkStream stream = stream_to(candidate, true);
  const std::function<double()> rate = [this] { return machine_.copy_rate(); };
  const bool has_arrived = co_await stream.copy(machine_.first_bytes(), rate);
  Peer& peer = peer_of(candidate);
  peer.prepared = has_arrived ? std::optional(candidate) : std::nullopt;
  peer.gets_state = false;
}

}  // namespace napkin::components
