#include "sim/measure/comparison.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>

#include <fmt/format.h>

#include "sim/base/assert.h"
#include "sim/base/ranges.h"
#include "sim/measure/measure.h"
#include "sim/random/law_registry.h"
#include "sim/random/math.h"
#include "sim/stats/analysis/clusters.h"
#include "sim/stats/analysis/student.h"

namespace napkin {

namespace {

const NamedValue* find_value(const ReplicationResult& replication, std::string_view name) {
  return find_in(replication.values, name, &NamedValue::name);
}

/// The value in each replication; nothing if one does not have it.
std::optional<std::vector<double>> values_of(const ComparedResult& result, std::string_view name) {
  std::vector<double> values;
  for (const ReplicationResult& replication : result.replications) {
    const NamedValue* const value = find_value(replication, name);
    if (value == nullptr) {
      return std::nullopt;
    }
    values.push_back(value->value);
  }
  return values;
}

double mean_of(const std::vector<double>& values) {
  double sum = 0;
  for (const double value : values) {
    sum += value;
  }
  return sum / static_cast<double>(values.size());
}

/// The squared standard error of the mean.
double squared_error_of(const std::vector<double>& values) {
  const double mean = mean_of(values);
  double squares = 0;
  for (const double value : values) {
    squares += (value - mean) * (value - mean);
  }
  const auto count = static_cast<double>(values.size());
  return squares / (count - 1) / count;
}

/// The difference if percentiles fall among failed requests and are infinite. Returns nothing if
/// all are finite.
std::optional<Estimate> difference_of_failed(const std::vector<double>& first,
                                             const std::vector<double>& second) {
  const auto failed_in = [](const std::vector<double>& values) {
    return static_cast<std::size_t>(
        std::ranges::count_if(values, [](double value) { return std::isinf(value); }));
  };
  const std::size_t before = failed_in(first);
  const std::size_t after = failed_in(second);
  if (before + after == 0) {
    return std::nullopt;
  }
  const bool is_clear =
      (before == 0 || before == first.size()) && (after == 0 || after == second.size());
  if (!is_clear || std::min(first.size(), second.size()) < kReplicationsMin) {
    return Estimate{.value = std::numeric_limits<double>::quiet_NaN(),
                    .withheld = "too many requests failed in some replications",
                    .needs_replications = true};
  }
  constexpr double kInfinite = std::numeric_limits<double>::infinity();
  const double difference = before > 0 && after > 0 ? 0 : (after > 0 ? kInfinite : -kInfinite);
  return Estimate{.value = difference, .lowest = difference, .highest = difference};
}

/// A difference of means and its noise.
struct Contrast {
  double centre = 0;
  double error = 0;  ///< standard error
  double degrees = 1;
};

/// Welch's approximation for independent samples.
Contrast independent_contrast(const std::vector<double>& first, const std::vector<double>& second) {
  const double one = squared_error_of(first);
  const double two = squared_error_of(second);
  const double both = one + two;
  const double spread = one * one / static_cast<double>(first.size() - 1) +
                        two * two / static_cast<double>(second.size() - 1);
  return {mean_of(second) - mean_of(first),
          std::sqrt(both),
          spread > 0 ? std::max(both * both / spread, 1.0) : 1};
}

std::vector<double> differences_of(const std::vector<double>& first,
                                   const std::vector<double>& second) {
  std::vector<double> differences;
  for (std::size_t index = 0; index < first.size(); ++index) {
    differences.push_back(second[index] - first[index]);
  }
  return differences;
}

Contrast contrast_of(const std::vector<double>& first,
                     const std::vector<double>& second,
                     bool paired) {
  if (!paired) {
    return independent_contrast(first, second);
  }
  const std::vector<double> differences = differences_of(first, second);
  return {mean_of(differences),
          std::sqrt(squared_error_of(differences)),
          static_cast<double>(differences.size() - 1)};
}

/// The factor by which the correlation of neighbours in time widens an interval, as in an
/// autoregressive process of order 1.
double dependence_of(const std::vector<double>& values) {
  constexpr double kCorrelationMax = 0.8;
  const std::vector<Cluster> clusters =
      collected(values, [](double value) { return Cluster{value, 1}; });
  const double correlation =
      std::clamp(cluster_ratio(clusters, clusters.size()).correlation, 0.0, kCorrelationMax);
  return std::sqrt((1 + correlation) / (1 - correlation));
}

/// The noise of a change. Latencies are compared by their logarithms, which are less skewed.
struct Noise {
  Contrast contrast;
  bool is_logarithmic = false;
  /// Clusters give another statistic than the whole run does. The interval then covers both.
  bool covers_whole = false;

