#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/stats/analysis/cluster_ratio.h"
#include "sim/stats/estimate.h"
#include "sim/stats/histogram.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// The measurements of one operation over all replications, with confidence intervals.
///
/// Consecutive requests wait in the same queue, so they are not independent, and textbook intervals
/// are far too narrow. Here an observation is a *cluster*: a replication, or an interval of one.
/// Intervals are used while there are few replications and the system does not change; they are
/// long enough to be nearly independent. Every property is a ratio of sums over clusters, with
/// Student's interval. The interval is withheld, with the reason, if the clusters contain too
/// little data, depend on each other, or drift.
///
/// Sources: Law, "Simulation modeling and analysis", 5th ed., chapter 9 (batch means,
/// replications); Cochran, "Sampling techniques", 3rd ed., chapter 6 (ratios); Woodruff,
/// "Confidence intervals for medians and other position measures", JASA 47, 1952 (percentiles).
class ClusteredOperation {
 public:
  /// `confidence` is the confidence level, above 0 and below 1. Requires: at least one replication,
  /// and equal measured times.
  ClusteredOperation(std::span<const RunResult> replications,
                     std::string_view operation,
                     double confidence = 0.95);

  /// Whether any replication has this operation.
  [[nodiscard]] bool found() const { return found_; }

  /// The mean latency of completed requests, in nanoseconds.
  [[nodiscard]] Estimate mean() const;
  /// The percentile over all finished requests; a failed request counts as slower than any other.
  /// Has no value if too many requests failed. Requires: 0 < quantile < 1.
  [[nodiscard]] Estimate quantile(double quantile) const;

  /// Completed requests per second.
  [[nodiscard]] Estimate rate() const;

  /// The share of failed requests among finished ones.
  [[nodiscard]] Estimate error_ratio() const;

 private:
  /// The measurements in one interval of a replication.
  struct Stretch {
    Histogram latency{3};
    std::int64_t failed = 0;
    double seconds = 0;
  };

  /// The data that a confidence interval requires.
  struct Demand {
    double worth = 0;   // number of independent observations in the clusters
    double needed = 0;  // required number of independent observations
    std::string_view of_what = "requests";
    double highest_possible = std::numeric_limits<double>::max();
  };

  void add_replication(const RunResult& replication, std::string_view operation);

  [[nodiscard]] bool has_clusters() const;
  [[nodiscard]] ClusterRatio ratio_of_mean() const;
  /// The number of independent observations for the mean.
  [[nodiscard]] double worth_of_mean(const ClusterRatio& ratio) const;
  /// `together` intervals of a replication form a cluster.
  template <class Amount, class Size>
  [[nodiscard]] ClusterRatio ratio_of(std::size_t together, Amount amount, Size size) const;

  /// The value without an interval, and the reason if no interval is possible.
  [[nodiscard]] Estimate judged(double value,
                                const ClusterRatio& ratio,
                                const Demand& demand) const;
  /// The ratio as the value, with its interval.
  [[nodiscard]] Estimate with_interval(const ClusterRatio& ratio, const Demand& demand) const;

  double confidence_;
  bool steady_;
  bool skips_;
  bool warmed_up_;         // according to the warm-up rule
  std::size_t stretches_;  // of each replication
  bool found_ = false;
  std::string mean_withheld_;  // see OperationResult
  std::vector<Stretch> all_;   // replication by replication, in order of time
  Histogram latency_{3};       // of all
  std::int64_t failed_ = 0;    // of all
};

/// The minimum number of replications for an interval over replications.
inline constexpr std::size_t kReplicationsMin = 5;

}  // namespace napkin
