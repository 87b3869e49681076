#include "models/components/message_queue/partition_log.h"

#include <optional>

#include <gtest/gtest.h>

namespace napkin::components {
namespace {

Message message(std::uint64_t number) {
  return {.request = {.bytes = 100}, .published = 1s, .id = number, .number = number};
}

/// A log with a gap: its leader has dropped the second of three messages.
class PartitionLogWithAGap : public ::testing::Test {
 protected:
  PartitionLogWithAGap() {
    log_.store({.messages = {message(1), std::nullopt, message(3)}});
    log_.flush();
  }

  MessageBook book_{1, {}};
  PartitionLog log_{0, {}, book_};
};

TEST_F(PartitionLogWithAGap, FindsTheMessagesThatItHas) {
  EXPECT_EQ(log_.length(), 3U);
  EXPECT_EQ(log_.find(1)->id, 1U);
  EXPECT_EQ(log_.find(3)->id, 3U);
  EXPECT_FALSE(log_.find(2).has_value());
  EXPECT_FALSE(log_.find(4).has_value()) << "it never had this one";
}

TEST_F(PartitionLogWithAGap, ACrashTakesOnlyWhatIsNotOnTheDisk) {
  log_.store({.from = 3, .messages = {std::nullopt, message(5)}});
  log_.crash(false);
  EXPECT_EQ(log_.end(), 3U);
  EXPECT_TRUE(log_.has_number(3, 1s));
  EXPECT_FALSE(log_.has_number(5, 1s)) << "its publisher may send it again";
  log_.crash(true);
  EXPECT_EQ(log_.end(), 0U);
  EXPECT_FALSE(log_.has_number(3, 1s));
}

TEST_F(PartitionLogWithAGap, AFollowerHasTheSameLog) {
  PartitionLog follower(0, {}, book_);
  follower.store(log_.piece(0, 2));
  EXPECT_EQ(follower.end(), 2U);
  follower.store(log_.piece(1, 2));  // the reply to a repeated fetch
  EXPECT_EQ(follower.end(), 3U);
  EXPECT_FALSE(follower.find(2).has_value());
  EXPECT_TRUE(follower.find(3).has_value());
}

TEST_F(PartitionLogWithAGap, AFollowerThatWasAwayForLongStartsAgain) {
  log_.store({.first = 7, .from = 8, .messages = {message(9)}});
  EXPECT_EQ(log_.first(), 8U);
  EXPECT_EQ(log_.length(), 1U);
  log_.crash(true);
  EXPECT_EQ(log_.first(), 0U);
  log_.store({.messages = {message(1)}});
  EXPECT_EQ(log_.find(1)->id, 1U);
}

TEST(PartitionLog, AnOldLeaderRemovesWhatTheNewOneDoesNotHave) {
  MessageBook book(1, {});
  const auto append = [&book](PartitionLog& log, std::uint64_t term, std::uint64_t number) {
    Message next = message(number);
    book.open(0, term, next);
    log.append(next);
  };
  PartitionLog old(0, {}, book);
  old.lead(1);
  for (std::uint64_t number = 1; number <= 3; ++number) {
    append(old, 1, number);
  }
  PartitionLog follower(0, {}, book);
  follower.follow(old.terms(), old.end());
  follower.store(old.piece(0, 1));
  follower.lead(2);
  append(follower, 2, 4);
  old.follow(follower.terms(), follower.end());
  EXPECT_EQ(old.end(), 1U);
  old.store(follower.piece(1, 10));
  EXPECT_FALSE(old.find(2).has_value());
  EXPECT_TRUE(old.find(4).has_value());
}

}  // namespace
}  // namespace napkin::components
