#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

/// Pays from account 1 to account 2.
Command payment(std::uint64_t transaction, std::int64_t amount) {
  return {.key = transaction,
          .content = Content::of(Arguments{.changes = {{1, -amount}, {2, amount}}})};
}

TEST(Ledger, MovesMoneyOnceHoweverOftenItIsAsked) {
  Tried accounts("ledger", "{start: 100, at_least: 0}");
  EXPECT_TRUE(accounts.call("post", payment(7, 30)).ok());
  EXPECT_TRUE(accounts.call("post", payment(7, 30)).ok());
  EXPECT_EQ(accounts.call("balance", {.key = 1}).value, 70);
  EXPECT_EQ(accounts.call("balance", {.key = 2}).value, 130);
  EXPECT_EQ(accounts.call("post", payment(7, 31)).status, Status::kConflict);
}

TEST(Ledger, RefusesWhatAnAccountDoesNotHave) {
  Tried accounts("ledger", "{start: 100, at_least: 0}");
  EXPECT_EQ(accounts.call("post", payment(7, 101)).status, Status::kConflict);
  EXPECT_TRUE(accounts.call("post", payment(8, 100)).ok());
  EXPECT_EQ(accounts.call("post", payment(9, 1)).status, Status::kConflict);
  EXPECT_EQ(accounts.call("balance", {.key = 2}).value, 200);
}

TEST(Ledger, RefusesTransactionsThatDoNotAddUpToZero) {
  Tried accounts("ledger");
  EXPECT_EQ(accounts.call("post", {.key = 7}).status, Status::kConflict);
  EXPECT_EQ(
      accounts
          .call("post", {.key = 8, .content = Content::of(Arguments{.changes = {{1, -5}, {2, 6}}})})
          .status,
      Status::kConflict);
}

TEST(Ledger, ReversesATransaction) {
  Tried accounts("ledger", "{start: 100}");
  accounts.call("post", payment(7, 30));
  EXPECT_TRUE(accounts.call("reverse", {.key = 8, .value = 7}).ok());
  EXPECT_EQ(accounts.call("balance", {.key = 1}).value, 100);
  EXPECT_EQ(accounts.call("reverse", {.key = 9, .value = 6}).status, Status::kNotFound);
}

}  // namespace
}  // namespace napkin::structures
