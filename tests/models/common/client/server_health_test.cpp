#include "models/common/client/server_health.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace napkin::components {
namespace {

ServerHealth after_timeouts(std::int64_t timeouts, bool waits_for_probe = false) {
  return ServerHealth({.eject_for = 1s, .timeouts = timeouts, .waits_for_probe = waits_for_probe});
}

TEST(ServerHealth, OneLostMessageIsNoReasonToAvoidANode) {
  ServerHealth nodes = after_timeouts(3);
  for (Time now{0}; now < 100s; now += 1s) {
    EXPECT_FALSE(nodes.on_result(1, Status::kTimeout, now).has_failed);
    EXPECT_TRUE(nodes.doubts_any());
    EXPECT_FALSE(nodes.avoids(1, now));
    EXPECT_FALSE(nodes.on_result(1, Status::kOk, now).has_failed);
    EXPECT_FALSE(nodes.doubts_any());
  }
}

TEST(ServerHealth, SeveralCallsInARowWithoutAnAnswerAre) {
  ServerHealth nodes = after_timeouts(3);
  EXPECT_FALSE(nodes.on_result(1, Status::kTimeout, 1s).has_failed);
  EXPECT_FALSE(nodes.on_result(1, Status::kTimeout, 1s).has_failed);
  EXPECT_TRUE(nodes.on_result(1, Status::kTimeout, 1s).has_failed);
  EXPECT_TRUE(nodes.avoids(1, 1999ms));
  EXPECT_FALSE(nodes.avoids(1, 2s));
  EXPECT_FALSE(nodes.avoids(0, 1s));
  // If the node has not answered since then, one more failed call is enough.
  EXPECT_TRUE(nodes.on_result(1, Status::kTimeout, 3s).has_failed);
  nodes.on_result(1, Status::kNotFound, 5s);
  EXPECT_FALSE(nodes.on_result(1, Status::kTimeout, 6s).has_failed);
}

TEST(ServerHealth, ARefusedCallIsEnough) {
  ServerHealth nodes = after_timeouts(3);
  EXPECT_TRUE(nodes.on_result(0, Status::kRefused, 1s).has_failed);
  EXPECT_TRUE(nodes.avoids(0, 1s));
  nodes.clear();
  EXPECT_FALSE(nodes.avoids(0, 1s));
  EXPECT_FALSE(nodes.on_result(0, Status::kRejected, 1s).has_failed);
}

TEST(ServerHealth, AServerThatAnswersOtherCallsIsOnlySlow) {
  ServerHealth servers = after_timeouts(1);
  servers.on_result(0, Status::kOk, 2s);
  EXPECT_FALSE(servers.on_result(0, Status::kTimeout, 3s, 1s).has_failed);
  EXPECT_TRUE(servers.on_result(0, Status::kTimeout, 4s, 3s).has_failed);
  servers.end_doubts();
  EXPECT_FALSE(servers.doubts(0));
  EXPECT_TRUE(servers.avoids(0, 4500ms));
}

TEST(ServerHealth, TimeoutsCountOnlyIfAskedFor) {
  ServerHealth servers = after_timeouts(0);
  for (Time now{0}; now < 10s; now += 100ms) {
    servers.on_result(0, Status::kTimeout, now);
    EXPECT_FALSE(servers.avoids(0, now));
  }
}

TEST(ServerHealth, WithProbesOnlyAnAnswerEndsAnEjection) {
  ServerHealth servers = after_timeouts(0, true);
  EXPECT_EQ(servers.on_result(1, Status::kRefused, 1s).change, ServerHealth::Change::kEjected);
  EXPECT_FALSE(servers.is_due(1999ms));
  EXPECT_THAT(servers.advance(2s), testing::ElementsAre(1));
  EXPECT_TRUE(servers.avoids(1, 1h));
  // A server that stops still answers the requests that it had before.
  EXPECT_EQ(servers.on_result(1, Status::kOk, 2s, 900ms).change, ServerHealth::Change::kNone);
  EXPECT_EQ(servers.on_result(1, Status::kOk, 3s, 2s).change, ServerHealth::Change::kReturned);
  EXPECT_FALSE(servers.avoids(1, 3s));
}

}  // namespace
}  // namespace napkin::components
