#include "import/calibration/fit.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <utility>

#include "sim/base/ranges.h"
#include "sim/random/math.h"
#include "sim/spec/evidence_keys.h"

namespace napkin::traced {

namespace {

using StepNumbers = std::vector<std::size_t>;

/// A fit whose error is larger by at most this much explains the test about as well.
constexpr double kAsGood = 0.05;

class GridSearch {
 public:
  GridSearch(const std::vector<LoadStep>& steps,
             const Predictor& predict,
             const std::vector<std::size_t>& times)
      : steps_(steps), predict_(predict), times_(times) {}

  const Prediction& predicted(const GridPoint& point, std::size_t step) {
    const auto [found, is_new] = known_.try_emplace({point, step});
    if (is_new) {
      found->second = predict_(point, steps_[step]);
    }
    return found->second;
  }

  /// The mean distance of the logarithms, so that one disturbed step does not decide.
  double error(const GridPoint& point, const StepNumbers& fitted) {
    double sum = 0;
    double weights = 0;
    for (const std::size_t number : fitted) {
      const LoadStep& step = steps_[number];
      const Prediction& simulated = predicted(point, number);
      double distance = simulated.do_failures_differ() ? 1 : 0;
      for (std::size_t index = 0; index < step.latencies.size() &&
                                  !simulated.are_both_overloaded() && !simulated.is_saturated;
           ++index) {
        distance +=
            std::abs(math::log(simulated.latencies[index] / step.latencies[index].nanoseconds)) /
            static_cast<double>(step.latencies.size());
      }
      // Near a limit, a latency changes about ten times as much as the load does.
      distance +=
          10 * (math::log(1 + simulated.throughput_error()) + simulated.cpu_error.value_or(0));
      distance += std::abs(simulated.errors - step.errors.value_or(simulated.errors));
      sum += step.load * step.load * distance;
      weights += step.load * step.load;
    }
    return sum / weights;
  }

  /// A rival lies beyond worse points, so the search goes on from one that is better.
  GridPoint best(const GridPoint& start, const StepNumbers& fitted) {
    GridPoint point = nearest_best(start, fitted);
    GridPoint other = point;
    for (const GridPoint& one : rivals(point, fitted)) {
      other = error(one, fitted) < error(other, fitted) - 1e-4 ? one : other;
    }
    return other == point ? point : nearest_best(other, fitted);
  }

  std::vector<GridPoint> rivals(const GridPoint& point, const StepNumbers& fitted) {
    std::vector<GridPoint> found;
    for (const std::size_t shorter : times_) {
      for (const std::size_t longer : times_) {
        if (const auto one =
                shorter == longer ? std::nullopt : rival(point, shorter, longer, fitted)) {
          add_once(found, *one);
        }
      }
    }
    return found;
  }

  /// Moves while that helps, and then halves the distance. Two ranges also move together, because
  /// one value can make up for another.
  GridPoint nearest_best(GridPoint point, const StepNumbers& fitted) {
    // Unlimited places lie on a plateau, which small moves do not leave.
    for (std::size_t range = 0; range < point.size(); ++range) {
      GridPoint other = point;
      for (other[range] = point[range] == kGridSteps ? kGridSteps : -1; other[range] >= 0;
           other[range] -= 2) {
        point = error(other, fitted) < error(point, fitted) - 1e-4 ? other : point;
      }
    }
    for (int distance = kGridSteps / 4; distance > 0;) {
      const GridPoint before = point;
      for (const bool in_pairs : {false, true}) {
        for (const GridPoint& other :
             point == before ? neighbours(before, distance, in_pairs) : std::vector<GridPoint>()) {
          point = error(other, fitted) < error(point, fitted) - 1e-4 ? other : point;
        }
      }
      distance /= point == before ? 2 : 1;
    }
    return point;
  }

  /// The last position in one direction whose error is near that of `point`.
  int edge(const GridPoint& point, std::size_t range, int direction, const StepNumbers& fitted) {
    GridPoint edge = point;
    for (int distance = kGridSteps; distance > 0; distance /= 2) {
      GridPoint next = edge;
      next[range] = std::clamp(edge[range] + direction * distance, 0, kGridSteps);
      edge = error(next, fitted) <= error(point, fitted) + kAsGood ? next : edge;
    }
    return edge[range];
  }

  /// Latencies show only the sum of the times on a path. So this shortens one time beyond its edge,
  /// the most first, and lets another one make up for that.
  std::optional<GridPoint> rival(const GridPoint& point,
                                 std::size_t shorter,
                                 std::size_t longer,
                                 const StepNumbers& fitted) {
    constexpr int kSmallMove = 3;
    const int lowest = edge(point, shorter, -1, fitted);
    const int near = std::max(point[shorter] - kSmallMove, 0);
    for (const int position : {0, std::min(point[longer], near), near}) {
      GridPoint other = point;
      other[shorter] = position;
      for (int distance = kGridSteps / 2; position < lowest && distance > 0;) {
        const GridPoint before = other;
        for (const int move : {distance, -distance}) {
          GridPoint next = before;
          next[longer] = std::clamp(before[longer] + move, point[longer], kGridSteps);
          other = error(next, fitted) < error(other, fitted) - 1e-4 ? next : other;
        }
        distance /= other == before ? 2 : 1;
      }
      if (position < lowest && error(other, fitted) <= error(point, fitted) + kAsGood) {
        return other;
      }
    }
    return std::nullopt;
  }

