#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/measure/measure_table.h"
#include "sim/stats/estimate.h"
#include "sim/stats/operation_windows.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Parts of the names of the values that only a comparison has, see sim/run/compared_values.h.
inline constexpr std::string_view kOutage = "outage";
inline constexpr std::string_view kHarmed = "harmed";
inline constexpr std::string_view kOutsideOutages = ", outside outages";

/// The part of a result that a comparison needs.
struct ComparedResult {
  /// The clusters within the runs, for results with few replications.
  struct Operation {
    std::string name;
    std::vector<OperationWindow> windows;  ///< after the warm-up
    Estimate mean{};                       ///< of the latency, with its interval at 95%
  };

  std::uint64_t seed = 0;
  std::vector<ReplicationResult> replications;
  std::vector<Operation> operations{};
  double measured_seconds = 0;  ///< of one replication
  bool is_steady = true;
};

[[nodiscard]] ComparedResult compared_result(const RunResult& result);

/// The probability that a comparison of equal designs reports any value as worse.
inline constexpr double kFalseAlarms = 0.01;

/// Whether the difference between two results is more than noise.
enum class ChangeVerdict : std::uint8_t {
  kEqual,      ///< the same in every replication
  kNoise,      ///< the joint interval of the difference contains 0
  kWorse,      ///< it does not contain 0, and the second value is worse
  kBetter,     ///< it does not contain 0, and the second value is better
  kChange,     ///< it does not contain 0; the value is neither good nor bad
  kUndecided,  ///< too few replications or clusters for an interval
};

/// "equal", "noise", "worse", "better", "change" or "undecided".
[[nodiscard]] std::string_view to_string(ChangeVerdict verdict);

/// One value in two results.
struct Change {
  std::string name;  ///< "p99(send)"
  std::string unit;
  double first = 0;  ///< mean over replications
  double second = 0;
  Estimate difference;  ///< second minus first, with the interval of this value alone
  ChangeVerdict verdict = ChangeVerdict::kUndecided;
  MeasureName measure{};  ///< the fields of `name`
  /// The difference with an interval so wide that the whole table has kFalseAlarms.
  Estimate joint{};
  /// The same with ends that each hold with 99%, for the proof that a limit is kept.
  Estimate bounds{};
  bool is_named = false;  ///< by an objective or a limit

  /// True for the outage of an event, or the requests that it has harmed.
  [[nodiscard]] bool is_of_event() const {
    return measure.function == kOutage || measure.function == kHarmed;
  }

  /// True for a percentile that falls among failed requests on both sides, at least in some runs.
  [[nodiscard]] bool is_unmeasured() const;

  /// The difference relative to the first value; infinite if that is 0.
  [[nodiscard]] double relative() const;
};

/// Whether a lower or a higher value is better, by the function in the name of a value, such as
/// `p99(send)`: see MeasureInfo.
[[nodiscard]] Direction direction_of(std::string_view name);

/// Whether the replications of both results use common random numbers (equal seeds and replication
/// numbers), so that each is compared with its counterpart.
[[nodiscard]] bool are_paired(const ComparedResult& first, const ComparedResult& second);

/// All values that exist in both results, in the order of the first.
///
/// Paired replications are subtracted from each other, which removes their common noise; others are
/// compared as independent samples. Sources: Law, "Simulation modeling and analysis", 5th ed.,
/// sections 10.2 (paired t, Welch) and 11.2 (common random numbers).
///
/// With fewer than kReplicationsMin replications, spans of time within the runs take their place.
/// The joint intervals follow Bonferroni's inequality, over all values and over the `looks` that
/// the caller may take while it adds replications.
[[nodiscard]] std::vector<Change> compare_results(const ComparedResult& first,
                                                  const ComparedResult& second,
                                                  int looks = 1);

}  // namespace napkin
