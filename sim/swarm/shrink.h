#pragma once

#include <functional>  // function
#include <string>      // string

#include "sim/scenario/tree_edits.h"
#include "sim/swarm/trial.h"

namespace napkin {

/// Makes a failing trial as small as possible, while it still breaks the same objective or audit:
/// fewer events, shorter and rounder times, fewer settings, smaller numbers, a shorter run.
///
/// This works because random streams have names: without a fault, the rest of the run draws the
/// same numbers.
///
/// Source: Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE
/// Transactions on Software Engineering 28(2), 2002, section 3. It takes some hundred runs.
class Shrinker {
 public:
  /// `trials` must outlive it. `go_on` is called before each run; returning false ends the search.
  Shrinker(const TrialSource& trials, std::string broken, std::function<bool()> go_on)
      : trials_(trials), broken_(std::move(broken)), go_on_(std::move(go_on)) {}

  /// Returns the smallest trial that was found.
  [[nodiscard]] Trial shrink(Trial trial);

 private:
  /// Replaces the best trial if the candidate fails, too.
  bool accept(Trial candidate);

  bool remove_events();
  void remove_settings();
  bool simplify_times();
  bool lower_numbers();
  bool shorten_run();

  const TrialSource& trials_;
  std::string broken_;
  std::function<bool()> go_on_;
  Trial best_;
};

}  // namespace napkin
