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

/// Simulates a step, and returns its latencies in the order of the measured ones.
using Predictor = std::function<std::vector<double>(const GridPoint&, const LoadStep&)>;

/// A step, and the latencies that a fit without its load predicts.
struct Prediction {
  LoadStep step{};
  std::vector<double> latencies{};
  bool is_held_out = true;  ///< false if the test has no other load to fit

  /// The mean relative error, without its sign.
  [[nodiscard]] double error() const;
};

struct Fit {
  GridPoint best{};
  GridPoint lowest{};  ///< for each range alone, the ends of the values that fit about as well
  GridPoint highest{};
  double error = 0;  ///< at the fitted loads, as the search weights it
  std::vector<Prediction> predictions{};
};

/// Fits the steps up to the load `fitted_max`, from `start` on, and predicts the other steps. If
/// there are no others, predicts each load from a fit without it. Requires: a step to fit.
[[nodiscard]] Fit fit_ranges(const std::vector<LoadStep>& steps,
                             double fitted_max,
                             const GridPoint& start,
                             const Predictor& predict);

}  // namespace napkin::traced
