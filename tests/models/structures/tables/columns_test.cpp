#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

Tried row_with_four_columns(const std::string& keys) {
  Tried table("columns", keys);
  for (const std::uint64_t column : {300U, 5U, 70'000U, 256U}) {
    table.call("put", {.key = 1, .value = column});
  }
  return table;
}

TEST(Columns, ReturnARangeInTheOrderOfTheirNumbers) {
  Tried table = row_with_four_columns("{}");
  EXPECT_THAT(table.list("range", {.key = 1}), ElementsAre(5, 256, 300, 70'000));
  EXPECT_THAT(table.list("range", {.key = 1, .value = 300}), ElementsAre(300, 70'000));
  EXPECT_THAT(table.list("range", {.key = 2}), IsEmpty());
}

TEST(Columns, ReturnPagesFromTheLargestIfTheyAreDescending) {
  Tried table = row_with_four_columns("{sorted: descending}");
  const Content two = Content::of(Arguments{.first = 2});
  EXPECT_THAT(table.list("range", {.key = 1, .content = two}), ElementsAre(70'000, 300));
  EXPECT_THAT(table.list("range", {.key = 1, .value = 300, .content = two}), ElementsAre(256, 5));
}

TEST(Columns, CanBeWrittenAgainAfterADeletion) {
  Tried table("columns");
  const std::uint64_t empty = table.digest();
  table.call("put", {.key = 1, .value = 5});
  EXPECT_NE(table.digest(), empty);
  table.call("delete", {.key = 1, .value = 5});
  EXPECT_EQ(table.call("get", {.key = 1, .value = 5}).status, Status::kNotFound);
  EXPECT_EQ(table.digest(), empty);
  table.call("put", {.key = 1, .value = 5});
  EXPECT_THAT(table.list("range", {.key = 1}), ElementsAre(5));
}

TEST(Columns, OfARowChangeTogetherOrNotAtAll) {
  Tried table("columns");
  const auto put = [&table](std::vector<Change> changes) {
    const Content content = Content::of(Arguments{.changes = std::move(changes)});
    return table.call("put", {.key = 1, .content = content}).status;
  };
  EXPECT_EQ(put({{.key = 7, .value = 40}, {.key = 8, .add = 2}}), Status::kOk);
  EXPECT_EQ(put({{.key = 7, .value = 41}, {.key = 8, .add = -3}}), Status::kConflict);
  EXPECT_EQ(table.call("get", {.key = 1, .value = 7}).value, 40);
  EXPECT_EQ(table.call("get", {.key = 1, .value = 8}).value, 2);
}

}  // namespace
}  // namespace napkin::structures
