// An undecided objective is called close to its limit only if that is the reason.
#include <memory>
#include <string>
#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/planning/plan_decision.h"
#include "reports/teaching/round_text.h"
#include "sim/measure/expectation.h"

namespace napkin::reports {
namespace {

using testing::EndsWith;

ExpectationResult undecided_error_rate(double value, std::string reason) {
  ExpectationResult objective;
  objective.text = "error_rate(open) < 1%";
  objective.measure.text = "error_rate(open)";
  objective.value = value;
  objective.comparison = "<";
  objective.limit = 0.01;
  objective.unit = "ratio";
  objective.verdict = Verdict::kInconclusive;
  objective.reason = std::move(reason);
  return objective;
}

/// Its reason is the one that a run gives.
ExpectationResult error_rate_near_its_limit() {
  Expectation expectation;
  expectation.measure.kind = QuantityKind::kRatio;
  expectation.limit.kind = QuantityKind::kRatio;
  expectation.limit.value = 0.01;
  return undecided_error_rate(0.01, judge(expectation, Estimate{0.01, 0.009, 0.011}).reason);
}

std::string text_of_undecided_round(const ExpectationResult& objective, bool passes_audit) {
  auto result = std::make_shared<RunResult>();
  result->expectations = {objective};
  result->audit.push_back({.name = "copies of db have the same data", .ok = passes_audit});
  planning::JudgedRound round;
  round.name = "zone";
  round.verdict = Verdict::kInconclusive;
  round.flaw = planning::RoundFlaw::kObjective;
  round.result = std::move(result);
  return round_text(planning::DesignVerdict(), round);
}

std::string text_of_undecided_limit(const ExpectationResult& objective) {
  return limit_text(
      planning::Limit{.verdict = Verdict::kInconclusive, .shortfall = {.unmet = objective}});
}

TEST(UndecidedText, ARoundWithAFailedAuditIsNotJudged) {
  EXPECT_EQ(text_of_undecided_round(undecided_error_rate(1, "the audit failed"), false),
            "Not judged: the audit \"copies of db have the same data\" failed. This is a defect of "
            "napkin, not of the design.");
}

TEST(UndecidedText, ARoundIsTooCloseOnlyIfTheIntervalContainsTheLimit) {
  EXPECT_EQ(text_of_undecided_round(error_rate_near_its_limit(), true),
            "error_rate(open) is too close to its limit to decide. Give the design more reserve.");
  EXPECT_EQ(text_of_undecided_round(undecided_error_rate(0.5, "the value drifts"), true),
            "error_rate(open) < 1% is undecided: the value drifts.");
}

TEST(UndecidedText, AFleetIsTooCloseOnlyIfTheIntervalContainsTheLimit) {
  EXPECT_THAT(text_of_undecided_limit(error_rate_near_its_limit()),
              EndsWith(", which is too close to tell"));
  EXPECT_THAT(text_of_undecided_limit(undecided_error_rate(1, "the audit failed")),
              EndsWith(", which is undecided: the audit failed"));
}

}  // namespace
}  // namespace napkin::reports
