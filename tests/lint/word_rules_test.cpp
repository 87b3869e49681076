#include <ostream>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/lint/planted.h"

namespace napkin::lint {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::StartsWith;

struct WordExample {
  std::string path;
  std::string code;
};

void PrintTo(const WordExample& example, std::ostream* out) {
  *out << example.path << ": " << example.code;
}

std::vector<std::string> words_found_in(const WordExample& example) {
  return planted(check_words, example.path, "\n" + example.code + "\n");
}

TEST(WordRules, FindAWaitThatAnOperatorMaySkip) {
  for (const char* const code : {"while (a && co_await b()) {",
                                 "if (a() || !co_await b()) {",
                                 "c = a ? co_await b() : false;"}) {
    EXPECT_THAT(words_found_in({"models/a.cpp", code}), ElementsAre(StartsWith("2: co_await")))
        << code;
  }
  EXPECT_THAT(words_found_in({"models/a.cpp", "if (a({1}) &&\n    co_await b()) {"}),
              ElementsAre(StartsWith("3: co_await")));
  EXPECT_THAT(words_found_in({"models/a.cpp", "if (a && b) {\n  co_await c(d ? 1 : 2);\n}"}),
              IsEmpty());
}

class AllowedWord : public testing::TestWithParam<WordExample> {};

class BannedWord : public testing::TestWithParam<WordExample> {};

TEST_P(AllowedWord, IsNotReported) {
  EXPECT_THAT(words_found_in(GetParam()), IsEmpty());
}

TEST_P(BannedWord, IsReportedWithItsLine) {
  EXPECT_THAT(words_found_in(GetParam()), ElementsAre(StartsWith("2: ")));
}

INSTANTIATE_TEST_SUITE_P(
    InCode,
    AllowedWord,
    testing::Values(WordExample{"sim/kernel/x.cpp", "auto x = operand(1);"},
                    WordExample{"sim/kernel/x.cpp", "static_assert(true);"},
                    WordExample{"sim/kernel/x.cpp", "NAPKIN_ASSERT(true);"},
                    WordExample{"sim/kernel/x.cpp", "auto x = napkin::log(2.0);"},
                    WordExample{"sim/kernel/x.cpp", "auto x = std::sqrt(2.0);"},
                    WordExample{"sim/kernel/x.cpp", "using P = std::logic_error;"},
                    WordExample{"sim/kernel/x.cpp", "std::fprintf(stderr, \"x\");"},
                    WordExample{"sim/kernel/x.cpp", "std::snprintf(buffer, 4, \"x\");"},
                    WordExample{"sim/kernel/x.cpp", "f(\"rand() and system_clock\");"},
                    WordExample{"sim/kernel/x.cpp", "// rand() differs between libraries"},
                    WordExample{"models/algorithms/x.cpp", "std::unordered_map<int, int> x;"},
                    WordExample{"cli/x.cpp", "std::cout << std::chrono::steady_clock::now();"},
                    WordExample{"tests/bench/x_bench.cpp", "std::chrono::steady_clock::now();"},
                    WordExample{"tests/sim/x_test.cpp", "auto x = std::log(2.0);"}));

INSTANTIATE_TEST_SUITE_P(
    InCode,
    BannedWord,
    testing::Values(WordExample{"sim/kernel/x.cpp", "auto x = rand();"},
                    WordExample{"sim/kernel/x.cpp", "auto x = std::rand();"},
                    WordExample{"sim/kernel/x.cpp", "std::random_device device;"},
                    WordExample{"tests/sim/x_test.cpp", "std::random_device device;"},
                    WordExample{"sim/kernel/x.cpp", "std::normal_distribution<double> law;"},
                    WordExample{"models/algorithms/x.cpp",
                                "std::uniform_int_distribution law(1, 2);"},
                    WordExample{"models/algorithms/x.cpp", "std::shuffle(a, b, c);"},
                    WordExample{"sim/run/x.cpp", "std::chrono::system_clock::now();"},
                    WordExample{"reports/x.cpp", "std::chrono::steady_clock::now();"},
                    WordExample{"sim/kernel/x.cpp", "auto x = std::log(2.0);"},
                    WordExample{"models/components/x.cpp", "auto x = std::exp(2.0);"},
                    WordExample{"models/algorithms/x.cpp", "auto x = std::pow(2.0, 3.0);"},
                    WordExample{"sim/kernel/x.cpp", "std::unordered_map<int, int> x;"},
                    WordExample{"sim/kernel/x.cpp", "assert(true);"},
                    WordExample{"reports/x.cpp", "std::cout << 1;"},
                    WordExample{"sim/run/x.cpp", "std::printf(\"x\");"},
                    WordExample{"cli/x.cpp", std::string("// FIX") + "ME: finish"}));

TEST(WordRules, SayWhatToWriteInstead) {
  EXPECT_THAT(words_found_in({"sim/kernel/x.cpp", "assert(true);"}),
              ElementsAre("2: assert(: release builds ignore assert; use NAPKIN_ASSERT or "
                          "NAPKIN_CONTRACT"));
}

TEST(WordRules, AHeaderIsGuarded) {
  EXPECT_THAT(planted(check_words, "sim/kernel/x.h", "#pragma once\n"), IsEmpty());
  EXPECT_THAT(planted(check_words, "sim/kernel/x.h", "// #pragma once\n"),
              ElementsAre("1: no #pragma once; add it at the top"));
}

TEST(WordRules, AFileIsNamedInSnakeCase) {
  EXPECT_THAT(planted(check_words, "sim/kernel/two_words.cpp", ""), IsEmpty());
  for (const char* path : {"sim/kernel/TwoWords.cpp", "sim/kernel/two-words.cpp", "sim/x.cc"}) {
    EXPECT_THAT(planted(check_words, path, ""), ElementsAre(StartsWith("1: expected a file name")))
        << path;
  }
}

}  // namespace
}  // namespace napkin::lint
