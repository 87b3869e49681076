#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "sim/schema/formula.h"

namespace napkin {
namespace {

using ::testing::HasSubstr;

std::optional<Quantity> lookup(std::string_view name) {
  if (name == "peak") {
    return Quantity{QuantityKind::kNumber, 5, 0};
  }
  if (name == "send_message.peak") {
    return Quantity{QuantityKind::kRate, 1000, 0};
  }
  return std::nullopt;
}

std::string value(std::string_view text) {
  const Parsed<Quantity> result = evaluate(text, lookup);
  return result ? format_quantity(*result) : "error: " + result.mistake.message;
}

TEST(Expression, FollowsTheUsualOrder) {
  EXPECT_EQ(value("1 + 2 * 3"), "7");
  EXPECT_EQ(value("(1 + 2) * 3"), "9");
  EXPECT_EQ(value("8 / 4 / 2"), "1");
  EXPECT_EQ(value("10 - 2 - 3"), "5");
  EXPECT_EQ(value("-2 * -3"), "6");
  EXPECT_EQ(value("2*peak"), "10");
}

TEST(Expression, CarriesUnits) {
  EXPECT_EQ(value("peak * 100/s"), "500/s");
  EXPECT_EQ(value("send_message.peak / 2"), "500/s");
  EXPECT_EQ(value("send_message.peak * 125B"), "1Mbps");
  EXPECT_EQ(value("100M * 20 / 1d"), "2G/d");
  EXPECT_EQ(value("2ms + 500us"), "2.5ms");
  EXPECT_EQ(value("1 / 4/s"), "250ms");
  EXPECT_EQ(value("10MB / 1Mbps"), "80s");
  EXPECT_EQ(value("6ms / 2ms"), "3");
  EXPECT_EQ(value("$0.02 * 50"), "$1");
  EXPECT_EQ(value("20% * 100"), "20");
  EXPECT_EQ(value("1400 * 1.1"), value("1540"));
}

struct ExpressionCase {
  std::string_view text;
  std::string_view expected;
};

class ExpressionMistake : public ::testing::TestWithParam<ExpressionCase> {};

TEST_P(ExpressionMistake, IsExplained) {
  EXPECT_THAT(value(GetParam().text), HasSubstr("error: " + std::string(GetParam().expected)));
}

INSTANTIATE_TEST_SUITE_P(
    All,
    ExpressionMistake,
    ::testing::Values(ExpressionCase{"", "the expression is incomplete"},
                      ExpressionCase{"1 +", "the expression is incomplete"},
                      ExpressionCase{"1 2", "unexpected \"2\""},
                      ExpressionCase{"(1", "missing )"},
                      ExpressionCase{"1)", "unexpected \")\""},
                      ExpressionCase{"peek", "unknown name \"peek\""},
                      ExpressionCase{"1 / 0", "division by zero"},
                      ExpressionCase{"1ms + 1", "cannot add quantities of different kinds"},
                      ExpressionCase{"1ms + 1B", "cannot add quantities of different kinds"},
                      ExpressionCase{"1ms * 1ms", "the unit of the result is not supported"},
                      ExpressionCase{"200y * 200", "the result is out of range"},
                      ExpressionCase{"5furlong", "unknown unit"},
                      ExpressionCase{"peak/s", "unknown name \"s\""},
                      ExpressionCase{"*", "\"*\" is not a number"}));

TEST(Expression, BoundsItsDepth) {
  EXPECT_THAT(value(std::string(10'000, '(') + "1"), HasSubstr("more than 32 levels"));
  EXPECT_THAT(value(std::string(10'000, '-') + "1"), HasSubstr("more than 32 levels"));
}

RC_GTEST_PROP(Expression, ReadsAnyTextWithoutFail, ()) {
  const auto parts = *rc::gen::container<std::vector<std::string>>(rc::gen::element<std::string>(
      "1", "5ms", "/s", "*", "/", "+", "-", "(", ")", " ", "peak", "x", "%", "$", "e9", "."));
  std::string text;
  for (const std::string& part : parts) {
    text += part;
  }
  const Parsed<Quantity> result = evaluate(text, lookup);
  RC_ASSERT(result.has_value() == result.mistake.message.empty());
}

}  // namespace
}  // namespace napkin
