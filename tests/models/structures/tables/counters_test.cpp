#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

TEST(Counters, CountEachKeyByItself) {
  Tried likes("counters");
  EXPECT_EQ(likes.call("add", {.key = 1}).value, 1);
  EXPECT_EQ(likes.call("add", {.key = 1}).value, 2);
  EXPECT_EQ(likes.call("read", {.key = 1}).value, 2);
  EXPECT_EQ(likes.call("read", {.key = 2}).value, 0);
}

TEST(Counters, DoNotFallBelowZero) {
  Tried stock("counters", "{start: 2}");
  EXPECT_EQ(stock.call("take", {.key = 7}).value, 1);
  EXPECT_EQ(stock.call("take", {.key = 7}).value, 0);
  EXPECT_EQ(stock.call("take", {.key = 7}).status, Status::kConflict);
  EXPECT_EQ(stock.call("read", {.key = 7}).value, 0);
}

TEST(Counters, ChangeByTheValueOfTheRequest) {
  Tried stock("counters", "{start: 10, by: value}");
  EXPECT_EQ(stock.call("take", {.key = 7, .value = 4}).value, 6);
  EXPECT_EQ(stock.call("take", {.key = 7, .value = 7}).status, Status::kConflict);
  EXPECT_EQ(stock.call("add", {.key = 7, .value = 5}).value, 11);
}

TEST(Counters, StopAtALargeNumberInsteadOfStartingAgain) {
  Tried counters("counters", "{by: value}");
  const std::uint64_t most = counters.call("add", {.key = 1, .value = ~0ULL}).value;
  EXPECT_EQ(counters.call("add", {.key = 1, .value = ~0ULL}).value, most);
  EXPECT_GT(most, 1'000'000'000'000'000);
}

}  // namespace
}  // namespace napkin::structures
