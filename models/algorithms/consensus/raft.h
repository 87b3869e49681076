#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/algorithms/base/node_id.h"
#include "models/algorithms/base/time.h"
#include "models/algorithms/consensus/raft_log.h"
#include "models/algorithms/consensus/raft_members.h"
#include "models/algorithms/consensus/raft_message.h"
#include "models/algorithms/consensus/raft_progress.h"
#include "models/algorithms/consensus/raft_reads.h"

namespace napkin::algorithms {

/// The persistent state of a server. It must be on disk after a crash.
template <class Command, class Image>
struct BasicRaftState {
  RaftTerm term = 0;
  std::optional<NodeId> voted_for{};
  BasicRaftLog<Command> log{};
  BasicRaftSnapshot<Image> snapshot{};

  friend bool operator==(const BasicRaftState&, const BasicRaftState&) = default;
};

struct RaftOptions {
  Duration election_timeout_min = 150ms;
  Duration election_timeout_max = 300ms;
  Duration heartbeat_period = 50ms;
  std::size_t entries_per_message = 64;
  /// Maximum number of entries in flight to one follower. The log also keeps this number of entries
  /// that a snapshot already covers.
  std::size_t entries_in_flight_max = 4096;
  /// A snapshot that is not confirmed within this time is sent again.
  Duration snapshot_timeout = 10s;
  /// Ask for a majority before starting an election, so that a server which was cut off does not
  /// replace a healthy leader (thesis, section 9.6).
  bool pre_vote = true;

  /// Candidates ask again for missing votes, and repeat a divided election early. False: as in the
  /// paper, each lost message or divided vote costs an election timeout.
  bool repeats_requests = true;
  /// Set: the leader answers reads without messages while its lease lasts (thesis, section 6.4.1).
  /// The value is the ratio by which the speeds of two clocks may differ, 0 to 1 (1e-4: 100 ppm).
  /// If clocks differ by more, reads may be outdated. Has to be the same on all servers.
  std::optional<double> lease_drift_max{};
  /// False: with `repeats_requests`, candidates only repeat a divided election early.
  bool asks_again = true;
};

enum class RaftRole : std::uint8_t { kFollower, kCandidate, kLeader };

/// One server of a Raft group: agrees with the others on one log of commands, and stays available
/// while a majority can talk to each other.
///
/// A pure state machine: messages and time in, messages out. After each call, in this order:
///   1. write state() to disk if state_version() has risen; of the log, the entries from
///      take_changed_index() on are enough;
///   2. send the messages that the call returned;
///   3. apply take_committed() and answer take_reads().
/// After a crash, construct the server again from the state on its disk. `Command` is the content
/// of a log entry, and `Image` is the content of a snapshot. Both are copied often, so use shared
/// pointers to constants for large ones.
///
/// A server that lost its disk must not return under its old name: it may have voted, or have
/// acknowledged entries that it no longer has. Remove it from the group, wait until that is
/// committed, and add it as a new learner. The leader sends no entries to a server that has lost
/// some (see followers()).
///
/// Beyond figure 2 of the paper: PreVote, leader stickiness, snapshots, changes by one server,
/// learners, reads by index or lease, transfer of leadership, one probe at a time after a refusal.
/// O(entries) per message, O(servers) per reply.
/// Source: Ongaro and Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC
/// 2014, extended version; Ongaro, "Consensus: bridging theory and practice", 2014 (the thesis).
///
///     Raft server(self, {a, b, c}, {}, seed, now);     // all servers may use one seed
///     send(server.tick(now));  send(server.receive(message, now));
///     if (const auto index = server.propose("x=1", now, &out)) ...       // on the leader
///     for (const RaftEntry& entry : server.take_committed()) apply(entry);
template <class Command, class Image = std::string>
class BasicRaft final {
 public:
  using Entry = BasicRaftEntry<Command>;
  using Message = BasicRaftMessage<Command, Image>;
  using Messages = std::vector<Message>;
  using Snapshot = BasicRaftSnapshot<Image>;
  using State = BasicRaftState<Command, Image>;

  /// `servers` are the first voters of the group, `self` among them, the same after each restart;
  /// none for a server that joins a running group. Starts as a follower. Throws
  /// std::invalid_argument if self is missing, or unless
  /// 0 < heartbeat_period < election_timeout_min <= election_timeout_max.
  BasicRaft(NodeId self,
            const std::set<NodeId>& servers,
            RaftOptions options,
            std::uint64_t seed,
            Time now,
            State state = {});

