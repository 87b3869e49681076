#pragma once

#include <functional>  // function
#include <map>         // map
#include <optional>    // optional
#include <vector>

#include "sim/stats/verdict.h"

namespace napkin {

/// The outcome of a run at one load.
struct LoadTrial {
  Verdict verdict = Verdict::kInconclusive;  ///< the least favourable of all objectives
  bool holds = false;                        ///< the measured values alone meet all objectives
  double full_at = 0;    ///< the estimated load at which the busiest part is full; 0: unknown
  bool is_idle = false;  ///< no part is busy, so a higher load may meet the objectives too
  bool has_run = true;   ///< false: arithmetic has judged it
  bool is_valid = true;  ///< false: the scenario cannot have this load
};

/// The largest load that meets the objectives.
struct Capacity {
  /// The largest load whose measured values meet all objectives; nothing if there is none.
  std::optional<double> load;
  /// The largest load at which all objectives are certainly met.
  std::optional<double> lowest;
  /// The smallest load at which one is certainly missed.
  std::optional<double> highest;
};

/// Finds the largest load that meets the objectives: brackets it with the estimate of the trials,
/// then halves the brackets.
///
/// The loads between `lowest` and `highest` are those that the verdicts do not decide. Every
/// verdict is a test at 95%, so this is the confidence interval that belongs to these tests
/// (Casella and Berger, "Statistical inference", 2nd ed., section 9.2.1).
///
/// A higher load can help only an idle system, such as a cache that needs traffic. If other trials
/// contradict each other, the lower load counts.
class LoadSearch {
 public:
  struct Options {
    double start = 0;               ///< the load of the first trial, above 0
    double precision = 0.02;        ///< the width of the final brackets, relative to the load
    double precision_above = 0.02;  ///< the same for the brackets above `lowest`
    double aim = 1.02;  ///< the share of the estimated full load that the search tries next
    int trials_max = 24;
    std::vector<double> further{};  ///< loads that follow the first one, if they are lower
    /// Rounds a load to one that the scenario can have; by default to three digits.
    std::function<double(double)> round{};
  };

  /// Runs the system at a load. Called once for each load.
  using Run = std::function<LoadTrial(double load)>;

  LoadSearch(Run run, Options options);

  [[nodiscard]] Capacity find();

  /// The result of the trials so far.
  [[nodiscard]] Capacity found() const;

 private:
  /// Neighbouring loads between which an answer changes; either may be missing.
  struct Bracket {
    std::optional<double> below;
    std::optional<double> above;
  };

  /// Between the loads for which `is_good` holds and the first one for which it does not.
  [[nodiscard]] Bracket bracket(const std::function<bool(const LoadTrial&)>& is_good) const;
  [[nodiscard]] std::optional<double> next_load() const;
  [[nodiscard]] std::optional<double> load_above() const;
  [[nodiscard]] std::optional<double> load_below() const;
  [[nodiscard]] std::optional<double> load_above_doubt() const;
  [[nodiscard]] std::optional<double> untried(double load) const;
  [[nodiscard]] std::optional<double> load_between(const Bracket& bracket) const;

  Run run_;
  Options options_;
  std::map<double, LoadTrial> trials_;  // by load
  std::optional<double> invalid_;       // the load that ended the range of the parameter
};

/// The largest load up to `start` that passes a costly test; nothing if none of `tries` loads does.
/// The first step down is the share `step` of the load, and the steps grow. `precision` is the
/// relative distance to the lowest load that failed.
struct Descent {
  double start = 0;
  double step = 0;
  double precision = 0;
  int tries = 0;
  std::function<double(double)> round{};

  [[nodiscard]] std::optional<double> find(const std::function<bool(double load)>& passes) const;
};

}  // namespace napkin
