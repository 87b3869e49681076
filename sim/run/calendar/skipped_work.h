#pragma once

#include <vector>

#include "sim/stats/run_result.h"

namespace napkin {

/// Estimates what the components would have counted in the skipped time.
class SkippedWork {
 public:
  /// The counts of the components at one moment, see collect_counts.
  struct Counts {
    RunResult all;
    Duration simulated{0};  ///< since the statistics began
  };

  /// The counts are those at both ends of the stretch.
  void add(const Jump& jump, const Counts& before, const Counts& after);

  /// Adds the skipped time to the components of a result. `now` are the counts at its end.
  void add_to_components(const Counts& now, RunResult& result) const;

  void add_to_values(std::vector<NamedValue>& values) const;

 private:
  // The averages of its resources are integrals, in seconds.
  std::vector<ComponentResult> components_;
  std::vector<NamedValue> values_;
  Duration skipped_{0};
  Fraction weight_;  // the mean over the skipped time
};

}  // namespace napkin
