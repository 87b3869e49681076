#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "models/algorithms/base/node_id.h"
#include "models/algorithms/base/time.h"
#include "models/algorithms/consensus/raft_log.h"

namespace napkin::algorithms {

/// A candidate requests a vote and reports the end of its log (section 5.2 of the paper).
struct RaftVoteRequest {
  RaftIndex last_index = 0;
  RaftTerm last_term = 0;
  bool is_trial = false;     ///< PreVote: would the receiver vote for the sender in a next term?
  bool is_transfer = false;  ///< the leader asked the sender to take over
};

struct RaftVoteReply {
  bool granted = false;
  bool is_trial = false;
};

/// Identifies a message of the leader; the reply returns it. So the leader knows which of its
/// messages a reply belongs to, and that it still led at the time it sent that message.
struct RaftStamp {
  std::uint64_t number = 0;  ///< rises with each message of a leader
  Time sent{0};              ///< by the leader's clock

  friend bool operator==(const RaftStamp&, const RaftStamp&) = default;
};

/// Entries behind `previous` (section 5.3); without entries a heartbeat.
template <class Command>
struct BasicRaftAppendRequest {
  RaftIndex previous_index = 0;
  RaftTerm previous_term = 0;
  std::vector<BasicRaftEntry<Command>> entries{};
  RaftIndex commit_index = 0;
  RaftStamp stamp{};
};

/// Also the reply to a snapshot.
struct RaftAppendReply {
  bool accepted = false;
  RaftIndex match_index = 0;  ///< accepted: the logs are equal up to here
  RaftIndex retry_index = 0;  ///< refused: the first entry that the follower may need
  RaftStamp stamp{};
};

/// The state machine after the entry at `index`, which replaces the log up to there (section 7).
template <class Image>
struct BasicRaftSnapshot {
  RaftIndex index = 0;  ///< 0: no snapshot
  RaftTerm term = 0;
  RaftMembers members{};
  Image image{};

  friend bool operator==(const BasicRaftSnapshot&, const BasicRaftSnapshot&) = default;
};

/// For a follower that needs entries which the leader has dropped.
template <class Image>
struct BasicRaftSnapshotRequest {
  BasicRaftSnapshot<Image> snapshot{};
  RaftStamp stamp{};
};

/// The leader asks the receiver to start an election at once and take over (thesis, section 3.10).
struct RaftTransferRequest {};

/// A message between servers. May be lost, repeated, or overtaken by others.
template <class Command, class Image>
struct BasicRaftMessage {
  using Body = std::variant<RaftVoteRequest,
                            RaftVoteReply,
                            BasicRaftAppendRequest<Command>,
                            RaftAppendReply,
                            BasicRaftSnapshotRequest<Image>,
                            RaftTransferRequest>;

  NodeId from{0};
  NodeId to{0};
  RaftTerm term = 0;
  Body body{};
  RaftIndex members_index = 0;  ///< where the sender's log last changed the members; 0: never
};

using RaftAppendRequest = BasicRaftAppendRequest<std::string>;
using RaftSnapshot = BasicRaftSnapshot<std::string>;
using RaftSnapshotRequest = BasicRaftSnapshotRequest<std::string>;
using RaftMessage = BasicRaftMessage<std::string, std::string>;

}  // namespace napkin::algorithms