  /// Each end is wrong with the probability `tail`.
  [[nodiscard]] Estimate interval(const Change& change, double tail) const {
    const double reach =
        contrast.error > 0 ? math::inverse_student(1 - tail, contrast.degrees) * contrast.error : 0;
    const double value = change.second - change.first;
    const double whole = !covers_whole    ? contrast.centre
                         : is_logarithmic ? math::log(change.second / change.first)
                                          : value;
    const auto end = [&](double at) {
      // The noise of the larger side counts, whichever side comes first.
      if (is_logarithmic && at < 0 && value < 0) {
        return std::max(change.second * (1 - math::exp(std::min(-at, 50.0))), -change.first);
      }
      return is_logarithmic ? change.first * (math::exp(std::min(at, 50.0)) - 1) : at;
    };
    return {.value = value,
            .lowest = end(std::min(contrast.centre, whole) - reach),
            .highest = end(std::max(contrast.centre, whole) + reach)};
  }
};

/// Replaces latencies by their logarithms, and returns whether it did.
bool take_logarithms(const Change& change,
                     std::vector<double>& first,
                     std::vector<double>& second) {
  if (change.unit != "ns" ||
      std::min({change.first, change.second, std::ranges::min(first), std::ranges::min(second)}) <=
          0) {
    return false;
  }
  for (std::vector<double>* const values : {&first, &second}) {
    std::ranges::transform(*values, values->begin(), [](double value) { return math::log(value); });
  }
  return true;
}

/// A value in up to 16 consecutive spans of a run. Empty if a span has no such value.
std::vector<double> spans_of(const std::vector<OperationWindow>& windows,
                             const std::string& function) {
  constexpr std::size_t kSpansMax = 16;
  const std::size_t count = std::min(windows.size(), kSpansMax);
  std::vector<Fraction> spans(count);
  for (std::size_t index = 0; index < windows.size(); ++index) {
    const OperationWindow& window = windows[index];
    const auto completed = static_cast<double>(window.completed);
    const auto failed = static_cast<double>(window.failed);
    Fraction& span = spans[index * count / windows.size()];
    if (function == "rate") {
      span += {completed, window.seconds() * window.replications};
    } else if (function == "error_rate") {
      span += {failed, failed + completed};
    } else if ((function == "p50" || function == "p99") && window.p50_ns) {
      span +=
          {static_cast<double>(function == "p50" ? *window.p50_ns : window.p99_ns.value_or(0)), 1};
    }
  }
  return std::ranges::count(spans, 0, &Fraction::size) > 0 ? std::vector<double>()
                                                           : collected(spans, &Fraction::value);
}

/// The noise by the clusters within the runs; nothing if there are too few.
std::optional<Noise> noise_within(const ComparedResult& first,
                                  const ComparedResult& second,
                                  const Change& change) {
  const auto* const one =
      find_in(first.operations, change.measure.target, &ComparedResult::Operation::name);
  const auto* const two =
      find_in(second.operations, change.measure.target, &ComparedResult::Operation::name);
  if (one == nullptr || two == nullptr) {
    return std::nullopt;
  }
  if (change.measure.function == "mean" && one->mean.has_interval() && two->mean.has_interval()) {
    const auto error = [](const Estimate& mean) { return (*mean.highest - *mean.lowest) / 4; };
    constexpr double kDegrees = 31;  // the interval of a mean has 32 clusters
    return Noise{
        {change.second - change.first,
         std::sqrt(error(one->mean) * error(one->mean) + error(two->mean) * error(two->mean)),
         kDegrees}};
  }
  std::vector<double> before = spans_of(one->windows, change.measure.function);
  std::vector<double> after = spans_of(two->windows, change.measure.function);
  if (std::min(before.size(), after.size()) < kReplicationsMin) {
    return std::nullopt;
  }
  const bool is_logarithmic = take_logarithms(change, before, after);
  // Equal spans of time share the timeline and the load curve, also with different seeds.
  const bool paired = std::ranges::equal(
      one->windows, two->windows, {}, &OperationWindow::until, &OperationWindow::until);
  Contrast contrast = contrast_of(before, after, paired);
  contrast.error *= paired ? dependence_of(differences_of(before, after))
                           : std::max(dependence_of(before), dependence_of(after));
  return Noise{contrast, is_logarithmic, true};
}

/// Sets the intervals of a change. `tail` is the probability of a false alarm for this value.
void add_intervals(const ComparedResult& first,
                   const ComparedResult& second,
                   double tail,
                   Change& change) {
  constexpr double kUsualTail = 0.025;
  constexpr double kBoundTail = 0.01;
  std::vector<double> before = *values_of(first, change.name);
  std::vector<double> after = *values_of(second, change.name);
  if (const std::optional<Estimate> failed = difference_of_failed(before, after)) {
    change.difference = change.joint = change.bounds = *failed;
    return;
  }
  std::optional<Noise> noise;
  if (std::min(before.size(), after.size()) >= kReplicationsMin) {
    const bool paired = are_paired(first, second);
    change.difference = Noise{contrast_of(before, after, paired)}.interval(change, kUsualTail);
    const bool is_logarithmic = take_logarithms(change, before, after);
    noise = Noise{contrast_of(before, after, paired), is_logarithmic};
  } else if (noise = noise_within(first, second, change); noise) {
    change.difference = noise->interval(change, kUsualTail);
  } else {
    change.difference = {
        .value = change.second - change.first,
        .withheld = fmt::format("the interval needs {} replications", kReplicationsMin),
        .needs_replications = true};
  }
  change.joint = noise ? noise->interval(change, tail) : change.difference;
  change.bounds = noise ? noise->interval(change, kBoundTail) : change.difference;
}

ChangeVerdict verdict_of(const Estimate& difference, bool equal, Direction direction) {
  if (equal) {
    return ChangeVerdict::kEqual;
  }
  if (!difference.has_interval()) {
    return ChangeVerdict::kUndecided;
  }
  if (*difference.lowest <= 0 && 0 <= *difference.highest) {
    return ChangeVerdict::kNoise;
  }
  if (direction == Direction::kNeither) {
    return ChangeVerdict::kChange;
  }
  const bool is_higher = *difference.lowest > 0;
  return is_higher == (direction == Direction::kHigherIsBetter) ? ChangeVerdict::kBetter
                                                                : ChangeVerdict::kWorse;
}

}  // namespace

std::string_view to_string(ChangeVerdict verdict) {
  static constexpr std::string_view kTexts[] = {
      "equal", "noise", "worse", "better", "change", "undecided"};
  return kTexts[static_cast<std::size_t>(verdict)];
}

double Change::relative() const {
  const double size = std::abs(difference.value.value_or(0));
  if (size == 0) {
    return 0;
  }
  return first == 0 ? std::numeric_limits<double>::infinity() : size / std::abs(first);
}

bool Change::is_unmeasured() const {
  return std::isinf(first) && std::isinf(second);
}

Direction direction_of(std::string_view name) {
  const std::string_view function = name.substr(0, name.find('('));
  if (function == kOutage || function == kHarmed) {
    return Direction::kLowerIsBetter;
  }
  const std::optional<MeasureInfo> measure =
      percentile_level(function) ? percentile_measure(function) : find_measure(function);
  return measure ? measure->direction : Direction::kNeither;
}

bool are_paired(const ComparedResult& first, const ComparedResult& second) {
  return first.seed == second.seed &&
         std::equal(first.replications.begin(),
                    first.replications.end(),
                    second.replications.begin(),
                    second.replications.end(),
                    [](const ReplicationResult& one, const ReplicationResult& other) {
                      return one.number == other.number;
                    });
}

ComparedResult compared_result(const RunResult& result) {
  ComparedResult compared{.seed = result.seed,
                          .replications = result.replicated,
                          .measured_seconds = to_seconds(result.measured()),
                          .is_steady = result.steady};
  for (const OperationResult& operation : result.operations) {
    std::vector<OperationWindow> windows =
        operation_windows(operation, result.duration, result.replications);
    std::erase_if(windows, [&result](const OperationWindow& one) {
      return one.since < result.warm_up || one.until == one.since;
    });
    const Estimate* const mean = operation.find_estimate("mean");
    compared.operations.push_back(
        {operation.name, std::move(windows), mean == nullptr ? Estimate() : *mean});
  }
  return compared;
}

std::vector<Change> compare_results(const ComparedResult& first,
                                    const ComparedResult& second,
                                    int looks) {
  NAPKIN_ASSERT(!first.replications.empty() && !second.replications.empty());
  std::vector<Change> changes;
  for (const NamedValue& named : first.replications.front().values) {
    const auto before = values_of(first, named.name);
    const auto after = values_of(second, named.name);
    if (before && after) {
      const bool is_same = *before == *after;
      changes.push_back({.name = named.name,
                         .unit = named.unit,
                         .first = mean_of(*before),
                         .second = mean_of(*after),
                         .difference = {},
                         .verdict = is_same ? ChangeVerdict::kEqual : ChangeVerdict::kUndecided,
                         .measure = read_stored_name(named.name)});
    }
  }
  const auto tests = std::max<std::int64_t>(
      1, std::ranges::count(changes, ChangeVerdict::kUndecided, &Change::verdict));
  for (Change& change : changes) {
    add_intervals(first, second, kFalseAlarms / static_cast<double>(tests * looks), change);
    const bool is_equal =
        change.verdict == ChangeVerdict::kEqual && (are_paired(first, second) || change.first == 0);
    change.verdict = verdict_of(change.joint, is_equal, direction_of(change.name));
  }
  return changes;
}

}  // namespace napkin