  /// Starts the elections and heartbeats that are due. An earlier time counts as the latest one.
  Messages tick(Time now);

  /// The time of the next necessary call of tick().
  [[nodiscard]] Time next_deadline() const {
    return role_ == RaftRole::kCandidate ? std::min(deadline_, asks_again_at_) : deadline_;
  }

  /// Messages that no server of the group can have sent are ignored.
  Messages receive(const Message& message, Time now);

  /// On the leader: appends the command to the log, the messages to `out`, and returns the index.
  /// The command is committed once take_committed() returns that index with this term; another
  /// entry may take its place if the leader is replaced. Empty on the others (ask leader()), and
  /// while leadership is being transferred.
  ///
  /// With a null `out` the entry waits for replicate(), so that many commands share a write to disk
  /// and a message (group commit).
  std::optional<RaftIndex> propose(Command command, Time now, Messages* out);

  /// On the leader: sends the commands that were proposed with a null `out`.
  Messages replicate(Time now);

  /// On the leader: requests a linearizable read. take_reads() returns the ticket with its outcome.
  /// Reads that arrive during a round of messages share the next one. Empty on the others.
  std::optional<std::uint64_t> read(Time now, Messages* out);

  /// On the leader: changes the group by one server and returns the index of the entry. Empty if
  /// the change does not apply, the previous change or the leader's first entry is not committed
  /// yet, or the learner to promote lacks entries. A leader that removes itself leads until the
  /// change is committed.
  std::optional<RaftIndex> change_members(RaftMemberChange change, Time now, Messages* out);

  /// On the leader: transfers leadership to another voter once that voter has all entries. The
  /// transfer is cancelled after election_timeout_max. Returns false if it cannot begin.
  bool transfer_leadership(NodeId to, Time now, Messages* out);

  /// Replaces the log up to `index` by `image`, the state machine after that entry. Followers that
  /// need older entries are sent the image. Requires an entry that take_committed() has returned.
  void compact(RaftIndex index, Image image);

  /// The snapshot that replaces the content of the state machine, if one was received or found on
  /// disk; take it before the entries. Null if there is none. Valid until the next call.
  const Snapshot* take_snapshot();

  /// The entries committed since the last call, oldest first; no-ops included. After a restart,
  /// they begin after the snapshot, or at the first entry. Empty until the caller has taken a
  /// pending snapshot.
  std::vector<Entry> take_committed();

  /// The reads decided since the last call.
  std::vector<RaftRead> take_reads() { return reads_.take(); }

  [[nodiscard]] NodeId self() const { return self_; }

  [[nodiscard]] RaftRole role() const { return role_; }

  /// True while a leader refuses proposals, because it transfers its leadership.
  [[nodiscard]] bool is_transferring() const {
    return role_ == RaftRole::kLeader && successor_.has_value();
  }

  /// The leader, as far as this server knows.
  [[nodiscard]] std::optional<NodeId> leader() const { return leader_; }

  [[nodiscard]] RaftTerm term() const { return state_.term; }

  [[nodiscard]] RaftIndex commit_index() const { return commit_index_; }

  /// The servers of the group by the latest entry that changed them, committed or not.
  [[nodiscard]] const RaftMembers& members() const { return members_at(state_.log.last_index()); }

  /// On the leader: the progress of all other members. Empty elsewhere.
  [[nodiscard]] const std::map<NodeId, RaftProgress>& followers() const { return followers_; }

  [[nodiscard]] const State& state() const { return state_; }

  /// Rises whenever state() changes.
  [[nodiscard]] std::uint64_t state_version() const { return state_version_; }

  /// The first entry of the log that was added or replaced since the last call; one more than the
  /// last entry if there is none. Entries before it are unchanged, unless a snapshot has replaced
  /// them.
  RaftIndex take_changed_index();

 private:
  using AppendRequest = BasicRaftAppendRequest<Command>;
  using SnapshotRequest = BasicRaftSnapshotRequest<Image>;

  enum class Campaign : std::uint8_t { kTrial, kElection, kTransfer };

