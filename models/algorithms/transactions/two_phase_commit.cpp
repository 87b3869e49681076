#include "models/algorithms/transactions/two_phase_commit.h"

#include <algorithm>
#include <utility>

#include "models/algorithms/base/contract.h"

namespace napkin::algorithms {

namespace {

using Kind = CommitMessage::Kind;

void check(const CommitOptions& options) {
  require(options.vote_timeout > 0ns, "two-phase commit: vote_timeout must be positive");
  require(options.retry_period > 0ns, "two-phase commit: retry_period must be positive");
  require(options.retention > 0ns, "two-phase commit: retention must be positive");
}

}  // namespace

CommitCoordinator::CommitCoordinator(NodeId self, CommitOptions options, Time now, Log log)
    : self_(self), options_(options), now_(now), log_(std::move(log)), retry_at_(now) {
  check(options);
}

CommitCoordinator::Messages CommitCoordinator::begin(std::uint64_t transaction,
                                                     const std::set<NodeId>& participants,
                                                     Time now) {
  NAPKIN_CONTRACT(!participants.empty());
  NAPKIN_CONTRACT(!log_.contains(transaction));
  now_ = std::max(now_, now);
  const auto [place, is_new] = votes_.try_emplace(
      transaction, Vote{participants, participants, add_saturating(now_, options_.vote_timeout)});
  NAPKIN_CONTRACT(is_new);
  Messages out;
  for (const NodeId node : participants) {
    send(Kind::kPrepare, transaction, node, &out);
  }
  return out;
}

CommitCoordinator::Messages CommitCoordinator::receive(const CommitMessage& message, Time now) {
  now_ = std::max(now_, now);
  Messages out;
  const auto vote = votes_.find(message.transaction);
  const auto committed = log_.find(message.transaction);
  switch (message.kind) {
    case Kind::kVoteYes:
      if (vote != votes_.end() && vote->second.missing.erase(message.from) > 0 &&
          vote->second.missing.empty()) {
        decide(vote, true, &out);
      }
      break;
    case Kind::kVoteNo:
      if (vote != votes_.end() && vote->second.participants.contains(message.from)) {
        decide(vote, false, &out);
      }
      break;
    case Kind::kAcknowledge:
      if (committed != log_.end() && committed->second.erase(message.from) > 0 &&
          committed->second.empty()) {
        log_.erase(committed);
      }
      break;
    case Kind::kInquire:
      if (vote == votes_.end()) {
        const bool is_committed = committed != log_.end();
        send(is_committed ? Kind::kCommit : Kind::kAbort, message.transaction, message.from, &out);
      }
      break;
    case Kind::kPrepare:
    case Kind::kCommit:
    case Kind::kAbort:
      break;  // not for a coordinator
  }
  return out;
}

CommitCoordinator::Messages CommitCoordinator::tick(Time now) {
  now_ = std::max(now_, now);
  Messages out;
  for (auto vote = votes_.begin(); vote != votes_.end();) {
    const auto current = vote++;
    if (now_ >= current->second.deadline) {
      decide(current, false, &out);
    }
  }
  if (now_ >= retry_at_) {
    retry_at_ = add_saturating(now_, options_.retry_period);
    for (const auto& [transaction, participants] : log_) {
      for (const NodeId node : participants) {
        send(Kind::kCommit, transaction, node, &out);
      }
    }
  }
  return out;
}

Time CommitCoordinator::next_deadline() const {
  Time next = log_.empty() ? Time::max() : retry_at_;
  for (const auto& [transaction, vote] : votes_) {
    next = std::min(next, vote.deadline);
  }
  return next;
}

std::vector<CommitCoordinator::Outcome> CommitCoordinator::take_outcomes() {
  return std::exchange(outcomes_, {});
}

void CommitCoordinator::decide(std::map<std::uint64_t, Vote>::iterator vote,
                               bool is_committed,
                               Messages* out) {
  const std::uint64_t transaction = vote->first;
  for (const NodeId node : vote->second.participants) {
    send(is_committed ? Kind::kCommit : Kind::kAbort, transaction, node, out);
  }
  if (is_committed) {
    if (log_.empty()) {
      retry_at_ = add_saturating(now_, options_.retry_period);
    }
    log_.emplace(transaction, std::move(vote->second.participants));
  }
  outcomes_.push_back({transaction, is_committed});
  votes_.erase(vote);
}

void CommitCoordinator::send(Kind kind, std::uint64_t transaction, NodeId to, Messages* out) const {
  out->push_back({kind, transaction, self_, to});
}

CommitParticipant::CommitParticipant(NodeId self, CommitOptions options, Time now, Log log)
    : self_(self), options_(options), now_(now), log_(std::move(log)), retry_at_(now) {
  check(options);
  for (const auto& [transaction, record] : log_) {
    if (record.state == State::kPrepared) {
      in_doubt_.insert(transaction);
    } else {
      finished_.emplace(record.changed, transaction);
    }
  }
}

CommitMessage CommitParticipant::vote(const CommitMessage& prepare, bool can_commit, Time now) {
  now_ = std::max(now_, now);
  forget_finished();
  if (is_new(prepare.transaction)) {
    if (!can_commit) {
      finish(prepare.transaction, prepare.from, State::kAborted);
    } else {
      if (in_doubt_.empty()) {
        retry_at_ = add_saturating(now_, options_.retry_period);
      }
      log_[prepare.transaction] = {prepare.from, State::kPrepared, now_};
      in_doubt_.insert(prepare.transaction);
    }
  }
  const bool is_yes = log_.at(prepare.transaction).state != State::kAborted;
  return {is_yes ? Kind::kVoteYes : Kind::kVoteNo, prepare.transaction, self_, prepare.from};
}

std::optional<CommitParticipant::State> CommitParticipant::receive(const CommitMessage& message,
                                                                   Time now,
                                                                   Messages* out) {
  now_ = std::max(now_, now);
  forget_finished();
  const auto known = log_.find(message.transaction);
  const bool is_committed = message.kind == Kind::kCommit;
  if ((!is_committed && message.kind != Kind::kAbort) ||
      (known != log_.end() && known->second.coordinator != message.from)) {
    return std::nullopt;
  }
  if (is_committed) {
    out->push_back({Kind::kAcknowledge, message.transaction, self_, message.from});
  }
  const State state = is_committed ? State::kCommitted : State::kAborted;
  if (known == log_.end()) {
    if (!is_committed) {
      finish(message.transaction, message.from, state);  // the kPrepare may still arrive
    }
    return std::nullopt;
  }
  if (known->second.state != State::kPrepared) {
    return std::nullopt;  // repeated
  }
  in_doubt_.erase(message.transaction);
  finish(message.transaction, message.from, state);
  return state;
}

void CommitParticipant::finish(std::uint64_t transaction, NodeId coordinator, State state) {
  log_[transaction] = {coordinator, state, now_};
  finished_.emplace(now_, transaction);
}

void CommitParticipant::forget_finished() {
  while (!finished_.empty() && now_ - finished_.begin()->first >= options_.retention) {
    log_.erase(finished_.begin()->second);
    finished_.erase(finished_.begin());
  }
}

CommitParticipant::Messages CommitParticipant::tick(Time now) {
  now_ = std::max(now_, now);
  Messages out;
  if (now_ < retry_at_) {
    return out;
  }
  retry_at_ = add_saturating(now_, options_.retry_period);
  for (const std::uint64_t transaction : in_doubt_) {
    out.push_back({Kind::kInquire, transaction, self_, log_.at(transaction).coordinator});
  }
  return out;
}

Time CommitParticipant::next_deadline() const {
  return in_doubt_.empty() ? Time::max() : retry_at_;
}

}  // namespace napkin::algorithms
