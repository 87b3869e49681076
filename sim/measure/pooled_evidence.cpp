#include "sim/measure/pooled_evidence.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/measure/share_interval.h"
#include "sim/random/math.h"
#include "sim/stats/analysis/clusters.h"
#include "sim/stats/analysis/student.h"

namespace napkin {

namespace {

constexpr double kInfinite = std::numeric_limits<double>::infinity();

/// Number of clusters in all replications: enough to estimate their spread, few enough to keep each
/// one long.
constexpr std::size_t kClustersWanted = 64;

/// Neighbouring clusters are merged while at least this many remain. Longer clusters reveal
/// dependence between neighbours.
constexpr std::size_t kClustersMin = 16;

const MeasureRecord* find_record(const RunResult& replication, const std::string& measure) {
  return find_in(replication.evidence, measure, &MeasureRecord::measure);
}

std::int64_t count_above(const Histogram& histogram, double limit) {
  constexpr double kWholeMax = 9.2e18;
  if (histogram.empty() || limit >= kWholeMax) {
    return 0;
  }
  return histogram.count() - histogram.count_at_or_below(static_cast<std::int64_t>(limit));
}

/// The number of requests that exceeded a limit, and the number of requests considered.
Fraction slower_than(double limit, const Evidence& evidence) {
  const std::int64_t slower =
      count_above(evidence.latency, limit) + evidence.failed + count_above(evidence.open, limit);
  const std::int64_t faster = evidence.latency.count() - count_above(evidence.latency, limit);
  return {static_cast<double>(slower), static_cast<double>(slower + faster)};
}

double longest_of(const Evidence& evidence) {
  return static_cast<double>(std::max(evidence.latency.max(), evidence.open.max()));
}

}  // namespace

double latency_at(double quantile, const Evidence& evidence) {
  const auto exceeds = [&](std::int64_t limit) {
    constexpr double kRounding = 1e-9;
    const Fraction slower = slower_than(static_cast<double>(limit), evidence);
    return slower.amount > (1 - quantile) * slower.size * (1 + kRounding);
  };
  const std::int64_t longest = std::max(evidence.latency.max(), evidence.open.max());
  if (exceeds(longest)) {
    return kInfinite;
  }
  std::int64_t low = -1;
  std::int64_t high = longest;
  while (high - low > 1) {
    const std::int64_t middle = low + (high - low) / 2;
    (exceeds(middle) ? low : high) = middle;
  }
  return static_cast<double>(std::min(evidence.latency.highest_equivalent(high), longest));
}

PooledEvidence::PooledEvidence(std::span<const RunResult> replications,
                               const Measure& measure,
                               double confidence)
    : measure_(measure),
      pooling_(measure.info.pooling),
      confidence_(confidence),
      changes_(!replications.front().steady) {
  std::vector<const MeasureRecord*> records;
  std::size_t fewest = kClustersWanted;
  for (const RunResult& replication : replications) {
    const MeasureRecord* const record = find_record(replication, to_text(measure));
    if (record != nullptr && !record->intervals.empty()) {
      records.push_back(record);
      pooling_ = record->pooling;
      unjudged_ += record->unjudged;
      if (const std::optional<LevelRange>& own = record->level) {
        level_ = level_.value_or(*own);
        level_->lowest = std::min(level_->lowest, own->lowest);
        level_->highest = std::max(level_->highest, own->highest);
      }
      fewest = std::min(fewest, record->intervals.size());
    }
  }
  const bool by_replication = !replications.front().steady && records.size() >= kReplicationsMin;
  has_planned_periods_ = !replications.front().steady && !by_replication;
  if (!by_replication && !records.empty()) {
    per_replication_ = std::clamp<std::size_t>(kClustersWanted / records.size(), 1, fewest);
  }
  const bool is_extreme = pooling_ == Pooling::kHighest || pooling_ == Pooling::kLowest;
  for (const MeasureRecord* const record : records) {
    add_replication(record->intervals, is_extreme ? record->intervals.size() : per_replication_);
  }
  for (const Evidence& cluster : clusters_) {
    all_.merge(cluster);
  }
  for (const OperationResult& operation : replications.front().operations) {
    if (measure.function == "mean" && operation.name == measure.target.text()) {
      mean_withheld_ = operation.mean_withheld;
    }
  }
  independent_ = measure.quantile ? independent_requests() : 0;
}

void PooledEvidence::add_replication(const std::vector<Evidence>& intervals, std::size_t clusters) {
  double seconds = 0;
  for (const Evidence& interval : intervals) {
    seconds += interval.seconds;
  }
  for (std::size_t cluster = 0; cluster < clusters && !intervals.empty(); ++cluster) {
    Evidence sum;
    const std::size_t end = (cluster + 1) * intervals.size() / clusters;
    for (std::size_t index = cluster * intervals.size() / clusters; index < end; ++index) {
      sum.merge(intervals[index]);
    }
    failed_ += sum.failed;
    finished_ += sum.finished();
    if (measure_.successful_only) {
      sum.failed = 0;
      sum.open.clear();
    }
    if (measure_.info.read != nullptr) {
      sum.value = measure_.info.read(sum);
    }
    if (pooling_ == Pooling::kTotal) {
      sum.value.size = seconds > 0 ? sum.seconds / seconds : 1;  // of one replication
    }
    clusters_.push_back(std::move(sum));
  }
}

Estimate PooledEvidence::estimate() const {
  if (clusters_.empty()) {
    return {.withheld = "no samples"};
  }
  switch (pooling_) {
    case Pooling::kQuantile:
      return with_error_of_jumps(quantile());
    case Pooling::kHighest:
    case Pooling::kLowest:
      return extreme();
    case Pooling::kRatio:
    case Pooling::kTotal:
    case Pooling::kLatest:
      return with_error_of_jumps(ratio());
  }
  return {};
}

/// A count may have events that no stretch has seen. If the system changes, a stretch also differs
/// a little from the time for which it stands.
Estimate PooledEvidence::with_error_of_jumps(Estimate estimate) const {
  constexpr double kUnseen = 3;
  constexpr double kError = 0.05;
  if (all_.weight == 1 || !estimate.has_interval()) {
    return estimate;
  }
  if (pooling_ == Pooling::kTotal) {
    *estimate.highest += kUnseen * (all_.weight - 1) / std::max(std::round(all_.value.size), 1.0);
  }
  const bool is_share =
      measure_.kind == QuantityKind::kRatio && measure_.info.source != MeasureSource::kResource;
  const auto error = [&](double end) {
    return !changes_ || std::isinf(end)
               ? 0
               : kError * std::abs(is_share ? std::min(end, 1 - end) : end);
  };
  *estimate.lowest -= error(*estimate.lowest);
  *estimate.highest += error(*estimate.highest);
  return estimate;
}

std::optional<double> PooledEvidence::value() const {
  if (pooling_ == Pooling::kQuantile && all_.finished() + all_.open.count() > 0) {
    return latency_at(*measure_.quantile, all_);
  }
  return estimate().value;
}

double PooledEvidence::share_beyond(double limit) const {
  return slower_than(limit, all_).value();
}

std::optional<bool> PooledEvidence::is_obviously_below(double limit) const {
  constexpr double kFactor = 3;  // by which another seed may change the effect of a fault
  // `amount` rests on `count` events. They could be three standard deviations more or fewer.
  const auto side_of = [this](double amount, double count, double bound) -> std::optional<bool> {
    const double root = std::sqrt(count / all_.weight);
    const double each = all_.weight * (count > 0 ? amount / count : 1);
    if (kFactor * each * (root + 3) * (root + 3) < bound) {
      return true;
    }
    return each * root * (root - 3) > kFactor * bound ? std::optional(false) : std::nullopt;
  };
  if (!has_planned_periods_ || clusters_.size() < kReplicationsMin || !mean_withheld_.empty()) {
    return std::nullopt;
  }
  if (pooling_ == Pooling::kQuantile) {
    const auto side_at = [&](double latency) {
      const Fraction slower = slower_than(latency, all_);
      return side_of(slower.amount, slower.amount, (1 - *measure_.quantile) * slower.size);
    };
    // The queues of a busy system may be far longer with another seed.
    return side_at(limit / kFactor).value_or(false) ? std::optional(true)
           : side_at(limit).value_or(true)          ? std::nullopt
                                                    : std::optional(false);
  }
  const bool is_mean = measure_.function == "mean";
  const bool is_counted = measure_.kind == QuantityKind::kCount ? pooling_ == Pooling::kTotal
                                                                : measure_.function == "error_rate";
  const double count = is_mean ? static_cast<double>(all_.latency.count()) : all_.value.amount;
  return (is_mean || is_counted) && count > 0 ? side_of(value().value_or(0), count, limit)
                                              : std::nullopt;
}

double PooledEvidence::failed_share() const {
  return finished_ == 0 ? 0 : static_cast<double>(failed_) / static_cast<double>(finished_);
}

std::optional<double> PooledEvidence::worst_case() const {
  if (unjudged_ == 0 || measure_.successful_only ||
      measure_.info.direction == Direction::kNeither) {
    return std::nullopt;
  }
  Evidence worst = all_;
  worst.failed += unjudged_;
  if (measure_.quantile) {
    worst.open.clear();
    return latency_at(*measure_.quantile, worst);
  }
  worst.latency.merge(worst.open);
  worst.value += {static_cast<double>(unjudged_), static_cast<double>(unjudged_)};
  const Fraction value = measure_.info.read != nullptr ? measure_.info.read(worst) : worst.value;
  if (pooling_ == Pooling::kTotal) {
    return value.amount / std::max(std::round(all_.value.size), 1.0);
  }
  return measure_.kind == QuantityKind::kRate ? std::nullopt : std::optional(value.value());
}

Estimate PooledEvidence::extreme() const {
  std::optional<double> most;
  for (const Evidence& cluster : clusters_) {
    const double value = cluster.value.value();
    const bool is_lowest = pooling_ == Pooling::kLowest;
    if (cluster.value.size > 0 && (!most || (is_lowest ? value < *most : value > *most))) {
      most = value;
    }
  }
  return most ? Estimate{.value = most, .lowest = most, .highest = most}
              : Estimate{.withheld = "no samples"};
}

/// Estimates the ratio with the cluster length that gives the largest standard error.
ClusterRatio PooledEvidence::widest_ratio(const std::vector<Cluster>& clusters) const {
  std::vector<Cluster> joined = clusters;
  std::size_t per_replication = per_replication_;
  ClusterRatio widest = cluster_ratio(joined, per_replication);
  while (joined.size() >= 2 * kClustersMin && per_replication % 2 == 0) {
    for (std::size_t index = 0; 2 * index + 1 < joined.size(); ++index) {
      joined[index] = {joined[2 * index].amount + joined[2 * index + 1].amount,
                       joined[2 * index].size + joined[2 * index + 1].size};
    }
    joined.resize(joined.size() / 2);
    per_replication /= 2;
    const ClusterRatio ratio = cluster_ratio(joined, per_replication);
    if (ratio.standard_error > widest.standard_error) {
      widest = ratio;
    }
  }
  return widest;
}

/// `at_most` limits the number of independent observations, even if the clusters hardly differ.
PooledEvidence::Share PooledEvidence::share_of(const std::vector<Cluster>& clusters,
                                               double at_most) const {
  const ClusterRatio ratio = widest_ratio(clusters);
  const double variance = ratio.ratio * (1 - ratio.ratio);
  double observations = at_most;
  if (ratio.standard_error > 0) {
    // The spread of a few clusters is itself uncertain.
    constexpr double kNormal = 1.959963984540054;
    const double student = math::inverse_student(0.975, ratio.count - 1);
    const double known = variance / (ratio.standard_error * ratio.standard_error) *
                         (kNormal / student) * (kNormal / student);
    observations = std::min(known, at_most);
  }
  return {.value = std::clamp(ratio.ratio, 0.0, 1.0), .observations = observations};
}

Estimate PooledEvidence::ratio() const {
  std::vector<Cluster> clusters;
  double amount = 0;
  double size = 0;
  for (const Evidence& cluster : clusters_) {
    clusters.push_back({cluster.value.amount, cluster.value.size});
    amount += cluster.value.amount;
    size += cluster.value.size;
  }
  if (size <= 0) {
    return {.withheld = "no samples"};
  }
  // True for shares of requests. The utilisation of a server is an average over time instead.
  const bool is_share = measure_.kind == QuantityKind::kRatio && pooling_ == Pooling::kRatio &&
                        measure_.info.source != MeasureSource::kResource;
  const ClusterRatio widest = widest_ratio(clusters);
  Estimate estimate{.value = widest.ratio};
  if (pooling_ == Pooling::kTotal) {
    // The sizes of a replication add up to 1 only approximately, but a count must be exact.
    estimate.value = amount / std::max(std::round(size), 1.0);
  }
  if (!mean_withheld_.empty()) {
    estimate.withheld = mean_withheld_;
    return estimate;
  }
  if (clusters.size() < kReplicationsMin) {
    estimate.withheld =
        fmt::format("the interval needs {} replications (repeated runs)", kReplicationsMin);
    estimate.needs_replications = true;
    estimate.times_longer = kReplicationsMin;
    return estimate;
  }
  if (is_share) {
    const Share share = share_of(clusters, size / all_.weight);
    const ShareInterval interval = share_interval(share.value, share.observations, confidence_);
    estimate.lowest = interval.lowest;
    estimate.highest = interval.highest;
    return estimate;
  }
  const ClusterRatio::Reach reach = widest.reach(confidence_);
  estimate.lowest = widest.ratio - reach.below;
  estimate.highest = widest.ratio + reach.above * caution_above(widest.ratio, reach.above);
  return estimate;
}

/// A run that misses the longest queues has a low mean and a narrow interval at once. So the upper
/// end grows with the share of the spread of single values that the interval still covers. The
/// factor comes from experiments with M/M/1 queues at loads from 0.2 to 0.95.
double PooledEvidence::caution_above(double mean, double reach) const {
  constexpr double kFactor = 3;
  constexpr double kShareMax = 0.6;
  const bool is_queue =
      measure_.info.source == MeasureSource::kResource && measure_.kind != QuantityKind::kRatio;
  // The length of a queue is about geometric.
  const double spread = is_queue                      ? std::sqrt(mean * (1 + mean))
                        : measure_.function == "mean" ? all_.latency.standard_deviation()
                                                      : 0;
  return spread > 0 ? math::exp(kFactor * std::min(reach / spread, kShareMax)) : 1;
}

/// The number of independent requests that would give the mean the same precision. It also limits
/// the precision of percentiles: slow requests come in the same bursts that make the mean
/// uncertain, and a run without a burst does not show how rare they are.
double PooledEvidence::independent_requests() const {
  const auto count = static_cast<double>(all_.latency.count());
  const auto all = static_cast<double>(all_.finished() + all_.open.count());
  if (clusters_.size() < kReplicationsMin || count == 0) {
    return all;
  }
  std::vector<Cluster> clusters;
  for (const Evidence& cluster : clusters_) {
    clusters.push_back(
        {static_cast<double>(cluster.latency.sum()), static_cast<double>(cluster.latency.count())});
  }
  const double deviation = all_.latency.standard_deviation();
  return widest_ratio(clusters).worth(deviation * deviation, count) * all / count;
}

PooledEvidence::Share PooledEvidence::share_slower_than(double limit) const {
  std::vector<Cluster> clusters;
  double size = 0;  // requests that are still open count for some limits only
  for (const Evidence& cluster : clusters_) {
    const Fraction slower = slower_than(limit, cluster);
    clusters.push_back({slower.amount, slower.size});
    size += slower.size;
  }
  return share_of(clusters, std::min(std::max(independent_, 1.0), size / all_.weight));
}

/// The first limit beyond `value` that the observed share contradicts.
double PooledEvidence::end_of_interval(double value, bool upper) const {
  const double slow_share = 1 - *measure_.quantile;
  const double tail = (1 - confidence_) / 2;
  // Latencies in the same bucket of the histogram as the limit may lie on either side of it.
  const auto contradicts = [&](double limit) {
    const auto bucket = static_cast<std::int64_t>(limit);
    const Share slower = share_slower_than(
        upper ? static_cast<double>(all_.latency.lowest_equivalent(bucket)) - 1 : limit);
    if (slower.observations < 1) {
      return false;
    }
    return (upper ? probability_at_most(slower.value, slower.observations, slow_share)
                  : probability_at_least(slower.value, slower.observations, slow_share)) < tail;
  };
  const double longest = longest_of(all_);
  double inside = std::min(value, longest);
  const auto last = static_cast<std::int64_t>(longest);
  double outside = upper ? static_cast<double>(all_.latency.highest_equivalent(last)) + 1 : 0;
  if (!upper && value > longest && contradicts(longest)) {
    return kInfinite;  // too many failed
  }
  if (!contradicts(outside)) {
    return upper ? kInfinite : 0;
  }
  constexpr double kPrecision = 1e-3;
  while (std::abs(inside - outside) > std::max(kPrecision * std::max(inside, outside), 1.0)) {
    const double middle = (inside + outside) / 2;
    (contradicts(middle) ? outside : inside) = middle;
  }
  return outside;
}

Estimate PooledEvidence::quantile() const {
  if (all_.finished() + all_.open.count() == 0) {
    return {.withheld = "no samples"};
  }
  Estimate estimate{.value = latency_at(*measure_.quantile, all_)};
  if (clusters_.size() < kReplicationsMin) {
    estimate.withheld =
        fmt::format("the interval needs {} replications (repeated runs)", kReplicationsMin);
    estimate.needs_replications = true;
    estimate.times_longer = kReplicationsMin;
    return estimate;
  }
  estimate.lowest = end_of_interval(*estimate.value, false);
  estimate.highest = end_of_interval(*estimate.value, true);
  return estimate;
}

Estimate estimate_measure(std::span<const RunResult> replications,
                          const Measure& measure,
                          double confidence) {
  return PooledEvidence(replications, measure, confidence).estimate();
}

}  // namespace napkin
