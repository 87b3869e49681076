#include "models/algorithms/transactions/two_phase_commit.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <random>
#include <set>
#include <stdexcept>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/models/algorithms/faulty_network.h"
#include "tests/models/algorithms/nodes.h"

namespace napkin::algorithms {
namespace {

using ::testing::IsEmpty;
using ::testing::SizeIs;
using Kind = CommitMessage::Kind;

constexpr NodeId kCoordinator{0};

CommitMessage from(NodeId node, Kind kind) {
  return {kind, 7, node, kCoordinator};
}

TEST(TwoPhaseCommit, CommitsWhenAllVotedYes) {
  CommitCoordinator coordinator(kCoordinator, {}, 0s);
  EXPECT_THAT(coordinator.begin(7, {kA, kB}, 0s), SizeIs(2));
  EXPECT_THAT(coordinator.receive(from(kA, Kind::kVoteYes), 0s), IsEmpty());
  EXPECT_THAT(coordinator.receive(from(kA, Kind::kVoteYes), 0s), IsEmpty()) << "a repeated vote";
  const auto decision = coordinator.receive(from(kB, Kind::kVoteYes), 0s);
  ASSERT_THAT(decision, SizeIs(2));
  EXPECT_EQ(decision[0].kind, Kind::kCommit);
  const auto outcomes = coordinator.take_outcomes();
  ASSERT_THAT(outcomes, SizeIs(1));
  EXPECT_TRUE(outcomes[0].is_committed);
}

TEST(TwoPhaseCommit, AbortsOnOneNoOrAMissingVote) {
  CommitCoordinator coordinator(kCoordinator, {.vote_timeout = 1s}, 0s);
  coordinator.begin(7, {kA, kB}, 0s);
  coordinator.receive(from(kA, Kind::kVoteYes), 0s);
  EXPECT_EQ(coordinator.receive(from(kB, Kind::kVoteNo), 0s).at(0).kind, Kind::kAbort);
  coordinator.begin(8, {kA, kB}, 0s);
  EXPECT_EQ(coordinator.next_deadline(), 1s);
  EXPECT_THAT(coordinator.tick(999ms), IsEmpty());
  EXPECT_EQ(coordinator.tick(1s).at(0).kind, Kind::kAbort);
  EXPECT_THAT(coordinator.log(), IsEmpty()) << "an abort needs no disk";
}

TEST(TwoPhaseCommit, CanWaitForVotesForEver) {
  CommitCoordinator coordinator(kCoordinator, {.vote_timeout = kNever}, 0s);
  coordinator.begin(7, {kA, kB}, 5s);
  EXPECT_THAT(coordinator.tick(1000000s), IsEmpty());
  EXPECT_EQ(coordinator.next_deadline(), kNever);
}

TEST(TwoPhaseCommit, RemembersACommitUntilAllHaveAcknowledgedIt) {
  CommitCoordinator coordinator(kCoordinator, {.retry_period = 1s}, 0s);
  coordinator.begin(7, {kA, kB}, 0s);
  coordinator.receive(from(kA, Kind::kVoteYes), 0s);
  coordinator.receive(from(kB, Kind::kVoteYes), 0s);
  coordinator.receive(from(kA, Kind::kAcknowledge), 0s);
  CommitCoordinator restarted(kCoordinator, {.retry_period = 1s}, 0s, coordinator.log());
  const auto repeated = restarted.tick(1s);
  EXPECT_THAT(repeated, ::testing::ElementsAre(CommitMessage{Kind::kCommit, 7, kCoordinator, kB}));
  restarted.receive(from(kB, Kind::kAcknowledge), 1s);
  EXPECT_THAT(restarted.log(), IsEmpty());
  EXPECT_EQ(restarted.receive(from(kB, Kind::kInquire), 1s).at(0).kind, Kind::kAbort)
      << "what is not known was aborted";
}

TEST(TwoPhaseCommit, KeepsAParticipantInDoubtUntilTheCoordinatorAnswers) {
  CommitParticipant participant(kA, {.retry_period = 1s}, 0s);
  const CommitMessage prepare{Kind::kPrepare, 7, kCoordinator, kA};
  EXPECT_EQ(participant.vote(prepare, true, 0s).kind, Kind::kVoteYes);
  CommitParticipant restarted(kA, {.retry_period = 1s}, 0s, participant.log());
  EXPECT_EQ(restarted.in_doubt(), 1U);
  EXPECT_EQ(restarted.vote(prepare, false, 0s).kind, Kind::kVoteYes) << "it has promised";
  EXPECT_EQ(restarted.tick(1s).at(0).kind, Kind::kInquire);
  std::vector<CommitMessage> out;
  const CommitMessage commit{Kind::kCommit, 7, kCoordinator, kA};
  EXPECT_EQ(restarted.receive(commit, 1s, &out), CommitParticipant::State::kCommitted);
  EXPECT_EQ(restarted.receive(commit, 1s, &out), std::nullopt) << "applied once";
  EXPECT_THAT(out, SizeIs(2)) << "but acknowledged each time";
  EXPECT_EQ(restarted.next_deadline(), Time::max());
}

TEST(TwoPhaseCommit, RefusesATransactionWhoseAbortCameFirst) {
  CommitParticipant participant(kA, {}, 0s);
  std::vector<CommitMessage> out;
  EXPECT_EQ(participant.receive({Kind::kAbort, 7, kCoordinator, kA}, 0s, &out), std::nullopt);
  EXPECT_FALSE(participant.is_new(7));
  EXPECT_EQ(participant.vote({Kind::kPrepare, 7, kCoordinator, kA}, true, 0s).kind, Kind::kVoteNo);
}

TEST(TwoPhaseCommit, RefusesOptionsThatCannotWork) {
  EXPECT_THROW(CommitCoordinator(kA, {.vote_timeout = 0s}, 0s), std::invalid_argument);
  EXPECT_THROW(CommitParticipant(kA, {.retry_period = 0s}, 0s), std::invalid_argument);
}

/// A coordinator and three participants that crash at any moment, over a faulty network.
class Nodes {
 public:
  explicit Nodes(std::uint64_t seed) : network_(seed) {
    for (std::uint32_t node = 0; node < 4; ++node) {
      restart(node);
    }
  }