  // raft_elections.h
  void handle(NodeId from, const RaftVoteRequest& request, Messages* out);
  void handle(NodeId from, const RaftVoteReply& reply, Messages* out);
  void handle(NodeId from, const RaftTransferRequest& request, Messages* out);
  void campaign(Campaign kind, Messages* out);
  void ask_for_votes(Messages* out);
  void count_votes(Messages* out);
  void become_leader(Messages* out);
  void become_follower(RaftTerm term);
  void follow(NodeId leader);
  void restart_election_timer();
  void expect_split_vote();
  /// A random time, from `low` to `high` after now.
  [[nodiscard]] Time time_between(Duration low, Duration high);
  [[nodiscard]] bool may_campaign() const;
  [[nodiscard]] bool is_ignored(const Message& message) const;
  void refuse_outdated(const Message& message, Messages* out);

  // raft_followers.h: how a follower handles entries and snapshots
  void handle(NodeId from, const AppendRequest& request, Messages* out);
  void handle(NodeId from, const SnapshotRequest& request, Messages* out);
  [[nodiscard]] bool is_plausible(const AppendRequest& request) const;
  void merge(const AppendRequest& request);
  void on_log_changed(RaftIndex first);
  [[nodiscard]] RaftIndex merge_early(RaftIndex match_index);

  // raft_leader.h: how a leader replicates its log
  void handle(NodeId from, const RaftAppendReply& reply, Messages* out);
  void append_own(Entry entry, Messages* out);
  void send_to_all(Messages* out);
  void send_new_entries(NodeId to, Messages* out);
  void ask_again(NodeId to, Messages* out);
  void send_snapshot(NodeId to, Messages* out);
  void send_append(NodeId to, RaftIndex previous, std::size_t entries_max, Messages* out);
  void send_heartbeats(Messages* out);
  void advance_commit(Messages* out);
  void leave_group(Messages* out);
  void continue_transfer(Messages* out);
  void confirm_reads(Messages* out);
  [[nodiscard]] bool has_heard_from_majority() const;
  [[nodiscard]] bool has_lease() const;
  /// The group after the entry at `index`, which is not older than the snapshot.
  [[nodiscard]] const RaftMembers& members_at(RaftIndex index) const;
  [[nodiscard]] RaftIndex members_index() const;
  [[nodiscard]] RaftStamp next_stamp();

  /// The greatest value that a majority of the voters has reached; `own` is this server's.
  template <class Value, class ValueOf>
  [[nodiscard]] Value agreed(Value own, ValueOf value_of) const;
  template <class Body>
  void send(NodeId to, Body body, Messages* out) const;

  NodeId self_;
  RaftOptions options_;
  std::uint64_t seed_;
  std::uint64_t draws_ = 0;
  RaftMembers first_members_;
  State state_;
  std::uint64_t state_version_ = 0;
  RaftIndex changed_index_;  // see take_changed_index()

  Time now_;
  Time deadline_{0};                // of the election timeout, or of the next heartbeat
  Time quiet_until_ = Time::min();  // no votes until then, because a leader was heard recently
  RaftRole role_ = RaftRole::kFollower;
  std::optional<NodeId> leader_;
  RaftIndex commit_index_ = 0;
  RaftIndex taken_index_ = 0;

  // As a candidate.
  Campaign campaign_ = Campaign::kTrial;
  std::set<NodeId> votes_;
  Time campaign_since_{0};
  Time asks_again_at_{0};  // time to request the missing votes again

  // As a follower: requests that arrived before the entries that precede theirs.
  std::map<RaftIndex, AppendRequest> early_;

  // As the leader.
  std::map<NodeId, RaftProgress> followers_;
  std::uint64_t stamps_ = 0;
  RaftIndex first_own_index_ = 0;  // the first entry of this term
  RaftReads reads_;
  std::optional<NodeId> successor_;  // leadership is being transferred to this server
  Time transfer_until_{0};
  bool has_transferred_ = false;  // in this term; from then on a lease proves nothing
};

using RaftState = BasicRaftState<std::string, std::string>;
using Raft = BasicRaft<std::string>;

}  // namespace napkin::algorithms

// The definitions of the member functions, by topic.
#include "models/algorithms/consensus/raft_calls.h"
#include "models/algorithms/consensus/raft_elections.h"
#include "models/algorithms/consensus/raft_followers.h"
#include "models/algorithms/consensus/raft_leader.h"

namespace napkin::algorithms {

extern template class BasicRaft<std::string>;

}  // namespace napkin::algorithms
