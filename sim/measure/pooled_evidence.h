#pragma once

#include <cstddef>   // size_t
#include <cstdint>   // int64_t
#include <optional>  // optional
#include <span>      // span
#include <string>    // string
#include <vector>    // vector

#include "sim/measure/measure.h"
#include "sim/stats/analysis/cluster_ratio.h"
#include "sim/stats/estimate.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// The evidence of all replications about one measure, as one value with its confidence interval.
///
/// Counts and distributions are added up, never averaged. Neighbouring requests wait in the same
/// queue, so they are not independent: the interval follows from the differences between intervals
/// of time (batch means) and between replications. From kReplicationsMin replications on, a system
/// that changes while it is measured is judged by the differences between replications alone.
///
/// A percentile is a statement about a share: p99 is below a limit if at most 1% of the requests
/// were slower. Its interval holds all limits that the observed share does not contradict. A failed
/// request is slower than any limit, so both the value and the ends may be infinite.
///
/// Sources: Law, "Simulation modeling and analysis", 5th ed., chapter 9 (batch means); Korn and
/// Graubard, "Confidence intervals for proportions with small expected number of positive counts
/// estimated from survey data", Survey Methodology 24, 1998 (shares of dependent observations).
class PooledEvidence {
 public:
  PooledEvidence(std::span<const RunResult> replications,
                 const Measure& measure,
                 double confidence = 0.95);

  /// Has no value if there are no samples. The interval of a minimum or maximum has zero width,
  /// because it describes only these replications.
  [[nodiscard]] Estimate estimate() const;

  /// The value of `estimate`, without the work for the interval of a percentile.
  [[nodiscard]] std::optional<double> value() const;

  /// For a few runs of a system that changes by plan. Their periods differ mostly by that change,
  /// which makes the interval far too wide. True or false if the value is below or above the limit
  /// by a factor that chance does not explain; otherwise nothing.
  [[nodiscard]] std::optional<bool> is_obviously_below(double limit) const;

  /// For a percentile: the share of the requests that were slower than the limit, or failed.
  [[nodiscard]] double share_beyond(double limit) const;

  /// True if the interval comes from the parts of a run that differ by plan.
  [[nodiscard]] bool takes_changes_for_noise() const { return has_planned_periods_; }

  /// The largest value of all replications, or the smallest one of a minimum.
  [[nodiscard]] Estimate extreme() const;

  /// Failed requests as a share of those that ended; 0 for a measure that is not about requests.
  [[nodiscard]] double failed_share() const;

  /// The extremes of a level in all replications; nothing for other measures.
  [[nodiscard]] const std::optional<LevelRange>& level() const { return level_; }

  /// True for a state that was read only at the end of its window.
  [[nodiscard]] bool is_final_value() const { return pooling_ == Pooling::kLatest && !level_; }

  [[nodiscard]] Pooling pooling() const { return pooling_; }

  /// Overdue requests and open checks at the end of the window, in all replications.
  [[nodiscard]] std::int64_t unjudged() const { return unjudged_; }

  /// The value if all of them end badly; nothing if they cannot make it worse.
  [[nodiscard]] std::optional<double> worst_case() const;

 private:
  /// A share of dependent observations, and the equivalent number of independent ones.
  struct Share {
    double value = 0;
    double observations = 0;
  };

  void add_replication(const std::vector<Evidence>& intervals, std::size_t clusters);
  [[nodiscard]] ClusterRatio widest_ratio(const std::vector<Cluster>& clusters) const;
  [[nodiscard]] Share share_of(const std::vector<Cluster>& clusters, double at_most) const;

  [[nodiscard]] Estimate ratio() const;
  [[nodiscard]] Estimate quantile() const;
  [[nodiscard]] Estimate with_error_of_jumps(Estimate estimate) const;
  [[nodiscard]] double caution_above(double mean, double reach) const;

  [[nodiscard]] Share share_slower_than(double limit) const;
  [[nodiscard]] double end_of_interval(double value, bool upper) const;
  [[nodiscard]] double independent_requests() const;

  const Measure& measure_;
  Pooling pooling_;
  double confidence_;
  bool changes_;                      // the system changes by plan
  bool has_planned_periods_ = false;  // clusters are periods of a system that changes by plan
  std::size_t per_replication_ = 1;   // clusters of each
  std::vector<Evidence> clusters_;    // replication by replication, in order of time
  Evidence all_;
  std::optional<LevelRange> level_;
  std::int64_t unjudged_ = 0;
  std::int64_t failed_ = 0;  // also where only successful requests count
  std::int64_t finished_ = 0;
  double independent_ = 0;     // requests, for percentiles
  std::string mean_withheld_;  // why the mean has no interval, however long the run; or empty
};

/// A quantile of the latency, in nanoseconds. Failed requests count as slower than all others, open
/// requests with the time they have waited so far. Infinite if too many failed; 0 without requests.
[[nodiscard]] double latency_at(double quantile, const Evidence& evidence);

/// Estimates a measure of the scenario from these replications.
[[nodiscard]] Estimate estimate_measure(std::span<const RunResult> replications,
                                        const Measure& measure,
                                        double confidence = 0.95);

}  // namespace napkin
