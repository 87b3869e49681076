#include <gtest/gtest.h>

#include "models/components/key_value/cluster/avoided_nodes.h"

namespace napkin::components {
namespace {

constexpr Duration kSecond = 1s;

TEST(AvoidedNodes, OneLostMessageIsNoReasonToAvoidANode) {
  AvoidedNodes nodes;
  nodes.resize(2);
  for (Time now{0}; now < 100s; now += 1s) {
    EXPECT_FALSE(nodes.learn(1, Status::kTimeout, now, kSecond));
    EXPECT_TRUE(nodes.doubts_any());
    EXPECT_FALSE(nodes.avoids(1, now));
    EXPECT_FALSE(nodes.learn(1, Status::kOk, now, kSecond));
    EXPECT_FALSE(nodes.doubts_any());
  }
}

TEST(AvoidedNodes, SeveralCallsInARowWithoutAnAnswerAre) {
  AvoidedNodes nodes;
  nodes.resize(2);
  EXPECT_FALSE(nodes.learn(1, Status::kTimeout, 1s, kSecond));
  EXPECT_FALSE(nodes.learn(1, Status::kTimeout, 1s, kSecond));
  EXPECT_TRUE(nodes.learn(1, Status::kTimeout, 1s, kSecond));
  EXPECT_TRUE(nodes.avoids(1, 1999ms));
  EXPECT_FALSE(nodes.avoids(1, 2s));
  EXPECT_FALSE(nodes.avoids(0, 1s));
  // If the node has not answered since then, one more failed call is enough.
  EXPECT_TRUE(nodes.learn(1, Status::kTimeout, 3s, kSecond));
  nodes.learn(1, Status::kNotFound, 5s, kSecond);
  EXPECT_FALSE(nodes.learn(1, Status::kTimeout, 6s, kSecond));
}

TEST(AvoidedNodes, ARefusedCallIsEnough) {
  AvoidedNodes nodes;
  nodes.resize(1);
  EXPECT_TRUE(nodes.learn(0, Status::kRefused, 1s, kSecond));
  EXPECT_TRUE(nodes.avoids(0, 1s));
  nodes.forget();
  EXPECT_FALSE(nodes.avoids(0, 1s));
  EXPECT_FALSE(nodes.learn(0, Status::kRejected, 1s, kSecond));
}

}  // namespace
}  // namespace napkin::components
