#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

Tried video_tasks() {
  return Tried("tasks",
               "{timeout: 30s, attempts: 2, stages: {split: {takes: 5s}, "
               "parts: {takes: 4s, count: 2, after: [split]}, sound: {takes: 9s, after: [split]}, "
               "join: {takes: 1s, after: [parts, sound]}}}");
}

TEST(Tasks, StartAfterTheirPredecessorsTheLongestPathFirst) {
  Tried tasks = video_tasks();
  EXPECT_EQ(tasks.call("submit", {.key = 70}).value, 1);
  EXPECT_EQ(tasks.call("submit", {.key = 70}).value, 0);
  EXPECT_EQ(tasks.call("take", {.user = 1}).value, 70);
  EXPECT_EQ(tasks.call("take", {.user = 1}).value, 70);  // after a lost reply
  EXPECT_EQ(tasks.call("take", {.user = 2}).status, Status::kNotFound);
  tasks.call("finish", {.user = 1});
  for (const std::uint64_t stage : List{2, 1, 1, 3}) {
    EXPECT_EQ(tasks.call("result", {.key = 70}).status, Status::kNotFound);
    EXPECT_EQ(tasks.call("take", {.user = 1}).version, stage);
    EXPECT_EQ(tasks.call("finish", {.user = 1}).value, stage == 3 ? 1U : 0U);
  }
  EXPECT_TRUE(tasks.call("result", {.key = 70}).ok());
}

TEST(Tasks, OfTheOldestJobComeFirst) {
  Tried tasks = video_tasks();
  for (const std::uint64_t job : List{9, 3, 5}) {
    tasks.call("submit", {.key = job});
  }
  EXPECT_EQ(tasks.call("take", {.user = 1}).value, 9);
  EXPECT_EQ(tasks.call("take", {.user = 2}).value, 3);
  tasks.call("finish", {.user = 2});
  tasks.call("finish", {.user = 1});
  EXPECT_EQ(tasks.call("take", {.user = 2}).value, 9);
}

TEST(Tasks, OfASilentWorkerGoToAnotherOne) {
  Tried tasks = video_tasks();
  tasks.call("submit", {.key = 70});
  tasks.call("take", {.user = 1});
  EXPECT_EQ(tasks.call("take", {.user = 2, .now = 29s}).status, Status::kNotFound);
  EXPECT_EQ(tasks.call("take", {.user = 2, .now = 30s}).value, 70);
  EXPECT_EQ(tasks.call("finish", {.user = 1, .now = 31s}).status, Status::kNotFound);
  EXPECT_TRUE(tasks.call("finish", {.user = 2, .now = 31s}).ok());
}

TEST(Tasks, EndWithTheirFailedOrCancelledJob) {
  Tried tasks = video_tasks();
  for (const std::uint64_t job : List{1, 2, 3}) {
    tasks.call("submit", {.key = job});
  }
  for (const std::uint64_t ends : List{0, 1}) {
    EXPECT_EQ(tasks.call("take", {.user = 1}).value, 1);
    EXPECT_EQ(tasks.call("fail", {.user = 1}).value, ends);
  }
  EXPECT_EQ(tasks.call("result", {.key = 1}).status, Status::kConflict);
  EXPECT_EQ(tasks.call("take", {.user = 1}).value, 2);
  EXPECT_TRUE(tasks.call("cancel", {.key = 2}).ok());
  EXPECT_TRUE(tasks.call("cancel", {.key = 3}).ok());
  EXPECT_EQ(tasks.call("finish", {.user = 1}).status, Status::kNotFound);
  EXPECT_EQ(tasks.call("take", {.user = 1, .now = 1h}).status, Status::kNotFound);
}

TEST(Tasks, RefuseCyclesAndHugeGraphs) {
  EXPECT_ANY_THROW(Tried("tasks", "{stages: {a: {takes: 1s, after: [a]}}}"));
  EXPECT_ANY_THROW(Tried(
      "tasks", "{stages: {a: {takes: 1s, count: 1k}, b: {takes: 1s, count: 1k, after: [a]}}}"));
}

}  // namespace
}  // namespace napkin::structures
