// The intervals are so wide that two equal designs cause a false alarm in at most 1% of the
// comparisons. This 1% is divided among all values, and among the four times that `compare` may add
// replications (Bonferroni). A value that looks over 5% worse leaves the gate undecided if its own
// 99% bound agrees but the wider interval does not, because another seed might fail it. For an
// error rate, a rise that noise could hide matters only above 0.1 percentage points.

#include "sim/measure/comparison_gate.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/measure/measure.h"
#include "sim/random/law_registry.h"

namespace napkin {

namespace {

/// A value may always rise by this much, because one near 0 has no telling relative change.
double slack_of(const Change& change) {
  constexpr double kOfErrorRate = 0.001;
  constexpr double kOfHarmed = 20;  // about the requests that are under way when a server dies
  const std::string& function = change.measure.function;
  return function == "error_rate" ? kOfErrorRate
         : function == kHarmed    ? kOfHarmed
         : function == kOutage    ? static_cast<double>(Duration(kNoticedDelay).count())
                                  : 0;
}

/// `all` has the changes of the table. The events and the calm times have rows of their own, which
/// are less noisy than those of the whole run.
bool is_main(const Change& change, const std::vector<Change>& all) {
  const std::string& function = change.measure.function;
  if (change.is_named || change.is_of_event()) {
    return true;
  }
  const std::string calm = fmt::format("p50({}{})", change.measure.target, kOutsideOutages);
  if (function != "rate" && find_in(all, calm, &Change::name) != nullptr) {
    return false;
  }
  // The mean of a short run has no interval. Its percentiles stand for it.
  return function == "p50" || function == "p99" || function == "rate" || function == "error_rate" ||
         (function == "mean" && change.bounds.has_interval());
}

/// The difference that the gate must exclude, with its sign.
double excluded_difference(const Change& change, double sign) {
  return sign * std::max(kExcludedChange * std::abs(change.first), slack_of(change));
}

/// True if the difference would fail the gate, were it certain.
bool matters(const Change& change) {
  return change.relative() > kWorseMax &&
         (!change.is_of_event() || std::abs(change.second - change.first) > slack_of(change));
}

/// `sign` is 1 if a higher value is worse, else -1.
bool is_undecided(const Change& change, double sign, bool is_main) {
  const double limit = sign * excluded_difference(change, sign);
  if (change.is_unmeasured()) {
    return change.is_named;  // else the error rate stands for it
  }
  if (change.verdict == ChangeVerdict::kEqual || std::isinf(change.first)) {
    return false;
  }
  if (change.verdict == ChangeVerdict::kUndecided) {
    return is_main || (!percentile_level(change.measure.function) &&
                       sign * (change.second - change.first) > limit);
  }
  const auto [best, worst] =
      std::minmax({sign * *change.bounds.lowest, sign * *change.bounds.highest});
  // Another seed would fail a value that is only nearly certain to be worse.
  return is_main && (worst > limit || (best > 0 && matters(change) && best > slack_of(change) / 2));
}

}  // namespace

double times_to_decide(const Estimate& change, double limit) {
  constexpr double kMost = 1e4;
  if (!change.has_interval()) {
    return 0;
  }
  const double reach =
      std::abs((limit > *change.value ? *change.highest : *change.lowest) - *change.value);
  const double ratio = reach / std::abs(limit - *change.value);
  return std::isfinite(ratio) ? std::clamp(1.5 * ratio * ratio, 2.0, kMost) : kMost;
}

GateVerdict judge_change(const Change& change, const std::vector<Change>& all) {
  const Direction direction = direction_of(change.name);
  const double sign = direction == Direction::kLowerIsBetter ? 1 : -1;
  if (change.verdict == ChangeVerdict::kWorse && matters(change)) {
    return {.verdict = Verdict::kMissed, .failed = {change.name}};
  }
  if (direction == Direction::kNeither || !is_undecided(change, sign, is_main(change, all))) {
    return {.verdict = Verdict::kMet};
  }
  const double limit = excluded_difference(change, sign);
  const Estimate& bounds = change.bounds;
  const bool looks_worse =
      sign * change.difference.value.value_or(0) > sign * limit / 2 ||
      (bounds.has_interval() && std::min(sign * *bounds.lowest, sign * *bounds.highest) > 0);
  return {.undecided = {change.name},
          .times_longer =
              looks_worse ? times_to_decide(change.joint, 0) : times_to_decide(bounds, limit)};
}

GateVerdict judge_changes(const std::vector<Change>& changes) {
  GateVerdict gate;
  for (const Change& change : changes) {
    const GateVerdict one = judge_change(change, changes);
    gate.failed = joined(std::move(gate.failed), one.failed);
    gate.undecided = joined(std::move(gate.undecided), one.undecided);
    gate.times_longer = std::max(gate.times_longer, one.times_longer);
  }
  gate.verdict = !gate.failed.empty()                         ? Verdict::kMissed
                 : gate.undecided.empty() && !changes.empty() ? Verdict::kMet
                                                              : Verdict::kInconclusive;
  return gate;
}

}  // namespace napkin
