#include "models/algorithms/membership/swim.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/models/algorithms/nodes.h"

namespace napkin::algorithms {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::SizeIs;
using SwimKind = SwimMessage::Kind;

SwimMessage ping(NodeId from, NodeId to, std::vector<MemberUpdate> updates = {}) {
  return {SwimKind::kPing, from, to, to, 7, std::move(updates)};
}

TEST(Swim, AnswersAPing) {
  Swim node(kA, {}, 1);
  const auto answers = node.receive(ping(kB, kA), 0s);
  ASSERT_THAT(answers, SizeIs(1));
  EXPECT_EQ(answers[0].kind, SwimKind::kAck);
  EXPECT_EQ(answers[0].sequence, 7U);
  EXPECT_TRUE(node.members().is_member(kB)) << "who writes is alive";
}

TEST(Swim, AloneHasNobodyToPing) {
  Swim node(kA, {}, 1);
  EXPECT_THAT(node.tick(0s), IsEmpty());
  EXPECT_EQ(node.next_deadline(), 1s);
  EXPECT_THAT(node.tick(1s), IsEmpty());
}

TEST(Swim, AsksHelpersWhenThePingIsNotAnswered) {
  Swim node(kA, {.helpers = 1}, 1);
  node.add_member(kB);
  node.add_member(kC);
  const auto pings = node.tick(0s);
  ASSERT_THAT(pings, SizeIs(1));
  EXPECT_EQ(node.next_deadline(), 300ms);
  const auto requests = node.tick(300ms);
  ASSERT_THAT(requests, SizeIs(1));
  EXPECT_EQ(requests[0].kind, SwimKind::kPingRequest);
  EXPECT_EQ(requests[0].subject, pings[0].to);
  EXPECT_NE(requests[0].to, pings[0].to);
}

TEST(Swim, SuspectsThenBuriesWhoNeverAnswers) {
  Swim node(kA, {.suspicion_multiplier = 2}, 1);
  node.add_member(kB);
  node.tick(0s);
  node.tick(1s);
  EXPECT_EQ(node.members().find(kB)->state, MemberState::kSuspect);
  node.tick(4'999ms);  // two periods x log2 of two members
  EXPECT_EQ(node.members().find(kB)->state, MemberState::kSuspect);
  node.tick(5s);
  EXPECT_EQ(node.members().find(kB)->state, MemberState::kDead);
  EXPECT_THAT(node.take_changes(),
              ElementsAre(MemberUpdate{kB, MemberState::kAlive, 0},
                          MemberUpdate{kB, MemberState::kSuspect, 0},
                          MemberUpdate{kB, MemberState::kDead, 0}));
}

TEST(Swim, IsSatisfiedByAnAnswerThroughAHelper) {
  Swim node(kA, {}, 1);
  node.add_member(kB);
  const auto pings = node.tick(0s);
  node.tick(300ms);
  node.receive({SwimKind::kAck, kC, kA, kB, pings[0].sequence, {}}, 900ms);
  node.tick(1s);
  EXPECT_EQ(node.members().find(kB)->state, MemberState::kAlive);
}

TEST(Swim, HelpsAndPassesTheAnswerOn) {
  Swim helper(kC, {}, 1);
  const auto pings = helper.receive({SwimKind::kPingRequest, kA, kC, kB, 42, {}}, 0s);
  ASSERT_THAT(pings, SizeIs(1));
  EXPECT_EQ(pings[0].to, kB);
  const auto answers = helper.receive({SwimKind::kAck, kB, kC, kB, pings[0].sequence, {}}, 100ms);
  ASSERT_THAT(answers, SizeIs(1));
  EXPECT_EQ(answers[0].to, kA);
  EXPECT_EQ(answers[0].subject, kB);
  EXPECT_EQ(answers[0].sequence, 42U);
}

TEST(Swim, RefutesThatItIsSuspectByAHigherIncarnation) {
  Swim node(kA, {}, 1);
  const auto answers = node.receive(ping(kB, kA, {{kA, MemberState::kSuspect, 3}}), 0s);
  EXPECT_EQ(node.incarnation(), 4U);
  EXPECT_THAT(answers[0].updates, ::testing::Contains(MemberUpdate{kA, MemberState::kAlive, 4}));
}

TEST(Swim, DoesNotRefuteWhatItHasAlreadyRefuted) {
  Swim node(kA, {}, 1);
  node.receive(ping(kB, kA, {{kA, MemberState::kSuspect, 3}}), 0s);
  node.receive(ping(kB, kA, {{kA, MemberState::kDead, 3}}), 0s);
  EXPECT_EQ(node.incarnation(), 4U);
}

TEST(Swim, TellsASuspectWhatIsRumoredOfIt) {
  Swim node(kA, {}, 1);
  node.receive(ping(kC, kA, {{kB, MemberState::kSuspect, 0}}), 0s);
  const auto answers = node.receive(ping(kB, kA), 0s);
  EXPECT_THAT(answers[0].updates, ::testing::Contains(MemberUpdate{kB, MemberState::kSuspect, 0}));
}

TEST(Swim, SuspectsNobodyForItsOwnSleep) {
  Swim node(kA, {}, 1);
  node.add_member(kB);
  node.tick(0s);
  node.tick(60s);
  EXPECT_EQ(node.members().find(kB)->state, MemberState::kAlive);
}

TEST(Swim, GossipsOnlyAboutChanges) {
  Swim node(kA, {}, 1);
  for (std::uint32_t member = 2; member <= 100; ++member) {
    node.add_member(NodeId{member});
  }
  EXPECT_THAT(node.tick(0s)[0].updates, ElementsAre(MemberUpdate{kA, MemberState::kAlive, 0}));
  Swim newcomer(NodeId{200}, {}, 1);
  newcomer.receive({SwimKind::kWelcome, kB, NodeId{200}, kB, 1, {{kC}, {kD}, {kE}}}, 0s);
  EXPECT_EQ(newcomer.members().members_count(), 4U);
  EXPECT_THAT(newcomer.tick(0s)[0].updates, SizeIs(2)) << "itself, and kB, which it met";
}

// In a simulator, all members get the same seed: that of the run.
TEST(Swim, MembersWithOneSeedPingDifferentTargets) {
  std::set<NodeId> targets;
  for (std::uint32_t self = 0; self < 20; ++self) {
    Swim node(NodeId{self}, {}, 42);
    for (std::uint32_t member = 0; member < 20; ++member) {
      node.add_member(NodeId{member});
    }
    targets.insert(node.tick(0s)[0].to);
  }
  EXPECT_GT(targets.size(), 8U);
}

TEST(Swim, ForgetsTheDeadAfterAWhile) {
  Swim node(kA, {.suspicion_multiplier = 1, .forget_after = 1h}, 1);
  node.add_member(kB);
  node.add_member(kC);
  node.receive(ping(kC, kA, {{kB, MemberState::kDead, 0}}), 10s);
  ASSERT_EQ(node.members().find(kB)->state, MemberState::kDead);
  std::vector<MemberUpdate> told;
  for (int join = 0; join < 20; ++join) {  // until the rumor of the death no longer spreads
    told = node.receive({SwimKind::kJoin, NodeId{9}, kA, kA, 1, {}}, 11s)[0].updates;
  }
  EXPECT_THAT(told, ::testing::Contains(MemberUpdate{kC, MemberState::kAlive, 0}));
  EXPECT_THAT(told, ::testing::Not(::testing::Contains(MemberUpdate{kB, MemberState::kDead, 0})));
  node.tick(1h + 9s);
  EXPECT_TRUE(node.members().find(kB).has_value());
  node.tick(1h + 10s);
  EXPECT_FALSE(node.members().find(kB).has_value());
  node.receive(ping(kC, kA, {{kB, MemberState::kDead, 0}}), 1h + 11s);
  EXPECT_FALSE(node.members().find(kB).has_value()) << "from a member that has yet to forget it";
}

TEST(Swim, AHelperSaysThatItGotNoAnswerEither) {
  Swim helper(kC, {}, 1);
  helper.receive({SwimKind::kPingRequest, kA, kC, kB, 42, {}}, 0s);
  EXPECT_EQ(helper.next_deadline(), 0s) << "its own probe";
  helper.tick(0s);
  const auto answers = helper.tick(350ms);
  const auto nack = std::ranges::find(answers, SwimKind::kNack, &SwimMessage::kind);
  ASSERT_NE(nack, answers.end());
  EXPECT_EQ(nack->to, kA);
  EXPECT_EQ(nack->subject, kB);
  EXPECT_EQ(nack->sequence, 42U);
}

// Lifeguard: if helpers do not answer, this node may have a problem itself, so it waits longer.
TEST(Swim, ANodeThatHearsNobodyBecomesSlow) {
  const auto slowness_after = [](bool helpers_answer) {
    Swim node(kA, {}, 1);
    for (std::uint32_t member = 2; member <= 7; ++member) {
      node.add_member(NodeId{member});
    }
    node.tick(0s);
    for (const SwimMessage& request : node.tick(300ms)) {
      if (helpers_answer) {
        node.receive({SwimKind::kNack, request.to, kA, request.subject, request.sequence, {}},
                     700ms);
      }
    }
    node.tick(1s);
    EXPECT_EQ(node.next_deadline(), 1s + 300ms * (1 + node.slowness()));
    return node.slowness();
  };
  EXPECT_EQ(slowness_after(true), 0);
  EXPECT_EQ(slowness_after(false), 3);
}

TEST(Swim, ANodeThatHadToRefuteTakesItsTimeUntilItHasProvedHealthy) {
  Swim node(kA, {.probe_period = 5s, .probe_timeout = 1s}, 1);
  node.receive(ping(kB, kA, {{kA, MemberState::kSuspect, 0}}), 0s);
  EXPECT_EQ(node.slowness(), 1);
  const auto pings = node.tick(0s);
  EXPECT_EQ(node.next_deadline(), 2s);
  node.receive({SwimKind::kAck, kB, kA, kB, pings[0].sequence, {}}, 1900ms);
  node.tick(10s);
  EXPECT_EQ(node.slowness(), 0);
}

TEST(Suspicion, LastsTheLeastTimeOnceThreeOthersConfirmIt) {
  Suspicion suspicion(10s, kA);
  EXPECT_EQ(suspicion.end(12s, 10, 0), 10s + 72s);
  EXPECT_FALSE(suspicion.confirm(kA)) << "the same member again";
  EXPECT_TRUE(suspicion.confirm(kB));
  EXPECT_EQ(suspicion.end(12s, 10, 0), 10s + 42s);
  EXPECT_TRUE(suspicion.confirm(kC));
  EXPECT_TRUE(suspicion.confirm(kD));
  EXPECT_FALSE(suspicion.confirm(kE)) << "enough";
  EXPECT_EQ(suspicion.end(12s, 10, 0), 10s + 12s);
  EXPECT_EQ(suspicion.end(12s, 10, 2), 10s + 36s) << "by a slow node";
  EXPECT_EQ(suspicion.end(12s, 10, 7), 10s + 72s);
}

TEST(Suspicion, LastsTheLeastTimeWhereNobodyCouldConfirm) {
  EXPECT_EQ(Suspicion(10s, kA).end(12s, 4, 5), 22s);
}

}  // namespace
}  // namespace napkin::algorithms
