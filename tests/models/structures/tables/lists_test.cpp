#include <algorithm>
#include <functional>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

TEST(Lists, ReturnTheNewestIdsFirst) {
  Tried inboxes("lists", "{length: 3}");
  for (const std::uint64_t post : {10U, 30U, 20U, 40U}) {
    inboxes.call("add", {.key = 1, .value = post});
  }
  EXPECT_THAT(inboxes.list("newest", {.key = 1}), ElementsAre(40, 30, 20));
  EXPECT_EQ(inboxes.call("newest", {.key = 1}).value, 3);
  EXPECT_THAT(inboxes.list("newest", {.key = 2}), IsEmpty());
}

TEST(Lists, ContainAnIdOnceHoweverOftenItIsAdded) {
  Tried inboxes("lists");
  inboxes.call("add", {.key = 1, .value = 5});
  const std::uint64_t digest = inboxes.digest();
  inboxes.call("add", {.key = 1, .value = 5});
  EXPECT_THAT(inboxes.list("newest", {.key = 1}), ElementsAre(5));
  EXPECT_EQ(inboxes.digest(), digest);
}

TEST(Lists, AreEmptyAfterTheyWereTaken) {
  Tried inboxes("lists", "{length: 4}");
  const std::uint64_t empty = inboxes.digest();
  for (std::uint64_t message = 1; message <= 5; ++message) {  // one more than is kept
    inboxes.call("add", {.key = 1, .value = message});
  }
  EXPECT_THAT(inboxes.list("take", {.key = 1}), ElementsAre(5, 4, 3, 2));
  EXPECT_THAT(inboxes.list("take", {.key = 1}), IsEmpty());
  EXPECT_EQ(inboxes.digest(), empty);
}

TEST(Lists, LoseOneIdAtATime) {
  Tried inboxes("lists");
  const std::uint64_t empty = inboxes.digest();
  inboxes.call("add", {.key = 1, .value = 5});
  inboxes.call("add", {.key = 1, .value = 6});
  EXPECT_TRUE(inboxes.call("remove", {.key = 1, .value = 5}).ok());
  EXPECT_THAT(inboxes.list("newest", {.key = 1}), ElementsAre(6));
  EXPECT_EQ(inboxes.call("remove", {.key = 1, .value = 5}).status, Status::kNotFound);
  inboxes.call("remove", {.key = 1, .value = 6});
  EXPECT_EQ(inboxes.digest(), empty);
}

TEST(Lists, OfAStoreLoseOneIdAtATime) {
  Tried inboxes("lists", "{length: 3, of: posts}", {.rows = 1'000'000});
  const List first = inboxes.list("newest", {.key = 1});
  const std::uint64_t full = inboxes.digest();
  EXPECT_TRUE(inboxes.call("remove", {.key = 1, .value = first[0]}).ok());
  EXPECT_NE(inboxes.digest(), full);
  EXPECT_THAT(inboxes.list("newest", {.key = 1}), ElementsAre(first[1], first[2]));
  EXPECT_EQ(inboxes.call("remove", {.key = 1, .value = first[0]}).status, Status::kNotFound);
  EXPECT_EQ(inboxes.list("newest", {.key = 2}).size(), 3);
}

TEST(Lists, OfAStoreAreFullFromTheStart) {
  Tried inboxes("lists", "{length: 5, of: posts}", {.rows = 1'000'000});
  const List first = inboxes.list("newest", {.key = 1});
  EXPECT_EQ(first.size(), 5);
  EXPECT_TRUE(std::ranges::is_sorted(first, std::greater<>()));
  EXPECT_LT(first.front(), 1'000'000);
  EXPECT_EQ(inboxes.list("newest", {.key = 1}), first);
  EXPECT_NE(inboxes.list("newest", {.key = 2}), first);

  inboxes.call("add", {.key = 1, .value = 2'000'000});
  EXPECT_THAT(inboxes.list("newest", {.key = 1}),
              ElementsAre(2'000'000, first[0], first[1], first[2], first[3]));
  EXPECT_THAT(inboxes.list("take", {.key = 1}), testing::SizeIs(5));
  EXPECT_THAT(inboxes.list("newest", {.key = 1}), IsEmpty());
}

TEST(Lists, AreNotLongerThanTheStoreHasRows) {
  Tried inboxes("lists", "{length: 5, of: posts}", {.rows = 3});
  EXPECT_THAT(inboxes.list("newest", {.key = 1}), ElementsAre(2, 1, 0));
}

}  // namespace
}  // namespace napkin::structures
