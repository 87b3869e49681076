#include "sim/stats/analysis/clusters.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "sim/base/assert.h"
#include "sim/random/math.h"

namespace napkin {

namespace {

/// The number of intervals over all replications: enough to estimate their variance, few enough for
/// each to be long. Percentiles use each interval as a cluster. Means use two, because they are
/// correlated for longer.
constexpr std::size_t kStretchesWanted = 64;
constexpr std::size_t kStretchesOfMean = 2;

/// With fewer independent observations, neither the mean nor its variance is reliable.
constexpr double kWorthMin = 300;

/// The minimum for observations beyond a percentile, or for failures.
constexpr double kWorthBeyondMin = 28;

/// Runs slightly above the minimum tend to underestimate their variance, so their intervals are
/// widened: by this share at the minimum, and by a power of the distance above it. Both values come
/// from experiments with M/M/1 queues (scripts/renew coverage), not from theory.
struct Caution {
  double share;
  double power;
};

constexpr Caution kCautionOfMean{.share = 0.3, .power = 2};
constexpr Caution kCautionBeyond{.share = 0.1, .power = 6};

/// The limit of the correlation between neighbouring clusters; independent ones exceed it in one of
/// a thousand runs.
constexpr double kCorrelationMax = 0.55;

/// The limit of the drift from earlier to later clusters; chance exceeds it in one of a thousand
/// runs.
constexpr double kDriftMax = 3.5;

/// How many times longer to run if there is no better estimate.
constexpr double kTimesLonger = 4;

std::size_t stretches_for(std::size_t replications, bool steady) {
  return steady ? (kStretchesWanted + replications - 1) / replications : 1;
}

/// A short remainder at the end belongs to the window before it.
std::size_t whole_windows(const Windows& windows, std::chrono::nanoseconds until) {
  const auto measured = (until - windows.begin_of(0)).count();
  const auto width = windows.width().count();
  return static_cast<std::size_t>(std::max<std::int64_t>(1, (measured + width / 2) / width));
}

bool has_skipped(std::span<const RunResult> replications) {
  return std::ranges::any_of(replications,
                             [](const RunResult& one) { return one.skipping.skipped > 0s; });
}

double wider_by(const Caution& caution, double needed, double worth) {
  return 1 + caution.share * math::pow(needed / worth, caution.power);
}

}  // namespace

ClusteredOperation::ClusteredOperation(std::span<const RunResult> replications,
                                       std::string_view operation,
                                       double confidence)
    : confidence_(confidence),
      steady_(replications.front().steady && !has_skipped(replications)),
      skips_(has_skipped(replications)),
      warmed_up_(!replications.front().warm_up_refused),
      stretches_(stretches_for(replications.size(), steady_)) {
  NAPKIN_ASSERT(confidence > 0 && confidence < 1);
  for (const RunResult& replication : replications) {
    add_replication(replication, operation);
  }
  for (const Stretch& stretch : all_) {
    latency_.merge(stretch.latency);
    failed_ += stretch.failed;
  }
}

void ClusteredOperation::add_replication(const RunResult& replication, std::string_view operation) {
  const auto measured = std::ranges::find_if(
      replication.operations,
      [operation](const OperationResult& one) { return one.name == operation; });
  const bool has_it = measured != replication.operations.end();
  found_ = found_ || has_it;
  mean_withheld_ = has_it ? measured->mean_withheld : mean_withheld_;
  if (has_it && replication.skipping.skipped > 0s) {  // only whole runs are independent samples
    all_.push_back({});
    all_.back().latency = measured->latency;
    all_.back().failed = measured->tally.finished() - measured->tally.completed;
    all_.back().seconds = to_seconds(replication.measured());
    return;
  }
  const BatchSeries nothing(replication.warm_up);
  const BatchSeries& batches = has_it ? measured->batches : nothing;
  const Windows& windows = batches.latencies.windows();
  const std::size_t count = whole_windows(windows, replication.duration);
  for (std::size_t number = 0; number < stretches_; ++number) {
    const bool last = number + 1 == stretches_;
    const auto since = windows.begin_of(number * count / stretches_);
    const auto end = windows.begin_of((number + 1) * count / stretches_);
    const auto until = last ? std::max(since, replication.duration) : end;
    const auto beyond = last ? std::chrono::nanoseconds::max() : end;
    Stretch stretch;
    stretch.latency = batches.latencies.total(since, beyond);
    stretch.failed = batches.failures.total(since, beyond);
    stretch.seconds = static_cast<double>((until - since).count()) * 1e-9;
    all_.push_back(std::move(stretch));
  }
}

bool ClusteredOperation::has_clusters() const {
  return all_.size() >= kReplicationsMin;
}

template <class Amount, class Size>
ClusterRatio ClusteredOperation::ratio_of(std::size_t together, Amount amount, Size size) const {
  std::vector<Cluster> clusters;
  for (std::size_t index = 0; index < all_.size(); ++index) {
    if (index % stretches_ % together == 0) {
      clusters.emplace_back();
    }
    clusters.back().amount += static_cast<double>(amount(all_[index]));
    clusters.back().size += static_cast<double>(size(all_[index]));
  }
  return cluster_ratio(clusters, (stretches_ + together - 1) / together);
}

Estimate ClusteredOperation::judged(double value,
                                    const ClusterRatio& ratio,
                                    const Demand& demand) const {
  Estimate estimate{.value = value};
  if (!has_clusters()) {
    estimate.withheld =
        fmt::format("{}: the interval needs {} replications",
                    skips_ ? "the run skips time" : "the system changes during the measurement",
                    kReplicationsMin);
    estimate.needs_replications = true;
  } else if (!warmed_up_) {
    estimate.withheld = "the end of the warm-up was not found";
    estimate.times_longer = kTimesLonger;
  } else if (demand.worth < demand.needed) {
    estimate.withheld = fmt::format("only {:.0f} independent {}; the interval needs {:.0f}",
                                    std::floor(demand.worth),
                                    demand.of_what,
                                    demand.needed);
    estimate.times_longer = demand.needed / std::max(demand.worth, 1.0);
  } else if (std::abs(ratio.drift) > kDriftMax) {
    estimate.withheld = "the value drifts during the run: not warmed up, or overloaded";
    estimate.times_longer = kTimesLonger;
  } else if (ratio.correlation > kCorrelationMax) {
    estimate.withheld = "consecutive parts of the run depend on each other";
    estimate.times_longer = kTimesLonger;
  }
  return estimate;
}

Estimate ClusteredOperation::with_interval(const ClusterRatio& ratio, const Demand& demand) const {
  Estimate estimate = judged(ratio.ratio, ratio, demand);
  if (estimate.withheld.empty()) {
    const ClusterRatio::Reach reach =
        ratio.reach(confidence_, wider_by(kCautionOfMean, demand.needed, demand.worth));
    estimate.lowest = std::max(ratio.ratio - reach.below, 0.0);
    estimate.highest = std::min(ratio.ratio + reach.above, demand.highest_possible);
  }
  return estimate;
}

ClusterRatio ClusteredOperation::ratio_of_mean() const {
  return ratio_of(
      kStretchesOfMean,
      [](const Stretch& one) { return one.latency.sum(); },
      [](const Stretch& one) { return one.latency.count(); });
}

double ClusteredOperation::worth_of_mean(const ClusterRatio& ratio) const {
  const double deviation = latency_.standard_deviation();
  return ratio.worth(deviation * deviation, static_cast<double>(latency_.count()));
}

Estimate ClusteredOperation::mean() const {
  if (latency_.empty()) {
    return {.withheld = "no samples"};
  }
  const ClusterRatio ratio = ratio_of_mean();
  if (!mean_withheld_.empty()) {
    return {.value = ratio.ratio, .withheld = mean_withheld_};
  }
  return with_interval(ratio, {.worth = worth_of_mean(ratio), .needed = steady_ ? kWorthMin : 0});
}

Estimate ClusteredOperation::quantile(double quantile) const {
  NAPKIN_ASSERT(quantile > 0 && quantile < 1);
  const auto ended = static_cast<double>(latency_.count() + failed_);
  if (ended == 0) {
    return {.withheld = "no samples"};
  }
  // A failed request counts as slower than any other, so percentiles of all requests are higher
  // percentiles of the successful ones.
  const double per_success =
      ended / static_cast<double>(std::max<std::int64_t>(latency_.count(), 1));
  if (quantile * per_success > 1) {
    return {.withheld = "too many requests failed"};
  }
  const std::int64_t value = latency_.value_at_quantile(quantile * per_success);
  const ClusterRatio share = ratio_of(
      1,
      [value](const Stretch& one) { return one.latency.count_at_or_below(value); },
      [](const Stretch& one) { return one.latency.count() + one.failed; });
  const double of_share = share.worth(quantile * (1 - quantile), ended);
  // Requests beyond a percentile come in bursts, which also make the mean uncertain, so the run has
  // no more independent observations for them than for the mean. The tail alone is not a reliable
  // check: a run that is too short looks precise if it has few slow requests.
  const double of_mean = worth_of_mean(ratio_of_mean());
  const double worth =
      (steady_ ? std::min(of_share, of_mean) : of_share) * std::min(quantile, 1 - quantile);
  Estimate estimate =
      judged(static_cast<double>(value),
             share,
             {.worth = worth,
              .needed = kWorthBeyondMin,
              .of_what = quantile < 0.5 ? "requests below it" : "requests beyond it"});
  if (!estimate.withheld.empty()) {
    return estimate;
  }
  // The uncertainty of the share below the value, converted to values.
  const ClusterRatio::Reach reach =
      share.reach(confidence_, wider_by(kCautionBeyond, kWorthBeyondMin, worth));
  if ((quantile + reach.below) * per_success >= 1) {
    estimate.withheld = "the upper end may exceed all measured values";
    estimate.times_longer = kTimesLonger;
    return estimate;
  }
  const std::int64_t lowest =
      latency_.value_at_quantile(std::max(quantile - reach.above, 0.0) * per_success);
  const std::int64_t highest = latency_.value_at_quantile((quantile + reach.below) * per_success);
  estimate.lowest = static_cast<double>(latency_.lowest_equivalent(lowest));
  estimate.highest = static_cast<double>(latency_.highest_equivalent(highest));
  return estimate;
}

Estimate ClusteredOperation::rate() const {
  const ClusterRatio ratio = ratio_of(
      kStretchesOfMean,
      [](const Stretch& one) { return one.latency.count(); },
      [](const Stretch& one) { return one.seconds; });
  const auto events = static_cast<double>(latency_.count());
  return with_interval(ratio, {.worth = events, .needed = kWorthBeyondMin, .of_what = "events"});
}

Estimate ClusteredOperation::error_ratio() const {
  const auto failed = [](const Stretch& one) { return one.failed; };
  const auto ended = [](const Stretch& one) { return one.failed + one.latency.count(); };
  double all = 0;
  for (const Stretch& stretch : all_) {
    all += static_cast<double>(ended(stretch));
  }
  if (all == 0) {
    return {.withheld = "no samples"};
  }
  const ClusterRatio ratio = ratio_of(kStretchesOfMean, failed, ended);
  const double share = ratio.ratio;
  if (share == 0 || share == 1) {
    return {.value = share, .withheld = share == 0 ? "nothing failed" : "everything failed"};
  }
  const double worth = ratio.worth(share * (1 - share), all) * std::min(share, 1 - share);
  return with_interval(ratio,
                       {.worth = worth,
                        .needed = kWorthBeyondMin,
                        .of_what = share < 0.5 ? "failures" : "answers",
                        .highest_possible = 1});
}

}  // namespace napkin
