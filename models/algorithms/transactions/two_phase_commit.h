#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "models/algorithms/base/node_id.h"
#include "models/algorithms/base/time.h"

namespace napkin::algorithms {

/// A message between a coordinator and a participant. May be lost, repeated, or reordered.
struct CommitMessage {
  enum class Kind : std::uint8_t {
    kPrepare,      ///< coordinator: can you commit?
    kVoteYes,      ///< participant: yes, even after a crash
    kVoteNo,       ///< participant: no, and I have rolled back
    kCommit,       ///< coordinator: the decision
    kAbort,        ///< coordinator: the decision
    kAcknowledge,  ///< participant: I have committed
    kInquire,      ///< participant: I voted yes and need the decision
  };

  Kind kind = Kind::kPrepare;
  std::uint64_t transaction = 0;
  NodeId from{0};
  NodeId to{0};

  friend bool operator==(const CommitMessage&, const CommitMessage&) = default;
};

struct CommitOptions {
  /// The coordinator aborts if a vote is missing after this time.
  Duration vote_timeout = 5s;
  /// Messages without an answer are repeated after this time.
  Duration retry_period = 1s;
  /// A participant recognizes repeated messages of finished transactions for this long.
  Duration retention = 600s;
};

/// Decides whether transactions that span several nodes commit: on all of them or on none.
///
/// Presumed abort: only decisions to commit are written to disk, until all participants have
/// acknowledged them. After a crash everything else counts as aborted. Transaction numbers must not
/// be used twice. O(participants * log transactions) per transaction.
/// Source: Gray, "Notes on data base operating systems", 1978, section 5.8.3.3; Mohan, Lindsay and
/// Obermarck, "Transaction management in the R* distributed database management system", 1986.
///
///     CommitCoordinator coordinator(self, {}, now);
///     send(coordinator.begin(17, {a, b}, now));
///     send(coordinator.receive(message, now));  send(coordinator.tick(now));
///     for (const auto& [transaction, is_committed] : coordinator.take_outcomes()) ...
class CommitCoordinator final {
 public:
  using Messages = std::vector<CommitMessage>;
  /// Committed transactions, and the participants that have not acknowledged that yet.
  using Log = std::map<std::uint64_t, std::set<NodeId>>;

  struct Outcome {
    std::uint64_t transaction = 0;
    bool is_committed = false;
  };

  /// `log` is the state on disk from before a crash. Throws std::invalid_argument unless the times
  /// in `options` are positive.
  CommitCoordinator(NodeId self, CommitOptions options, Time now, Log log = {});

  /// Asks the participants to prepare. Requires a new transaction and at least one participant.
  Messages begin(std::uint64_t transaction, const std::set<NodeId>& participants, Time now);
  Messages receive(const CommitMessage& message, Time now);
  /// Aborts transactions whose votes are late, and repeats decisions without an acknowledgement.
  Messages tick(Time now);
  /// The time of the next necessary call of tick(); Time::max() if nothing is under way.
  [[nodiscard]] Time next_deadline() const;

  /// The decisions since the last call. Report them once log() is on disk.
  std::vector<Outcome> take_outcomes();

  /// Must be on disk before the messages that a call returned are sent.
  [[nodiscard]] const Log& log() const { return log_; }

 private:
  struct Vote {
    std::set<NodeId> participants;
    std::set<NodeId> missing;
    Time deadline{0};
  };

  void decide(std::map<std::uint64_t, Vote>::iterator vote, bool is_committed, Messages* out);
  void send(CommitMessage::Kind kind, std::uint64_t transaction, NodeId to, Messages* out) const;

  NodeId self_;
  CommitOptions options_;
  Time now_;
  Log log_;
  std::map<std::uint64_t, Vote> votes_;  // undecided transactions
  Time retry_at_;
  std::vector<Outcome> outcomes_;
};

/// One node that takes part in transactions of several nodes.
///
/// After a vote of yes it can neither commit nor roll back by itself: it keeps its locks until the
/// coordinator answers. O(log transactions) per message.
/// Source: as for CommitCoordinator.
///
///     CommitParticipant participant(self, {}, now);
///     if (message.kind == CommitMessage::Kind::kPrepare)
///       send(participant.vote(message, /*can_commit=*/try_to_lock(...), now));
///     else if (const auto done = participant.receive(message, now, &out)) apply(*done);
class CommitParticipant final {
 public:
  using Messages = std::vector<CommitMessage>;
  enum class State : std::uint8_t { kPrepared, kCommitted, kAborted };

  struct Record {
    NodeId coordinator{0};
    State state = State::kPrepared;
    Time changed{0};
  };

  /// By transaction.
  using Log = std::map<std::uint64_t, Record>;

  /// `log` is the state on disk from before a crash. Throws std::invalid_argument unless the times
  /// in `options` are positive.
  CommitParticipant(NodeId self, CommitOptions options, Time now, Log log = {});

  /// True if this transaction is unknown, so that the owner has to find out whether it can commit.
  [[nodiscard]] bool is_new(std::uint64_t transaction) const { return !log_.contains(transaction); }

  /// The answer to a kPrepare. A repeated kPrepare gets the same answer, regardless of
  /// `can_commit`.
  CommitMessage vote(const CommitMessage& prepare, bool can_commit, Time now);
  /// Receives a decision. Returns the new state if the owner now has to commit or to roll back.
  std::optional<State> receive(const CommitMessage& message, Time now, Messages* out);
  /// Asks for decisions that are late.
  Messages tick(Time now);
  /// The time of the next necessary call of tick(); Time::max() if nothing is in doubt.
  [[nodiscard]] Time next_deadline() const;

  /// Must be on disk before the messages that a call returned are sent.
  [[nodiscard]] const Log& log() const { return log_; }

  /// Transactions that wait for their coordinator and keep their locks.
  [[nodiscard]] std::size_t in_doubt() const { return in_doubt_.size(); }

 private:
  void finish(std::uint64_t transaction, NodeId coordinator, State state);
  void forget_finished();

  NodeId self_;
  CommitOptions options_;
  Time now_;
  Log log_;
  std::set<std::uint64_t> in_doubt_;
  std::set<std::pair<Time, std::uint64_t>> finished_;  // the oldest first
  Time retry_at_;
};

}  // namespace napkin::algorithms
