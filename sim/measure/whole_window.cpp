#include "sim/measure/whole_window.h"

#include <utility>

#include <fmt/format.h>

namespace napkin {

namespace {

bool is_upper_limit(Comparison comparison) {
  return comparison == Comparison::kLess || comparison == Comparison::kLessOrEqual;
}

bool is_met_by(const Expectation& objective, double value) {
  return judge(objective, {value, value, value}).verdict == Verdict::kMet;
}

Judgement for_level(const Expectation& objective,
                    const LevelRange& level,
                    const std::optional<Estimate>& extreme,
                    Judgement judgement) {
  const QuantityKind kind = objective.measure.kind;
  const bool is_met = judgement.verdict == Verdict::kMet;
  if (!extreme) {
    if (is_met && !(is_met_by(objective, level.lowest) && is_met_by(objective, level.highest))) {
      judgement.reason = fmt::format("at the end; before, it was between {} and {}",
                                     value_text(kind, level.lowest),
                                     value_text(kind, level.highest));
    }
    return judgement;
  }
  const bool is_highest = is_upper_limit(objective.comparison) || level.rule == LevelRule::kBacklog;
  judgement.reason = fmt::format("this is its {} value, sampled every {}",
                                 is_highest ? "highest" : "lowest",
                                 value_text(QuantityKind::kDuration, level.step_ns));
  if (is_met && kind == QuantityKind::kDuration && level.highest > 0 &&
      !is_met_by(objective, level.highest + level.step_ns)) {
    return {Verdict::kInconclusive, judgement.reason + ", may pass the limit in between"};
  }
  return judgement;
}

}  // namespace

std::optional<Estimate> extreme_of_level(const PooledEvidence& evidence, Comparison comparison) {
  const std::optional<LevelRange>& level = evidence.level();
  if (!level || level->rule == LevelRule::kOutcome || demands_equality(comparison)) {
    return std::nullopt;
  }
  if (is_upper_limit(comparison) || level->rule == LevelRule::kBacklog) {
    return Estimate{level->highest, level->highest, level->highest};
  }
  if (level->rule == LevelRule::kSupply) {
    return Estimate{level->lowest, level->lowest, level->lowest};
  }
  return std::nullopt;
}

bool stays_missed(const Expectation& objective, const PooledEvidence& evidence, double covered) {
  const Measure& measure = objective.measure;
  const double limit = objective.limit.value;
  const bool is_upper = is_upper_limit(objective.comparison);
  if (const std::optional<LevelRange>& level = evidence.level()) {
    return extreme_of_level(evidence, objective.comparison) &&
           (is_upper || level->rule == LevelRule::kSupply);
  }
  const double value = evidence.value().value_or(limit);
  const bool is_too_high =
      is_upper || (objective.comparison == Comparison::kEqual && value > limit);
  switch (evidence.pooling()) {
    case Pooling::kTotal:
    case Pooling::kHighest:
      return is_too_high;
    case Pooling::kLowest:
      return !is_upper && value <= limit;
    case Pooling::kQuantile:
      return is_upper && covered * evidence.share_beyond(limit) > 1 - *measure.quantile;
    case Pooling::kRatio:
      // The rest of the window can dilute a share, but not remove it.
      return is_too_high &&
             (limit == 0 || (measure.kind == QuantityKind::kRatio && covered * value > limit));
    case Pooling::kLatest:
      return false;
  }
  return false;
}

Judgement for_whole_window(const Expectation& objective,
                           const PooledEvidence& evidence,
                           Judgement judgement) {
  if (const std::optional<LevelRange>& level = evidence.level()) {
    return for_level(
        objective, *level, extreme_of_level(evidence, objective.comparison), std::move(judgement));
  }
  if (judgement.verdict != Verdict::kMet) {
    return judgement;
  }
  if (evidence.is_final_value() && !objective.measure.at_end &&
      is_upper_limit(objective.comparison)) {
    return {Verdict::kMet, "the value at the end of the window"};
  }
  const std::optional<double> worst = evidence.worst_case();
  if (worst && !is_met_by(objective, *worst)) {
    const bool are_requests = objective.measure.info.source == MeasureSource::kRequests;
    return {Verdict::kInconclusive,
            fmt::format(
                "{} at the end could decide: {}; {}",
                are_requests ? "requests that hang" : "checks that are open",
                evidence.unjudged(),
                objective.measure.window.end ? "widen the window" : "make run.duration longer")};
  }
  return judgement;
}

}  // namespace napkin
