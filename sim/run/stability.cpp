#include "sim/run/stability.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/base/units.h"

namespace napkin {

namespace {

/// True for an objective that says how many requests may be rejected.
bool limits_rejections(const Expectation& objective) {
  return is_among(objective.measure.function,
                  "error_rate availability failed completed rate throughput dropped");
}

/// Nobody waits for a one-way message, so an objective on other requests cannot see its loss.
bool sees_rejections(const ScenarioPlan& plan, const RunResult& result, const Overload& overload) {
  const auto* const part = find_in(result.components, overload.component, &ComponentResult::name);
  const bool drops = part != nullptr && part->one_way.failed_total() > 0;
  return std::ranges::any_of(plan.expectations, [&](const Expectation& objective) {
    const auto* const own =
        find_in(result.operations, objective.name.target, &OperationResult::name);
    return limits_rejections(objective) &&
           (!drops || own == nullptr || own->tally.error_ratio() > 0);
  });
}

}  // namespace

bool demands_bad_value(const Expectation& objective) {
  const Direction direction = objective.measure.info.rule == LevelRule::kBacklog
                                  ? Direction::kLowerIsBetter
                                  : objective.measure.info.direction;
  const char sign = symbol_of(objective.comparison).front();
  return (sign == '>' && direction == Direction::kLowerIsBetter) ||
         (sign == '<' && direction == Direction::kHigherIsBetter);
}

bool expects_overload(const ScenarioPlan& plan) {
  return !plan.claims.empty() || std::ranges::any_of(plan.expectations, demands_bad_value);
}

/// An overload that sheds its excess has the same verdicts in a longer run.
bool is_described(const ScenarioPlan& plan, const RunResult& result, const Overload& overload) {
  return expects_overload(plan) ||
         (overload.is_shedding() && sees_rejections(plan, result, overload));
}

void judge_stability(const ScenarioPlan& plan, RunResult& result) {
  const auto is_met = [](const ExpectationResult& one) { return one.verdict == Verdict::kMet; };
  if (!std::ranges::all_of(result.expectations, is_met)) {
    return;
  }
  for (Overload& overload : result.overloads) {
    overload.is_expected = is_described(plan, result, overload);
  }
  if (const Overload* const overload = find_in(result.overloads, false, &Overload::is_expected)) {
    result.expectations.push_back(
        {.text = "the system is stable",
         .position =
             result.expectations.empty() ? SourcePosition{} : result.expectations.front().position,
         .verdict = Verdict::kInconclusive,
         .reason = fmt::format(
             "{} is overloaded at the end, so a longer run may miss the objectives; if this is "
             "intended, add an objective that demands its effect, such as a p99 above a limit",
             overload->address)});
  }
}

}  // namespace napkin
