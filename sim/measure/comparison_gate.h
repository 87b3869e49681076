// The default gate of a comparison. It has three outcomes, because a run can be too short to show
// that a value is worse, and too short to show that it is not.
#pragma once

#include <string>
#include <vector>

#include "sim/measure/comparison.h"
#include "sim/stats/verdict.h"

namespace napkin {

/// A value fails the gate if it is certainly worse, by more than this share of the first result.
inline constexpr double kWorseMax = 0.05;

/// The gate passes only if it is certain that no main value is worse by this share.
inline constexpr double kExcludedChange = 0.2;

struct GateVerdict {
  Verdict verdict = Verdict::kInconclusive;
  std::vector<std::string> failed{};     ///< names of values
  std::vector<std::string> undecided{};  ///< names of values
  double times_longer = 0;  ///< about how much more data would decide; 0 if that is not known
};

/// The main values are the mean, p50, p99, rate and error rate of each operation, the named ones,
/// and those of each event. Other values can fail the gate. They leave it undecided only if they
/// look much worse and have no interval.
[[nodiscard]] GateVerdict judge_changes(const std::vector<Change>& changes);

/// The same for one value of the table `all`.
[[nodiscard]] GateVerdict judge_change(const Change& change, const std::vector<Change>& all);

/// How much more data would move an end of the interval of `change` across `limit`.
[[nodiscard]] double times_to_decide(const Estimate& change, double limit);

}  // namespace napkin
