#include <set>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "models/structures/search/search_log.h"
#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

using testing::ElementsAre;
using testing::Ge;
using testing::SizeIs;

std::string typed(std::uint64_t query, std::uint64_t letters) {
  return letters_of(query_prefix(query, letters));
}

TEST(SearchQueries, HaveFourWordsOfFiveLetters) {
  std::set<std::string> texts;
  for (std::uint64_t query = 1; query <= 1000; ++query) {
    const std::uint64_t whole = query_prefix(query, kQueryLetters);
    EXPECT_EQ(query_with(letters_of(whole)), whole);
    texts.insert(letters_of(whole));
  }
  EXPECT_THAT(texts, SizeIs(1000));
  EXPECT_EQ(typed(7, 3), typed(7, 20).substr(0, 3));
  EXPECT_EQ(typed(7, 99), typed(7, 20));
  EXPECT_EQ(typed(7, 0), "");
}

TEST(SearchQueries, NumbersOfPrefixesAreThoseOfTheirLetters) {
  std::map<std::string, std::uint64_t> numbers;
  for (std::uint64_t query = 1; query <= 2000; ++query) {
    for (std::uint64_t letters = 1; letters <= kQueryLetters; ++letters) {
      const std::uint64_t number = query_prefix(query, letters);
      EXPECT_EQ(numbers.try_emplace(letters_of(number), number).first->second, number);
    }
  }
  std::uint64_t before = 0;
  for (const auto& [letters, number] : numbers) {
    if (letters.size() == kQueryLetters) {
      EXPECT_LT(before, number) << letters;
      before = number;
    }
  }
}

TEST(SearchQueries, BeginWithLettersAsOftenAsEnglishWords) {
  double with_t = 0;
  for (std::uint64_t query = 1; query <= 10000; ++query) {
    with_t += typed(query, 1) == "t" ? 1 : 0;
  }
  EXPECT_NEAR(with_t / 10000, 0.16, 0.01);
}

TEST(SearchLog, SuggestsTheMostFrequentQueries) {
  const Law popularity = Law::exponential(200.0);
  SearchLog log({.popularity = popularity, .searches = 5000, .length = 3});
  const auto expect_equal = [&log] {
    for (std::uint64_t query = 1; query < 300; ++query) {
      for (std::uint64_t letters = 0; letters <= kQueryLetters; ++letters) {
        const std::uint64_t prefix = query_prefix(query, letters);
        EXPECT_EQ(log.suggest(prefix), log.suggest_by_count(prefix)) << letters_of(prefix);
      }
    }
  };
  expect_equal();
  log.add({{query_prefix(250, kQueryLetters), 9}, {query_prefix(9999, kQueryLetters), 40}});
  expect_equal();
}

TEST(Suggestions, ChangeWithTheNextRebuild) {
  Tried tries("suggestions", "{logged: 0, rebuild_every: 7d, length: 2}");
  const std::uint64_t letters = query_prefix(5, 4);
  const std::uint64_t query = query_prefix(5, kQueryLetters);
  tries.call("add", {.key = query, .now = 24h});
  EXPECT_THAT(tries.list("suggest", {.key = letters, .now = 167h}), SizeIs(0));
  EXPECT_THAT(tries.list("suggest", {.key = letters, .now = 168h}), ElementsAre(query));
  const Tried copy = tries;
  tries.call("add", {.key = query, .now = 169h});
  EXPECT_NE(copy.digest(), tries.digest());
}

TEST(Suggestions, CanBeCheckedLater) {
  Tried tries("suggestions", "{logged: 100, rebuild_every: 7d}");
  const std::uint64_t letters = query_prefix(5, 4);
  const auto check = [&](const List& list, Duration now) {
    const Content value = Content::of(Arguments{.value = PassedReply{.list = list}});
    return tries.call("check", {.key = letters, .content = value, .now = now}).status;
  };
  const List suggested = tries.list("suggest", {.key = letters});
  EXPECT_EQ(check(suggested, 1h), Status::kOk);
  for (int search = 0; search < 200; ++search) {
    tries.call("add", {.key = query_prefix(5, kQueryLetters), .now = 2h});
  }
  EXPECT_EQ(check(suggested, 167h), Status::kOk);
  EXPECT_EQ(check(suggested, 168h), Status::kConflict) << "there is a new trie";
  EXPECT_EQ(check(tries.list("suggest", {.key = letters, .now = 168h}), 168h), Status::kOk);
}

TEST(Suggestions, ChangeAtOnceIfTheTrieIsNeverRebuilt) {
  Tried tries("suggestions", "{logged: 100, rebuild_every: 0s}");
  const std::uint64_t query = query_prefix(123456, kQueryLetters);
  for (int search = 0; search < 200; ++search) {
    tries.call("add", {.key = query});
  }
  EXPECT_EQ(tries.list("suggest", {.key = query_prefix(123456, 1)}).front(), query);
  EXPECT_THAT(tries.call("suggest", {.key = query_prefix(123456, 1)}).bytes, Ge(kQueryLetters));
}

}  // namespace
}  // namespace napkin::structures
