#include "sim/measure/expectation.h"

#include <limits>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/yaml/loader.h"

namespace napkin {
namespace {

using ::testing::HasSubstr;

struct ObjectiveReading {
  std::vector<Expectation> expectations;
  std::string messages;
};

ObjectiveReading read(const std::string& text) {
  Diagnostics diagnostics;
  const Node node = load_text(std::make_shared<Source>(Source{"a.yaml", "- " + text}), diagnostics);
  ObjectiveReading reading;
  reading.expectations = read_expectations(node, diagnostics);
  reading.messages = render(diagnostics);
  return reading;
}

Expectation expectation(const std::string& text) {
  const ObjectiveReading reading = read(text);
  EXPECT_EQ(reading.messages, "");
  return reading.expectations.empty() ? Expectation{} : reading.expectations.front();
}

TEST(Expectation, HasAFunctionATargetAComparisonAndALimit) {
  const Expectation result = expectation("p99(send_message) < 200ms");
  EXPECT_EQ(result.measure.function, "p99");
  EXPECT_EQ(result.measure.quantile, 0.99);
  EXPECT_EQ(result.measure.target.text(), "send_message");
  EXPECT_TRUE(result.measure.window.is_whole());
  EXPECT_EQ(result.comparison, Comparison::kLess);
  EXPECT_EQ(result.limit.value, 200e6);
  EXPECT_EQ(result.text, "p99(send_message) < 200ms");
  EXPECT_EQ(result.mark.column, 3U);
}

TEST(Expectation, MayHaveAWindow) {
  EXPECT_EQ(expectation("p99(x, 20s..25s) < 2s").measure.window, (TimeWindow{20s, 25s}));
  EXPECT_EQ(expectation("p99(x, before 20s) < 2s").measure.window, (TimeWindow{std::nullopt, 20s}));
  EXPECT_EQ(expectation("p99( x ,after 1min )<2s").measure.window,
            (TimeWindow{1min, std::nullopt}));
}

TEST(Expectation, KnowsEveryComparison) {
  EXPECT_EQ(expectation("lost(x) <= 0").comparison, Comparison::kLessOrEqual);
  EXPECT_EQ(expectation("lost(x) > 0").comparison, Comparison::kGreater);
  EXPECT_EQ(expectation("lost(x) >= 0").comparison, Comparison::kGreaterOrEqual);
  EXPECT_EQ(expectation("lost(x) == 0").comparison, Comparison::kEqual);
  EXPECT_EQ(expectation("lost(x) != 0").comparison, Comparison::kNotEqual);
}

TEST(Expectation, MeasuresInTheUnitOfItsFunction) {
  EXPECT_EQ(expectation("error_rate(x) < 0.1%").limit.value, 0.001);
  EXPECT_EQ(expectation("utilisation(api[2]) < 80%").limit.value, 0.8);
  EXPECT_EQ(expectation("rate(x) > 90k/s").limit.value, 9e4);
  EXPECT_EQ(expectation("p99.99(x) < 1s").measure.quantile, 0.9999);
  EXPECT_EQ(expectation("conflicts(x) < 3").limit.kind, QuantityKind::kCount);  // of a kind
  EXPECT_EQ(expectation("lost(threads.shard[*].primary) == 0").measure.target.text(),
            "threads.shard[*].primary");
}

TEST(Measure, IsPrintedAsItIsWritten) {
  for (const std::string text : {"p99(send_message)",
                                 "p99.9(x, 20s..25s)",
                                 "lost(api[2], before 1h)",
                                 "rate(x, after 500ms)"}) {
    std::size_t position = 0;
    EXPECT_EQ(to_text(read_measure(text, position)), text);
    EXPECT_EQ(position, text.size());
  }
}

struct ObjectiveCase {
  std::string text;
  std::string place;  // of the mistake, counted with the leading "- "
  std::string expected;
};

class ExpectationMistake : public ::testing::TestWithParam<ObjectiveCase> {};

TEST_P(ExpectationMistake, IsToldAtItsPlace) {
  const std::string messages = read(GetParam().text).messages;
  EXPECT_THAT(messages, HasSubstr("a.yaml:1:" + GetParam().place + ": error: "));
  EXPECT_THAT(messages, HasSubstr(GetParam().expected));
}

INSTANTIATE_TEST_SUITE_P(
    All,
    ExpectationMistake,
    ::testing::Values(ObjectiveCase{"p99(x) < 200", "12", "write 200s or 200ms"},
                      ObjectiveCase{"p99(x) < 5%", "12", "is a ratio, not a duration"},
                      ObjectiveCase{"error_rate(x) < 0.001", "19", "write 0.1%"},
                      ObjectiveCase{"error_rat(x) < 1%", "3", "did you mean \"error_rate\"?"},
                      ObjectiveCase{"p100(x) < 1s", "3", "between p0 and p100"},
                      ObjectiveCase{"p99 < 1s", "7", "a ( is missing here"},
                      ObjectiveCase{"p99(x < 1s", "8", "is not an address"},
                      ObjectiveCase{"p99() < 1s", "7", "the measure has no target"},
                      ObjectiveCase{"p99(2x) < 1s", "7", "is not an address"},
                      ObjectiveCase{"p99(x, soon) < 1s", "10", "write 20s..25s"},
                      ObjectiveCase{"p99(x, 5s..5s) < 1s", "10", "ends before it starts"},
                      ObjectiveCase{"p99(x, 5..6s) < 1s", "10", "write 5s or 5ms"},
                      ObjectiveCase{"p99(x) = 1s", "10", "write =="},
                      ObjectiveCase{"p99(x) 1s", "10", "expected a comparison"},
                      ObjectiveCase{"p99(x) <", "11", "the limit is missing"},
                      ObjectiveCase{"p99(x) < 1s < 2s", "12", "unknown unit"},
                      ObjectiveCase{"'p99(x) < 200'", "13", "write 200s"},
                      ObjectiveCase{"< 5", "3", "expected a measure"},
                      ObjectiveCase{"[a]", "3", "found a list instead of a single value"}));

TEST(Expectation, AMissingListHoldsNone) {
  Diagnostics diagnostics;
  EXPECT_TRUE(read_expectations({}, diagnostics).empty());
  EXPECT_TRUE(diagnostics.empty());
}

TEST(PrecisionGoal, SaysHowExactlyAMeasureHasToBeKnown) {
  Diagnostics diagnostics;
  const auto goal = [&](std::string text) {
    return read_precision_goal(
        load_text(std::make_shared<Source>(Source{"a", std::move(text)}), diagnostics),
        diagnostics);
  };
  EXPECT_EQ(goal("p99(send_message) within 3%")->relative_half_width, 0.03);
  EXPECT_TRUE(diagnostics.empty());
  EXPECT_FALSE(goal("p99(send_message)"));
  EXPECT_FALSE(goal("p99(send_message) within 0%"));
  EXPECT_FALSE(goal("p99(send_message) within 3ms"));
  EXPECT_EQ(diagnostics.count(), 3U);
}

Verdict verdict(const std::string& text, const Estimate& measured) {
  return judge(expectation(text), measured).verdict;
}

/// A value that is known exactly.
Estimate fact(double value) {
  return {.value = value, .lowest = value, .highest = value};
}

constexpr double kInfinite = std::numeric_limits<double>::infinity();

TEST(Judge, MeetsOrMissesByTheValue) {
  EXPECT_EQ(verdict("p99(x) < 200ms", fact(199e6)), Verdict::kMet);
  EXPECT_EQ(verdict("p99(x) < 200ms", fact(200e6)), Verdict::kMissed);
  EXPECT_EQ(verdict("p99(x) <= 200ms", fact(200e6)), Verdict::kMet);
  EXPECT_EQ(verdict("rate(x) > 1k/s", fact(1001)), Verdict::kMet);
  EXPECT_EQ(verdict("rate(x) >= 1k/s", fact(999)), Verdict::kMissed);
  EXPECT_EQ(verdict("lost(x) == 0", fact(0)), Verdict::kMet);
  EXPECT_EQ(verdict("lost(x) == 0", fact(1)), Verdict::kMissed);
  EXPECT_EQ(verdict("lost(x) != 0", fact(1)), Verdict::kMet);
}

TEST(Judge, IsInconclusiveWithoutSamplesOrInterval) {
  const Judgement none = judge(expectation("p99(x) < 1s"), Estimate{});
  EXPECT_EQ(none.verdict, Verdict::kInconclusive);
  EXPECT_EQ(none.reason, "no samples");
  EXPECT_EQ(verdict("p99(x) < 1s", fact(std::numeric_limits<double>::quiet_NaN())),
            Verdict::kInconclusive);
  const Judgement vague = judge(expectation("p99(x) < 1s"),
                                {.value = 1e6, .withheld = "the interval needs 5 replications"});
  EXPECT_EQ(vague.verdict, Verdict::kInconclusive);
  EXPECT_EQ(vague.reason, "the interval needs 5 replications");
}

TEST(Judge, NeedsTheWholeIntervalOnOneSideOfTheLimit) {
  EXPECT_EQ(verdict("p99(x) < 200ms", {195e6, 190e6, 210e6}), Verdict::kInconclusive);
  EXPECT_EQ(verdict("p99(x) < 200ms", {195e6, 190e6, 199e6}), Verdict::kMet);
  EXPECT_EQ(verdict("p99(x) < 200ms", {215e6, 210e6, 219e6}), Verdict::kMissed);
  EXPECT_EQ(judge(expectation("p99(x) < 200ms"), {195e6, 190e6, 210e6}).reason,
            "too close to tell: the true value may be anywhere from 190ms to 210ms");
}

TEST(Judge, DecidesEqualityByTheValueAlone) {
  EXPECT_EQ(verdict("error_rate(x) == 0%", {0, 0, 0.01}), Verdict::kMet);
  EXPECT_EQ(verdict("lost(x) == 0", {2, 0, 4}), Verdict::kMissed);
}

TEST(Judge, FailedRequestsMissEveryUpperLimit) {
  EXPECT_EQ(verdict("p99(x) < 1h", {kInfinite, kInfinite, kInfinite}), Verdict::kMissed);
  EXPECT_EQ(verdict("p99(x) < 1s", {kInfinite, 2e9, kInfinite}), Verdict::kMissed);
  EXPECT_EQ(verdict("p99(x) < 1s", {kInfinite, 5e8, kInfinite}), Verdict::kInconclusive);
  EXPECT_EQ(value_text(QuantityKind::kDuration, kInfinite), "failed");
}

}  // namespace
}  // namespace napkin
