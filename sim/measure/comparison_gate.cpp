#include "sim/measure/comparison_gate.h"

#include <algorithm>
#include <cmath>

#include "sim/measure/measure.h"
#include "sim/random/law_registry.h"

namespace napkin {

namespace {

/// An error rate may always rise by this much, because a share of 0 has no relative change.
constexpr double kErrorRateSlack = 0.001;

bool is_main(const Change& change) {
  const std::string& function = change.measure.function;
  // The mean of a short run has no interval. Its percentiles stand for it.
  return function == "p50" || function == "p99" || function == "rate" || function == "error_rate" ||
         (function == "mean" && change.bounds.has_interval());
}

/// The difference that the gate must exclude, with its sign.
double excluded_difference(const Change& change, double sign) {
  return sign * std::max(kExcludedChange * std::abs(change.first),
                         change.measure.function == "error_rate" ? kErrorRateSlack : 0);
}

/// `sign` is 1 if a higher value is worse, else -1.
bool is_undecided(const Change& change, double sign) {
  const double limit = sign * excluded_difference(change, sign);
  if (change.verdict == ChangeVerdict::kEqual || std::isinf(change.first)) {
    return false;  // the error rate stands for a percentile among failed requests
  }
  if (change.verdict == ChangeVerdict::kUndecided) {
    return is_main(change) || (!percentile_level(change.measure.function) &&
                               sign * (change.second - change.first) > limit);
  }
  return is_main(change) &&
         std::max(sign * *change.bounds.lowest, sign * *change.bounds.highest) > limit;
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

GateVerdict judge_changes(const std::vector<Change>& changes) {
  GateVerdict gate;
  for (const Change& change : changes) {
    const Direction direction = direction_of(change.name);
    const double sign = direction == Direction::kLowerIsBetter ? 1 : -1;
    if (change.verdict == ChangeVerdict::kWorse && change.relative() > kWorseMax) {
      gate.failed.push_back(change.name);
    } else if (direction != Direction::kNeither && is_undecided(change, sign)) {
      gate.undecided.push_back(change.name);
      const double limit = excluded_difference(change, sign);
      const bool looks_worse = sign * change.difference.value.value_or(0) > sign * limit / 2;
      gate.times_longer = std::max(
          gate.times_longer,
          looks_worse ? times_to_decide(change.joint, 0) : times_to_decide(change.bounds, limit));
    }
  }
  gate.verdict = !gate.failed.empty()                         ? Verdict::kMissed
                 : gate.undecided.empty() && !changes.empty() ? Verdict::kMet
                                                              : Verdict::kInconclusive;
  return gate;
}

}  // namespace napkin
