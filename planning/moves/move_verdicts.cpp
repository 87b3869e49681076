#include "planning/moves/move_verdicts.h"

#include <algorithm>
#include <cmath>

#include "planning/faults/trial_window.h"
#include "sim/base/ranges.h"
#include "sim/measure/assessment.h"
#include "sim/measure/pooled_evidence.h"
#include "sim/measure/result_queries.h"

namespace napkin::planning {

namespace {

int urgency_of(const ExpectationResult& one) {
  return one.verdict == Verdict::kMissed ? 2 : one.verdict == Verdict::kInconclusive ? 1 : 0;
}

bool is_missed_in(const RunResult& run, const std::string& objective) {
  const auto* const same = find_in(run.expectations, objective, &ExpectationResult::text);
  return same != nullptr && same->verdict == Verdict::kMissed;
}

/// The failed or slow requests of a stretch, as a multiple of those that the objective allows.
/// Nothing for other objectives.
std::optional<double> allowance_used(const Expectation& objective, const RunResult& run) {
  constexpr int kHalvings = 30;
  const Measure& measure = objective.measure;
  const auto* const operation =
      find_in(run.operations, measure.target.text(), &OperationResult::name);
  if (operation == nullptr || operation->tally.finished() == 0 ||
      symbol_of(objective.comparison).front() != '<') {
    return std::nullopt;
  }
  if (!measure.quantile) {
    return measure.function == "error_rate" && objective.limit.value > 0
               ? std::optional(operation->tally.error_ratio() / objective.limit.value)
               : std::nullopt;
  }
  const Evidence evidence = operation->evidence();
  double good = 0;
  for (int step = 1; step <= kHalvings; ++step) {
    const double more = good + std::ldexp(1, -step);
    good = latency_at(more, evidence) <= objective.limit.value ? more : good;
  }
  return (1 - good) / (1 - *measure.quantile);
}

/// A count, or a lag as long as the stretch, would have grown in the time that was skipped.
ExpectationResult with_growth(const Measure& measure,
                              ExpectationResult judged,
                              const RunResult& copy,
                              double seconds) {
  const double seen = to_seconds(copy.measured());
  const double value = judged.value.value_or(0);
  const bool grows =
      measure.kind == QuantityKind::kDuration
          ? measure.info.source != MeasureSource::kRequests && value > 1e9 * seen / 2
          : measure.kind == QuantityKind::kCount && (measure.info.pooling == Pooling::kTotal ||
                                                     (measure.info.pooling == Pooling::kLatest &&
                                                      measure.info.rule <= LevelRule::kOutcome));
  if (grows && seconds > seen && value > 0 && value <= judged.limit &&
      value * seconds / seen >= judged.limit) {
    judged.verdict = Verdict::kInconclusive;
    judged.reason = "it grows with the time, and may reach the limit in the part that was skipped";
  }
  return judged;
}

}  // namespace

bool MoveCalendar::meets_copy(const Measure& measure) const {
  return to_seconds(measure.window.start.value_or(Time{0})) < switched &&
         to_seconds(measure.window.end.value_or(kTimeMax)) > start;
}

bool MoveCalendar::is_unfinished_for(const Measure& measure) const {
  const double end = measure.window.end ? to_seconds(*measure.window.end) : run_end;
  return start < end && end < (measure.function == "moving" ? ended : switched);
}

bool is_on_end_state(const Expectation& objective) {
  const MeasureInfo& info = objective.measure.info;
  return covers_outage(objective.measure) ||
         (info.pooling == Pooling::kLatest &&
          (info.rule <= LevelRule::kOutcome || objective.comparison == Comparison::kEqual));
}

ExpectationResult judge_over_move(const Expectation& objective,
                                  std::size_t index,
                                  const MoveStretches& stretches,
                                  const MoveCalendar& calendar) {
  const Measure& measure = objective.measure;
  const double end = measure.window.end ? to_seconds(*measure.window.end) : calendar.run_end;
  const double seconds =
      (std::isfinite(calendar.switched) ? calendar.switched : end) - calendar.start;
  ExpectationResult worst =
      with_growth(measure, stretches.copy.expectations.at(index), stretches.copy, seconds);
  // An objective without an end also speaks of a change that begins after the written run.
  if (end <= calendar.start && (measure.window.end || is_on_end_state(objective))) {
    return stretches.before.expectations.at(index);
  }
  if (is_on_end_state(objective)) {
    if (!covers_outage(measure) && stretches.early && calendar.is_unfinished_for(measure)) {
      return stretches.early->expectations.at(index);
    }
    if (end >= calendar.ended && !stretches.after) {
      worst.verdict = Verdict::kInconclusive;
      worst.reason = "the simulated cut-over did not end";
    }
    const ExpectationResult& at_end = end >= calendar.ended && stretches.after
                                          ? stretches.after->expectations.at(index)
                                      : end >= calendar.switched && !stretches.cut_over.empty()
                                          ? stretches.cut_over.back().expectations.at(index)
                                          : worst;
    // A count of requests also includes the part of the copy that was skipped.
    const bool is_total = measure.info.source == MeasureSource::kRequests;
    return is_total && urgency_of(worst) > urgency_of(at_end) ? worst : at_end;
  }
  if (!calendar.meets_copy(measure) && stretches.after) {
    return stretches.after->expectations.at(index);
  }
  if (measure.window.end && end < calendar.switched) {
    return worst;
  }
  const auto add = [&](const RunResult& run) {
    worst = urgency_of(run.expectations.at(index)) > urgency_of(worst) ? run.expectations[index]
                                                                       : worst;
  };
  // The cut-over happens once, so its requests count as a part of those of the whole move.
  double used = allowance_used(objective, stretches.copy).value_or(HUGE_VAL);
  for (const RunResult& run : stretches.cut_over) {
    used += allowance_used(objective, run).value_or(HUGE_VAL) *
            std::min(to_seconds(run.measured()) / seconds, 1.0);
  }
  if (used > 1) {
    std::ranges::for_each(stretches.cut_over, add);
  }
  if (stretches.after) {
    add(*stretches.after);
  }
  return worst;
}

bool fails_afterwards(const MoveStretches& seen,
                      const std::vector<Expectation>& objectives,
                      Time switched) {
  constexpr Duration kUncertain = 2s;  // the start of an overload
  if (seen.copy.notices.find(NoticeCode::kLaterOverload) != nullptr) {
    return true;
  }
  if (!seen.after ||
      (!seen.copy.overloads.empty() && seen.copy.overloads.front().since + kUncertain < switched)) {
    return false;  // the backlog of the copy may outlast it
  }
  const RunResult& after = *seen.after;
  return verdict_of(assess(after), Standard::kLoadTest) == Verdict::kMissed ||
         std::ranges::any_of(objectives, [&after](const Expectation& one) {
           const MeasureSource source = one.measure.info.source;
           return (source == MeasureSource::kRequests || source == MeasureSource::kResource) &&
                  !one.measure.window.end && is_missed_in(after, one.text);
         });
}

bool misses_only_at_cut_over(const MoveStretches& seen,
                             const std::vector<ExpectationResult>& judged) {
  return seen.after && std::ranges::any_of(judged, [&](const ExpectationResult& one) {
           const auto misses = [&one](const RunResult& run) { return is_missed_in(run, one.text); };
           return one.verdict == Verdict::kMissed && !misses(seen.copy) && !misses(*seen.after) &&
                  std::ranges::any_of(seen.cut_over, misses);
         });
}

bool speaks_against_rate(const ExpectationResult& objective) {
  constexpr double kFarBelow = 0.5;
  return objective.verdict == Verdict::kMissed ||
         (objective.verdict == Verdict::kInconclusive &&
          (objective.invalid || used_of_limit(objective).value_or(1) > kFarBelow));
}

}  // namespace napkin::planning
