#include "models/common/servers/avoided_servers.h"

#include <gtest/gtest.h>

namespace napkin::components {
namespace {

constexpr AvoidedServers::Rule kThreeTimeouts{.avoid_for = 1s, .timeouts = 3};

TEST(AvoidedServers, OneLostMessageIsNoReasonToAvoidANode) {
  AvoidedServers nodes(kThreeTimeouts);
  for (Time now{0}; now < 100s; now += 1s) {
    EXPECT_FALSE(nodes.learn(1, Status::kTimeout, now));
    EXPECT_TRUE(nodes.doubts_any());
    EXPECT_FALSE(nodes.avoids(1, now));
    EXPECT_FALSE(nodes.learn(1, Status::kOk, now));
    EXPECT_FALSE(nodes.doubts_any());
  }
}

TEST(AvoidedServers, SeveralCallsInARowWithoutAnAnswerAre) {
  AvoidedServers nodes(kThreeTimeouts);
  EXPECT_FALSE(nodes.learn(1, Status::kTimeout, 1s));
  EXPECT_FALSE(nodes.learn(1, Status::kTimeout, 1s));
  EXPECT_TRUE(nodes.learn(1, Status::kTimeout, 1s));
  EXPECT_TRUE(nodes.avoids(1, 1999ms));
  EXPECT_FALSE(nodes.avoids(1, 2s));
  EXPECT_FALSE(nodes.avoids(0, 1s));
  // If the node has not answered since then, one more failed call is enough.
  EXPECT_TRUE(nodes.learn(1, Status::kTimeout, 3s));
  nodes.learn(1, Status::kNotFound, 5s);
  EXPECT_FALSE(nodes.learn(1, Status::kTimeout, 6s));
}

TEST(AvoidedServers, ARefusedCallIsEnough) {
  AvoidedServers nodes(kThreeTimeouts);
  EXPECT_TRUE(nodes.learn(0, Status::kRefused, 1s));
  EXPECT_TRUE(nodes.avoids(0, 1s));
  nodes.clear();
  EXPECT_FALSE(nodes.avoids(0, 1s));
  EXPECT_FALSE(nodes.learn(0, Status::kRejected, 1s));
}

TEST(AvoidedServers, AServerThatAnswersOtherCallsIsOnlySlow) {
  AvoidedServers servers({.avoid_for = 1s});
  servers.learn(0, Status::kOk, 2s);
  EXPECT_FALSE(servers.learn(0, Status::kTimeout, 3s, 1s));
  EXPECT_TRUE(servers.learn(0, Status::kTimeout, 4s, 3s));
  servers.end_doubts();
  EXPECT_FALSE(servers.doubts(0));
  EXPECT_TRUE(servers.avoids(0, 4500ms));
}

}  // namespace
}  // namespace napkin::components
