#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

TEST(Registry, ForgetsInstancesWithoutHeartbeats) {
  Tried registry("registry", "{timeout: 10s}");
  EXPECT_EQ(registry.call("beat", {.key = 1, .now = 1s}).value, 1);
  EXPECT_EQ(registry.call("beat", {.key = 2, .now = 1s}).value, 1);
  EXPECT_EQ(registry.call("beat", {.key = 2, .now = 9s}).value, 0);
  EXPECT_TRUE(registry.call("contains", {.key = 1, .now = 9s}).ok());
  EXPECT_EQ(registry.call("contains", {.key = 1, .now = 12s}).status, Status::kNotFound);
  EXPECT_TRUE(registry.call("contains", {.key = 2, .now = 12s}).ok());
  EXPECT_TRUE(registry.call("leave", {.key = 2, .now = 13s}).ok());
  EXPECT_EQ(registry.call("pick", {.now = 13s}).status, Status::kNotFound);
}

TEST(Registry, PicksAllInstances) {
  Tried registry("registry");
  for (std::uint64_t instance = 0; instance < 3; ++instance) {
    registry.call("beat", {.key = instance});
  }
  std::uint64_t picked = 0;
  for (std::uint64_t random = 0; random < 3; ++random) {
    picked |= std::uint64_t{1} << registry.call("pick", {.random = random}).value;
  }
  EXPECT_EQ(picked, 0b111U);
}

TEST(Registry, WithAGuardKeepsInstancesThatBecomeSilentTogether) {
  Tried registry("registry", "{timeout: 10s, guard: 20%}");
  for (std::uint64_t instance = 0; instance < 10; ++instance) {
    registry.call("beat", {.key = instance, .now = 1s});
  }
  for (std::uint64_t instance = 0; instance < 5; ++instance) {
    registry.call("beat", {.key = instance, .now = 11s});
  }
  EXPECT_TRUE(registry.call("contains", {.key = 9, .now = 15s}).ok());  // half of them are silent
  for (const Time now : {Time{20s}, Time{25s}, Time{30s}}) {
    for (std::uint64_t instance = 0; instance < 9; ++instance) {
      registry.call("beat", {.key = instance, .now = now});
    }
  }
  EXPECT_EQ(registry.call("contains", {.key = 9, .now = 35s}).status, Status::kNotFound);
}

}  // namespace
}  // namespace napkin::structures
