#include "sim/measure/verdicts.h"

#include <algorithm>
#include <cmath>
#include <filesystem>

#include <fmt/format.h>

#include "sim/measure/pooled_evidence.h"
#include "sim/measure/whole_window.h"
#include "sim/stats/analysis/clusters.h"

namespace napkin {

namespace {

std::optional<double> finite(const std::optional<double>& value) {
  return value && std::isfinite(*value) ? value : std::nullopt;
}

/// The measured value with its interval. An infinite value (failed requests) becomes an empty one.
/// An interval of zero width is left out. No measure is negative, so an interval ends at 0.
template <class Result>
void write_value(const Estimate& measured, Result& result) {
  result.value = finite(measured.value);
  result.failed = measured.value && std::isinf(*measured.value);
  if (measured.has_interval() && *measured.lowest < *measured.highest) {
    result.lowest = finite(measured.lowest);
    result.highest = finite(measured.highest);
    if (result.lowest && result.value && *result.value >= 0) {
      result.lowest = std::max(*result.lowest, 0.0);
    }
  }
}

/// The share of failed requests, to show next to a latency. A percentile of all requests already
/// counts them, so there it is shown only if the objective is missed.
std::string note_on_failures(const Measure& measure, double failed_share, bool missed) {
  const bool is_latency =
      measure.info.source == MeasureSource::kRequests && measure.kind == QuantityKind::kDuration;
  const bool counts_them = measure.quantile && !measure.successful_only;
  if (!is_latency || failed_share == 0 || (counts_them && !missed)) {
    return {};
  }
  return fmt::format("{} of {} failed{}",
                     value_text(QuantityKind::kRatio, failed_share),
                     measure.target.text(),
                     counts_them ? "" : ", which this objective does not count");
}

/// The factor by which a run must be longer for its interval to end before the limit. The width
/// shrinks with the square root of the length; if nothing was observed, with the length itself.
double times_longer(const Estimate& measured, double limit) {
  constexpr double kUnknown = 4;
  constexpr double kMost = 1e6;
  if (!measured.value) {
    return 0;  // nothing happened that could be measured
  }
  if (!measured.has_interval()) {
    return measured.times_longer;
  }
  const double value = *measured.value;
  const double width = limit > value ? *measured.highest - value : value - *measured.lowest;
  const double ratio = width / std::abs(limit - value);
  const double times = value == 0 ? ratio : ratio * ratio;
  return std::isfinite(times) ? std::clamp(1.2 * times, 1.5, kMost) : kUnknown;
}

/// "a run of about 20min would decide".
std::string deciding_length(double times, const Estimate& measured, const RunResult& result) {
  if (measured.needs_replications) {
    return {};  // a longer run would not help
  }
  if (times > 0 && !result.steady && result.replications < kReplicationsMin) {
    // This interval takes the planned changes for noise, so its width predicts nothing.
    return fmt::format("try {} replications", kReplicationsMin);
  }
  const double seconds =
      times * static_cast<double>(result.measured().count()) * 1e-9 * result.replications;
  constexpr double kLongest = 1e9;
  if (times == 0 || seconds <= 0 || seconds > kLongest) {
    return {};
  }
  if (!result.steady) {  // a longer run would only thin out a fault or a spike
    return fmt::format("about {:.0f} replications would decide",
                       std::ceil(times * result.replications));
  }
  return fmt::format(
      "a run of about {} would decide",
      value_text(QuantityKind::kDuration, std::ceil(seconds + to_seconds(result.warm_up)) * 1e9));
}

/// True for a state at the end that should be small, such as the writes at risk. No run may
/// exceed its limit, so the largest value counts, and one run can decide.
bool limits_each_run(const Expectation& expectation) {
  const bool is_upper_limit = expectation.comparison == Comparison::kLess ||
                              expectation.comparison == Comparison::kLessOrEqual;
  const MeasureInfo& measure = expectation.measure.info;
  return is_upper_limit && measure.pooling == Pooling::kLatest &&
         measure.direction == Direction::kLowerIsBetter;
}

/// The value that the limit applies to. An obvious value is a fact of these runs, and has no
/// interval.
Estimate judged_value(const Expectation& expectation, const PooledEvidence& evidence) {
  const Estimate measured =
      extreme_of_level(evidence, expectation.comparison)
          .value_or(limits_each_run(expectation) ? evidence.extreme() : evidence.estimate());
  const bool is_obvious = measured.value &&
                          judge(expectation, measured).verdict == Verdict::kInconclusive &&
                          evidence.is_obviously_below(expectation.limit.value).has_value();
  return is_obvious ? Estimate{measured.value, measured.value, measured.value} : measured;
}

/// More requests would not narrow the interval of a run whose load or system changes.
std::string blurred_text(const Expectation& expectation, const Estimate& measured) {
  const QuantityKind kind = expectation.measure.kind;
  const std::string lowest = value_text(kind, std::max(*measured.lowest, 0.0));
  return "too few runs to tell chance from the changes within a run: the true value may be " +
         (std::isinf(*measured.highest)
              ? lowest + " or more"
              : "anywhere from " + lowest + " to " + value_text(kind, *measured.highest));
}

std::string both_reasons(const std::string& one, const std::string& other) {
  return one.empty() || other.empty() ? one + other : one + "; " + other;
}

}  // namespace

SourcePosition position_of(const Mark& mark) {
  return {std::filesystem::path(mark.file()).filename().string(),
          static_cast<int>(mark.line),
          static_cast<int>(mark.column)};
}

void judge_expectations(const std::vector<Expectation>& expectations,
                        std::span<const RunResult> replications,
                        RunResult& result,
                        double confidence) {
  for (const Expectation& expectation : expectations) {
    const PooledEvidence evidence(replications, expectation.measure, confidence);
    const Estimate measured = judged_value(expectation, evidence);
    const Judgement by_interval = judge(expectation, measured);
    const Judgement judgement = for_whole_window(expectation, evidence, by_interval);
    ExpectationResult judged;
    judged.text = expectation.text;
    judged.position = position_of(expectation.mark);
    judged.comparison = symbol_of(expectation.comparison);
    judged.limit = expectation.limit.value;
    judged.unit = unit_of(expectation.measure.kind);
    judged.verdict = judgement.verdict;
    judged.times_longer = by_interval.verdict == Verdict::kInconclusive
                              ? times_longer(measured, expectation.limit.value)
                              : 0;
    const bool is_blurred =
        judged.times_longer > 0 && measured.has_interval() && evidence.takes_changes_for_noise();
    judged.reason = both_reasons(
        both_reasons(is_blurred ? blurred_text(expectation, measured) : judgement.reason,
                     deciding_length(judged.times_longer, measured, result)),
        note_on_failures(
            expectation.measure, evidence.failed_share(), judgement.verdict == Verdict::kMissed));
    write_value(measured, judged);
    judged.measure = expectation.name;
    if (judged.failed && judged.verdict == Verdict::kMissed && evidence.failed_share() > 0) {
      judged.failed_share = evidence.failed_share();
    }
    if (demands_equality(expectation.comparison)) {
      judged.lowest.reset();  // the value decides
      judged.highest.reset();
    }
    result.expectations.push_back(std::move(judged));
  }
}

std::optional<double> value_in(const RunResult& replication, const Expectation& expectation) {
  const PooledEvidence evidence(std::span(&replication, 1), expectation.measure);
  const std::optional<Estimate> level = extreme_of_level(evidence, expectation.comparison);
  return level ? level->value : evidence.value();
}

void add_spreads(const std::vector<Expectation>& expectations,
                 std::span<const RunResult> replications,
                 RunResult& result) {
  // The runs of a steady system differ by noise alone, which the interval describes.
  if (result.steady || replications.size() < 2) {
    return;
  }
  for (std::size_t index = 0; index < expectations.size(); ++index) {
    const Expectation& expectation = expectations[index];
    RunSpread spread;
    for (std::size_t run = 0; run < replications.size(); ++run) {
      if (const std::optional<double> value = value_in(replications[run], expectation)) {
        spread.lowest = spread.runs == 0 ? *value : std::min(spread.lowest, *value);
        spread.highest = spread.runs == 0 ? *value : std::max(spread.highest, *value);
        ++spread.runs;
        spread.missed +=
            judge(expectation, {value, value, value}).verdict == Verdict::kMet ? 0U : 1U;
      }
    }
    if (spread.missed > 0 && spread.missed < spread.runs) {
      result.expectations.at(index).spread = spread;
    }
  }
}

void judge_claims(const std::vector<Claim>& claims,
                  std::span<const RunResult> replications,
                  RunResult& result) {
  for (const Claim& claim : claims) {
    Estimate measured{claim.estimated, claim.estimated, claim.estimated};
    double failed_share = 0;
    if (!claim.estimated) {
      const PooledEvidence evidence(replications, claim.measure);
      const Comparison comparison =
          claim.relation == ClaimRelation::kAtMost    ? Comparison::kLessOrEqual
          : claim.relation == ClaimRelation::kAtLeast ? Comparison::kGreaterOrEqual
                                                      : Comparison::kEqual;
      measured = extreme_of_level(evidence, comparison).value_or(evidence.estimate());
      failed_share = evidence.failed_share();
    }
    const ClaimJudgement judgement = judge(claim, measured);
    ClaimResult judged;
    judged.says = claim.says;
    judged.source = claim.from;
    judged.measure = claim.estimated ? "estimate: " + claim.estimate : to_text(claim.measure);
    judged.position = position_of(claim.node.mark());
    judged.relation = name_of(claim.relation);
    judged.claimed = claim.value.value;
    judged.tolerance = tolerance_of(claim);
    judged.unit = unit_of(claim.measure.kind);
    judged.verdict = judgement.verdict;
    judged.times_longer = judgement.verdict == ClaimVerdict::kInconclusive
                              ? times_longer(measured, edge_of(claim, measured))
                              : 0;
    judged.reason = both_reasons(
        both_reasons(judgement.reason, deciding_length(judged.times_longer, measured, result)),
        note_on_failures(claim.measure, failed_share, judgement.verdict == ClaimVerdict::kRefuted));
    judged.known = claim.known;
    judged.is_estimated = claim.estimated.has_value();
    write_value(measured, judged);
    result.claims.push_back(std::move(judged));
  }
}

}  // namespace napkin