  void begin(std::uint64_t transaction) {
    send(coordinator_->begin(transaction, {NodeId{1}, NodeId{2}, NodeId{3}}, now()));
  }

  void crash_someone() { restart(static_cast<std::uint32_t>(network_.random()() % 4)); }

  void run_for(Duration span, double loss) {
    network_.set_faults({.loss = loss, .repetition = 0.2, .delay_max = 300ms});
    for (const Time end = now() + span; now() < end; network_.run_until(now() + 10ms)) {
      send(coordinator_->tick(now()));
      for (auto& [node, participant] : participants_) {
        send(participant->tick(now()));
      }
    }
  }

  void check_that_all_agree(std::uint64_t transactions) {
    std::uint64_t committed = 0;
    for (std::uint64_t transaction = 1; transaction <= transactions; ++transaction) {
      const std::set<CommitParticipant::State>& states = decided_[transaction];
      ASSERT_LE(states.size(), 1U) << "transaction " << transaction;
      if (states.contains(CommitParticipant::State::kCommitted)) {
        ASSERT_EQ(applied_[transaction], 3) << "on all of them, once";
        ++committed;
      }
    }
    for (const auto& [node, participant] : participants_) {
      ASSERT_EQ(participant->in_doubt(), 0U);
    }
    ASSERT_THAT(coordinator_->log(), IsEmpty());
    committed_ += committed;
  }

  [[nodiscard]] std::uint64_t committed() const { return committed_; }

 private:
  [[nodiscard]] Time now() const { return network_.now(); }

  void restart(std::uint32_t node) {
    if (node == 0) {
      coordinator_ = std::make_unique<CommitCoordinator>(
          NodeId{0},
          options_,
          now(),
          coordinator_ ? coordinator_->log() : CommitCoordinator::Log{});
    } else {
      auto& participant = participants_[node];
      participant = std::make_unique<CommitParticipant>(
          NodeId{node},
          options_,
          now(),
          participant ? participant->log() : CommitParticipant::Log{});
    }
  }

  void deliver(const CommitMessage& message) {
    if (message.to == NodeId{0}) {
      send(coordinator_->receive(message, now()));
      return;
    }
    CommitParticipant& participant = *participants_.at(number_of(message.to));
    if (message.kind == Kind::kPrepare) {
      send({participant.vote(message, network_.random()() % 8 != 0, now())});
      return;
    }
    CommitParticipant::Messages out;
    if (const auto state = participant.receive(message, now(), &out)) {
      decided_[message.transaction].insert(*state);
      applied_[message.transaction] += *state == CommitParticipant::State::kCommitted ? 1 : 0;
    }
    send(out);
  }

  void send(const std::vector<CommitMessage>& messages) {
    for (const CommitMessage& message : messages) {
      network_.send(message.from, message.to, [this, message] { deliver(message); });
    }
  }

  CommitOptions options_{.vote_timeout = 1s, .retry_period = 200ms};
  FaultyNetwork network_;
  std::unique_ptr<CommitCoordinator> coordinator_;
  std::map<std::uint32_t, std::unique_ptr<CommitParticipant>> participants_;
  std::map<std::uint64_t, std::set<CommitParticipant::State>> decided_;
  std::map<std::uint64_t, int> applied_;
  std::uint64_t committed_ = 0;
};

TEST(TwoPhaseCommit, LeavesNoTransactionHalfDoneWhateverFails) {
  std::uint64_t committed = 0;
  for (std::uint64_t seed = 0; seed < 100; ++seed) {
    Nodes nodes(seed);
    constexpr std::uint64_t kTransactions = 30;
    for (std::uint64_t transaction = 1; transaction <= kTransactions; ++transaction) {
      nodes.begin(transaction);
      nodes.run_for(200ms, 0.1);
      nodes.crash_someone();
    }
    nodes.run_for(10s, 0.0);
    nodes.check_that_all_agree(kTransactions);
    ASSERT_FALSE(HasFailure()) << "seed " << seed;
    committed += nodes.committed();
  }
  EXPECT_GT(committed, 500U) << "and some do commit";
}

}  // namespace
}  // namespace napkin::algorithms
