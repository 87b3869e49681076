#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

TEST(Members, KnowTheKeysThatWereAdded) {
  Tried seen("members");
  EXPECT_EQ(seen.call("contains", {.key = 4}).status, Status::kNotFound);
  EXPECT_EQ(seen.call("add", {.key = 4}).value, 1);
  EXPECT_EQ(seen.call("add", {.key = 4}).value, 0);
  EXPECT_EQ(seen.call("contains", {.key = 4}).status, Status::kOk);
  EXPECT_EQ(seen.call("remove", {.key = 4}).status, Status::kOk);
  EXPECT_EQ(seen.call("remove", {.key = 4}).status, Status::kNotFound);
  EXPECT_EQ(seen.call("contains", {.key = 4}).status, Status::kNotFound);
}

TEST(Members, IncludeTheRowsOfAStoreFromTheStart) {
  Tried users("members", "{of: people}", {.rows = 100});
  EXPECT_EQ(users.call("contains", {.key = 99}).status, Status::kOk);
  EXPECT_EQ(users.call("contains", {.key = 100}).status, Status::kNotFound);
  EXPECT_EQ(users.call("add", {.key = 99}).value, 0);
  EXPECT_EQ(users.call("remove", {.key = 99}).status, Status::kOk);
  EXPECT_EQ(users.call("contains", {.key = 99}).status, Status::kNotFound);
  EXPECT_EQ(users.call("add", {.key = 99}).value, 1);
  EXPECT_EQ(users.call("contains", {.key = 99}).status, Status::kOk);

  Tried filter("members", "{of: people, false_positives: 1%}", {.rows = 10'000});
  int wrong = 0;
  for (std::uint64_t key = 0; key < 10'000; ++key) {
    EXPECT_EQ(filter.call("contains", {.key = key}).status, Status::kOk);
    wrong += filter.call("contains", {.key = key + 1'000'000}).ok() ? 1 : 0;
  }
  EXPECT_NEAR(wrong, 100, 40) << "the filter has the size for its rows";
}

TEST(Members, OfABloomFilterAreAllFoundAndSomeOthersToo) {
  Tried seen("members", "{false_positives: 5%, expected: 10000}");
  for (std::uint64_t key = 0; key < 10'000; ++key) {
    seen.call("add", {.key = key});
  }
  int found = 0;
  int wrong = 0;
  for (std::uint64_t key = 0; key < 10'000; ++key) {
    found += seen.call("contains", {.key = key}).ok() ? 1 : 0;
    wrong += seen.call("contains", {.key = key + 1'000'000}).ok() ? 1 : 0;
  }
  EXPECT_EQ(found, 10'000);
  EXPECT_NEAR(wrong, 500, 100);  // 4.6 standard deviations of a binomial distribution
  EXPECT_EQ(seen.call("remove", {.key = 1}).status, Status::kConflict);
}

}  // namespace
}  // namespace napkin::structures
