#pragma once

#include <algorithm>
#include <cstdint>  // int64_t, uint8_t
#include <optional>
#include <string>  // string
#include <vector>  // vector

#include "sim/stats/histogram.h"

namespace napkin {

/// Whether a lower value is better (latency), a higher one (throughput), or neither.
enum class Direction : std::uint8_t { kNeither, kLowerIsBetter, kHigherIsBetter };

/// How the values of several instances, intervals and replications are combined.
enum class Pooling : std::uint8_t {
  kQuantile,  ///< a percentile of all requests together
  kRatio,     ///< the sum of amounts divided by the sum of sizes: shares, rates, averages
  kTotal,     ///< a count; the mean over replications
  kHighest,   ///< the largest of all
  kLowest,    ///< the smallest of all
  kLatest,    ///< the state at the end: the sum over instances, the mean over replications
};

/// Which value of a state an objective judges. `==` and `!=` always judge the one at the end.
enum class LevelRule : std::uint8_t {
  kFinal,    ///< the value at the end of the window; it is read only then
  kOutcome,  ///< the same, but the verdict says if the limit did not hold before
  kSize,     ///< an upper limit holds throughout; a lower one is a goal for the end
  kSupply,   ///< both kinds of limit hold throughout
  kBacklog,  ///< the highest value in the window
};

/// The extremes of a level within a window.
struct LevelRange {
  LevelRule rule = LevelRule::kSize;
  double lowest = 0;
  double highest = 0;
  double step_ns = 0;  ///< between two readings

  friend bool operator==(const LevelRange&, const LevelRange&) = default;
};

/// One term of a ratio of sums. A plain number has size 1.
struct Fraction {
  double amount = 0;
  double size = 0;

  [[nodiscard]] double value() const { return size == 0 ? 0 : amount / size; }

  Fraction& operator+=(const Fraction& other) {
    amount += other.amount;
    size += other.size;
    return *this;
  }

  Fraction& operator-=(const Fraction& other) {
    amount -= other.amount;
    size -= other.size;
    return *this;
  }

  friend bool operator==(const Fraction&, const Fraction&) = default;
};

/// The data about one target (an operation, some instances) between two moments of a run.
struct Evidence {
  double seconds = 0;
  std::int64_t arrived = 0;
  std::int64_t completed = 0;
  std::int64_t failed = 0;  ///< including dropped requests
  Histogram latency{3};     ///< nanoseconds, completed requests
  Histogram open{3};        ///< time since arrival of requests that were open at the end, ns
  Fraction value;           ///< for measures that are not about requests
  double weight = 1;        ///< the most requests for which one simulated request stands

  [[nodiscard]] std::int64_t finished() const { return completed + failed; }

  /// Open requests that seem to hang: they have waited for a second, and twice as long as the
  /// slowest answer took.
  [[nodiscard]] std::int64_t overdue() const {
    constexpr std::int64_t kHalfSecond = 500'000'000;
    const std::int64_t half = std::max(latency.max(), kHalfSecond);
    return open.max() / 2 <= half ? 0 : open.count() - open.count_at_or_below(2 * half);
  }

  void merge(const Evidence& other) {
    seconds += other.seconds;
    arrived += other.arrived;
    completed += other.completed;
    failed += other.failed;
    merge_latency(latency, other.latency);
    merge_latency(open, other.open);
    value += other.value;
    weight = std::max(weight, other.weight);
  }

  /// Subtracts an earlier state of the same counters; keeps the changes since then.
  void subtract(const Evidence& earlier) {
    arrived -= earlier.arrived;
    completed -= earlier.completed;
    failed -= earlier.failed;
    if (!earlier.latency.empty()) {
      latency.subtract(earlier.latency);
    }
    value -= earlier.value;
  }

  friend bool operator==(const Evidence&, const Evidence&) = default;

 private:
  /// An empty histogram adopts the precision of the other one.
  static void merge_latency(Histogram& into, const Histogram& other) {
    if (into.empty()) {
      into = other;
    } else {
      into.merge(other);
    }
  }
};

/// The data of one replication for one measure, in consecutive intervals.
struct MeasureRecord {
  std::string measure{};  ///< as written: "p99(send, 5s..10s)"
  Pooling pooling = Pooling::kRatio;
  std::vector<Evidence> intervals{};
  std::optional<LevelRange> level{};  ///< of a state that was read throughout
  std::int64_t unjudged = 0;          ///< overdue requests or open checks at the end of the window
  double uncalled_share =
      0;  ///< of the window, in which its target was down and got hardly any calls

  friend bool operator==(const MeasureRecord&, const MeasureRecord&) = default;
};

}  // namespace napkin
