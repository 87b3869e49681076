#include <set>

#include <gtest/gtest.h>

#include "tests/models/structures/commands.h"

namespace napkin::structures {
namespace {

constexpr std::uint64_t kSevenDigits = 3'521'614'606'208;  // 62^7

TEST(Codes, KeepTheCodeOfAKnownUrl) {
  Tried codes("codes");
  const std::uint64_t code = codes.call("shorten", {.key = 42}).value;
  EXPECT_LT(code, kSevenDigits);
  EXPECT_EQ(codes.call("shorten", {.key = 42}).value, code);
  EXPECT_EQ(codes.call("open", {.key = code}).value, 42);
  EXPECT_EQ(codes.call("open", {.key = code + 1}).status, Status::kNotFound);
}

TEST(Codes, GiveEachUrlItsOwnCodeInSpiteOfCollisions) {
  // 62^2 = 3,844 codes: most of the later URLs collide with a used code.
  Tried codes("codes", "{length: 2}");
  std::set<std::uint64_t> given;
  for (std::uint64_t url = 0; url < 3000; ++url) {
    const std::uint64_t code = codes.call("shorten", {.key = url}).value;
    EXPECT_TRUE(given.insert(code).second) << url;
    EXPECT_EQ(codes.call("open", {.key = code}).value, url);
  }
}

TEST(Codes, RefuseAUrlWhenAllCodesAreTaken) {
  Tried codes("codes", "{length: 1}");
  int refused = 0;
  for (std::uint64_t url = 0; url < 100; ++url) {
    refused += codes.call("shorten", {.key = url}).status == Status::kConflict ? 1 : 0;
  }
  EXPECT_GE(refused, 100 - 62);
  EXPECT_LE(refused, 100 - 50);  // some of the 62 need more than 100 attempts
}

TEST(Codes, ABloomFilterTakesSomeFreeCodesForTakenOnes) {
  Tried codes("codes", "{false_positives: 50%, expected: 100}");
  Tried exact("codes");
  int different = 0;
  for (std::uint64_t url = 0; url < 200; ++url) {
    different +=
        codes.call("shorten", {.key = url}).value != exact.call("shorten", {.key = url}).value;
  }
  EXPECT_GT(different, 20);
  EXPECT_EQ(codes.call("shorten", {.key = 199}).value, codes.call("shorten", {.key = 199}).value);
}

}  // namespace
}  // namespace napkin::structures