 private:
  static std::vector<GridPoint> neighbours(const GridPoint& point, int distance, bool in_pairs) {
    std::vector<GridPoint> found;
    for (std::size_t one = 0; one < point.size(); ++one) {
      for (const int move : {-distance, distance}) {
        GridPoint moved = point;
        moved[one] = std::clamp(point[one] + move, 0, kGridSteps);
        if (!in_pairs) {
          found.push_back(moved);
        }
        for (std::size_t other = one + 1; in_pairs && other < point.size(); ++other) {
          for (const int second : {-distance, distance}) {
            found.push_back(moved);
            found.back()[other] = std::clamp(point[other] + second, 0, kGridSteps);
          }
        }
      }
    }
    return found;
  }

  const std::vector<LoadStep>& steps_;
  const Predictor& predict_;
  const std::vector<std::size_t>& times_;
  std::map<std::pair<GridPoint, std::size_t>, Prediction> known_;
};

/// Adds the rivals of the best point, and the ends of the values in all of them.
void add_explanations(GridSearch& search, const StepNumbers& fitted, Fit& fit) {
  fit.rivals = search.rivals(fit.best, fitted);
  fit.lowest = fit.highest = fit.best;
  for (const GridPoint& point : joined({fit.best}, fit.rivals)) {
    for (std::size_t range = 0; range < point.size(); ++range) {
      if (point == fit.best || point[range] != fit.best[range]) {
        fit.lowest[range] = std::min(fit.lowest[range], search.edge(point, range, -1, fitted));
        fit.highest[range] = std::max(fit.highest[range], search.edge(point, range, 1, fitted));
      }
    }
  }
}

}  // namespace

bool Prediction::are_both_overloaded() const {
  return is_overloaded && step.errors > 0.05;
}

bool Prediction::do_failures_differ() const {
  return step.errors && !is_saturated && !are_both_overloaded() &&
         std::abs(errors - *step.errors) > 0.02 + std::max(errors, *step.errors) / 2;
}

double Prediction::throughput_error() const {
  const double completed = busiest * (1 - step.errors.value_or(0));
  return !step.is_throughput || completed <= 0
             ? 0
             : std::max({completed, is_saturated ? 1 / completed : 1, 1.0}) - 1;
}

double Prediction::error() const {
  Prediction strict = *this;
  strict.latency_limit = 0;
  return strict.relevant_error();
}

double Prediction::relevant_error() const {
  constexpr double kThroughputErrorMax = 0.05;
  double sum = 0;
  for (std::size_t index = 0; index < latencies.size() && !are_both_overloaded() && !is_saturated;
       ++index) {
    sum += error_that_matters(step.latencies[index].nanoseconds, latencies[index], latency_limit) /
           static_cast<double>(latencies.size());
  }
  return std::max(
      {do_failures_differ() || throughput_error() > kThroughputErrorMax ? 1.0 : throughput_error(),
       sum,
       cpu_error.value_or(0)});
}

Fit fit_ranges(const std::vector<LoadStep>& steps,
               double fitted_max,
               const GridPoint& start,
               const Predictor& predict,
               const std::vector<std::size_t>& times) {
  constexpr double kSameLoad = 0.05;
  GridSearch search(steps, predict, times);
  StepNumbers fitted;
  for (std::size_t number = 0; number < steps.size(); ++number) {
    if (steps[number].load <= fitted_max) {
      fitted.push_back(number);
    }
  }
  Fit fit{.best = search.best(start, fitted)};
  fit.error = search.error(fit.best, fitted);
  add_explanations(search, fitted, fit);
  if (const double written = search.error({}, fitted); written < fit.error - 1e-4) {
    fit.best.clear();
    fit.rivals.clear();
    fit.error = written;
  }
  for (std::size_t number = 0; number < steps.size(); ++number) {
    const LoadStep& step = steps[number];
    if (step.load > fitted_max) {
      fit.predictions.push_back(search.predicted(fit.best, number));
    } else if (fitted.size() == steps.size()) {
      StepNumbers others = fitted;
      std::erase_if(others, [&](std::size_t other) {
        return std::abs(steps[other].load / step.load - 1) < kSameLoad;
      });
      const GridPoint point = others.empty() ? fit.best : search.best(start, others);
      fit.predictions.push_back(search.predicted(point, number));
      fit.predictions.back().is_held_out = !others.empty();
    }
  }
  return fit;
}

}  // namespace napkin::traced
