// Fits the ranges of a scenario to the latencies of a load test.
//
// The search moves on a grid of each range, and minimises the mean relative error of the measured
// percentiles. A step counts by the square of its load, because high loads decide the capacity.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "import/calibration/load_test.h"

namespace napkin::traced {

/// One position for each range, from 0 for its lowest value to `kGridSteps` for its highest.
using GridPoint = std::vector<int>;
inline constexpr int kGridSteps = 32;

/// A step, and its simulated results.
struct Prediction {
  LoadStep step{};
  std::vector<double> latencies{};  ///< in the order of the measured ones
  double errors = 0;
  bool is_overloaded = false;
  bool is_held_out = true;  ///< false if the test has no other load to fit
  double busiest = 0;       ///< the calculated load of the busiest resource; may exceed 1
  /// The measured latency is mostly the queue of a full system. Its length follows from the users
  /// of the test, so only the throughput counts.
  bool is_saturated = false;
  std::optional<double> cpu_error{};  ///< the mean distance of the logarithms, if it was measured
  double latency_limit = 0;

  /// True if both fail under the load. Timeouts then decide the latencies.
  [[nodiscard]] bool are_both_overloaded() const;
  /// True if clearly more requests fail in one of the two.
  [[nodiscard]] bool do_failures_differ() const;
  /// The mean relative error of the latencies, without its sign; at least 1 if the failures differ.
  [[nodiscard]] double error() const;

  /// The same without the differences that do not matter for the objectives.
  [[nodiscard]] double relevant_error() const;

  /// The share by which the model cannot complete what the real system did, or by which it is not
  /// full where that was.
  [[nodiscard]] double throughput_error() const;
};

/// Simulates a step. An empty point stands for the values as they are written.
using Predictor = std::function<Prediction(const GridPoint&, const LoadStep&)>;

struct Fit {
  GridPoint best{};  ///< empty if the written values are better than all that it has found

  /// Other explanations that fit about as well. Each has moved time from one range to another.
  std::vector<GridPoint> rivals{};
  GridPoint lowest{};  ///< the ends of the values that fit about as well, in any explanation
  GridPoint highest{};
  double error = 0;  ///< at the fitted loads, as the search weights it
  std::vector<Prediction> predictions{};
};

/// Fits the steps up to the load `fitted_max`, from `start` on, and predicts the other steps. If
/// there are no others, predicts each load from a fit without it. Requires: a step to fit.
/// `times` are the numbers of the ranges that are durations, of which one may stand in for another.
[[nodiscard]] Fit fit_ranges(const std::vector<LoadStep>& steps,
                             double fitted_max,
                             const GridPoint& start,
                             const Predictor& predict,
                             const std::vector<std::size_t>& times = {});

}  // namespace napkin::traced
