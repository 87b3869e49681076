#include <set>

#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

TEST(SnowflakeIds, GrowWithTimeAndDifferBetweenServers) {
  std::set<std::uint64_t> ids;
  for (const std::uint64_t server : {0U, 1U, 31U, 32U, 1023U}) {
    Tried snowflake("snowflake", "{}", {.number = server});
    std::uint64_t latest = 0;
    for (int call = 0; call < 1000; ++call) {
      const std::uint64_t id = snowflake.call("next", {.now = call * 100us}).value;
      EXPECT_GT(id, latest);
      latest = id;
      ids.insert(id);
    }
  }
  EXPECT_EQ(ids.size(), 5000);
}

TEST(SnowflakeIds, AreRefusedWhileTheClockIsBehind) {
  Tried snowflake("snowflake");
  EXPECT_TRUE(snowflake.call("next", {.now = 5s}).ok());
  EXPECT_EQ(snowflake.call("next", {.now = 4s}).status, Status::kUnavailable);
  EXPECT_TRUE(snowflake.call("next", {.now = 5s}).ok());
}

TEST(SnowflakeIds, AreIssuedAheadOfTheClockOnRequest) {
  Tried snowflake("snowflake", "{clock_back: borrow}");
  const std::uint64_t id = snowflake.call("next", {.now = 5s}).value;
  EXPECT_GT(snowflake.call("next", {.now = -5s}).value, id);
  EXPECT_EQ(snowflake.call("next", {.now = -6s}).status, Status::kUnavailable);
}

}  // namespace
}  // namespace napkin::structures
