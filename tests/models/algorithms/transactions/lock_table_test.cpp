#include "models/algorithms/transactions/lock_table.h"

#include <cstdint>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace napkin::algorithms {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using Mode = LockTable::Mode;

constexpr std::uint64_t kRowX = 100;
constexpr std::uint64_t kRowY = 200;

TEST(LockTable, SharesALockAmongReadersOnly) {
  LockTable locks;
  EXPECT_TRUE(locks.acquire(1, kRowX, Mode::kShared));
  EXPECT_TRUE(locks.acquire(2, kRowX, Mode::kShared));
  EXPECT_FALSE(locks.acquire(3, kRowX, Mode::kExclusive));
  EXPECT_THAT(locks.holders(kRowX), ElementsAre(1, 2));
  EXPECT_THAT(locks.release_all(1), IsEmpty());
  EXPECT_THAT(locks.release_all(2), ElementsAre(3));
}

TEST(LockTable, LetsNoReaderOvertakeAWriter) {
  LockTable locks;
  locks.acquire(1, kRowX, Mode::kShared);
  EXPECT_FALSE(locks.acquire(2, kRowX, Mode::kExclusive));
  EXPECT_FALSE(locks.acquire(3, kRowX, Mode::kShared));
  EXPECT_FALSE(locks.acquire(4, kRowX, Mode::kShared));
  EXPECT_THAT(locks.release_all(1), ElementsAre(2));
  EXPECT_THAT(locks.release_all(2), ElementsAre(3, 4));
}

TEST(LockTable, LetsAReaderThatWantsToWriteGoFirst) {
  LockTable locks;
  locks.acquire(1, kRowX, Mode::kShared);
  locks.acquire(2, kRowX, Mode::kShared);
  EXPECT_FALSE(locks.acquire(3, kRowX, Mode::kExclusive));
  EXPECT_FALSE(locks.acquire(1, kRowX, Mode::kExclusive));
  EXPECT_THAT(locks.release_all(2), ElementsAre(1));
  EXPECT_TRUE(locks.acquire(1, kRowX, Mode::kShared)) << "it holds more than that";
  EXPECT_THAT(locks.release_all(1), ElementsAre(3));
}

TEST(LockTable, FindsADeadlockAndSparesTheOneThatDidMost) {
  LockTable locks;
  locks.acquire(1, kRowX, Mode::kExclusive);
  locks.acquire(2, kRowY, Mode::kExclusive);
  locks.acquire(2, 300, Mode::kExclusive);
  EXPECT_FALSE(locks.acquire(1, kRowY, Mode::kExclusive));
  EXPECT_EQ(locks.deadlock_victim(1), std::nullopt);
  EXPECT_FALSE(locks.acquire(2, kRowX, Mode::kExclusive));
  EXPECT_EQ(locks.deadlock_victim(2), 1U);
  EXPECT_THAT(locks.release_all(1), ElementsAre(2));
  EXPECT_EQ(locks.deadlock_victim(2), std::nullopt);
}

// Both read, and both want to write what they read: the usual deadlock.
TEST(LockTable, FindsTwoReadersThatWantToWriteAndRollsBackTheNewer) {
  LockTable locks;
  locks.acquire(1, kRowX, Mode::kShared);
  locks.acquire(2, kRowX, Mode::kShared);
  EXPECT_FALSE(locks.acquire(1, kRowX, Mode::kExclusive));
  EXPECT_FALSE(locks.acquire(2, kRowX, Mode::kExclusive));
  EXPECT_EQ(locks.deadlock_victim(2), 2U);
  EXPECT_THAT(locks.release_all(2), ElementsAre(1));
}

TEST(LockTable, ForgetsKeysWithoutLocks) {
  LockTable locks;
  locks.acquire(1, kRowX, Mode::kShared);
  locks.acquire(2, kRowX, Mode::kExclusive);
  locks.release_all(2);
  locks.release_all(1);
  locks.release_all(1);
  EXPECT_EQ(locks.size(), 0U);
}

// Random transactions take random locks. Readers and writers never share a lock, and some
// transaction can always proceed. An undetected deadlock would stop all of them.
TEST(LockTable, NeverStandsStillAndNeverMixesReadersAndWriters) {
  std::mt19937_64 random(5);
  LockTable locks;
  std::map<std::uint64_t, std::map<std::uint64_t, Mode>> held;  // by key, then transaction
  std::map<std::uint64_t, std::pair<std::uint64_t, Mode>> requests;
  std::set<std::uint64_t> running;
  std::uint64_t last = 0;
  std::uint64_t finished = 0;
  std::uint64_t victims = 0;
  const auto hold = [&](std::uint64_t transaction) {
    const auto [key, mode] = requests.at(transaction);
    Mode& now = held[key].try_emplace(transaction, mode).first->second;
    now = mode == Mode::kExclusive ? mode : now;
    for (const auto& [other, other_mode] : held[key]) {
      ASSERT_TRUE(other == transaction || (now == Mode::kShared && other_mode == Mode::kShared));
    }
  };
  const auto end = [&](std::uint64_t transaction) {
    running.erase(transaction);
    for (auto& [key, holders] : held) {
      holders.erase(transaction);
    }
    for (const std::uint64_t granted : locks.release_all(transaction)) {
      hold(granted);
    }
  };
  for (int step = 0; step < 100'000; ++step) {
    while (running.size() < 8) {
      running.insert(++last);
    }
    std::vector<std::uint64_t> ready;
    for (const std::uint64_t transaction : running) {
      if (!locks.is_waiting(transaction)) {
        ready.push_back(transaction);
      }
    }
    ASSERT_FALSE(ready.empty()) << "a deadlock was not found";
    const std::uint64_t chosen = ready[random() % ready.size()];
    if (random() % 5 == 0) {
      end(chosen);
      ++finished;
      continue;
    }
    requests[chosen] = {random() % 10, random() % 2 == 0 ? Mode::kShared : Mode::kExclusive};
    if (locks.acquire(chosen, requests[chosen].first, requests[chosen].second)) {
      hold(chosen);
    }
    while (const auto victim = locks.deadlock_victim(chosen)) {
      end(*victim);
      ++victims;
    }
    ASSERT_FALSE(HasFailure()) << "step " << step;
  }
  EXPECT_GT(finished, 1'000U);
  EXPECT_GT(victims, 1'000U);
}

}  // namespace
}  // namespace napkin::algorithms
