#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

TEST(Limits, CountTheRequestsOfEachKey) {
  for (const std::string algorithm :
       {"fixed_window", "gcra", "sliding_window_counter", "sliding_window_log", "token_bucket"}) {
    Tried log_ins("limits", "{limit: 2, per: 10s, algorithm: " + algorithm + "}");
    EXPECT_EQ(log_ins.call("take", {.key = 1}).value, 1) << algorithm;
    EXPECT_TRUE(log_ins.call("take", {.key = 1}).ok()) << algorithm;
    EXPECT_EQ(log_ins.call("take", {.key = 1}).status, Status::kRateLimited) << algorithm;
    EXPECT_TRUE(log_ins.call("take", {.key = 2}).ok()) << algorithm;
    EXPECT_TRUE(log_ins.call("take", {.key = 1, .now = 30s}).ok()) << algorithm;
  }
}

}  // namespace
}  // namespace napkin::structures
