// The duration of a move under a load that changes.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/model/timeline_moves.h"

namespace napkin::planning {

/// In seconds. The catch-up is infinite if the writes outrun it.
struct MoveDuration {
  double copy = 0;
  double catch_up = 0;
};

/// The streams of one move by the load at which they were seen, as a share of the peak.
using StreamsByLoad = std::map<double, std::vector<CopyStream>>;

/// The load of a component from the start of its move on.
class LoadDuringMove {
 public:
  LoadDuringMove(const ScenarioPlan& plan, const TimelineMove& move);

  /// As a share of the peak.
  [[nodiscard]] double lowest() const;

  /// That of the slowest stream. Requires: `seen` has the peak, and equally many streams at each
  /// load.
  [[nodiscard]] MoveDuration duration(const StreamsByLoad& seen) const;

 private:
  struct Step {
    double seconds = 0;
    double load = 1;
  };

  [[nodiscard]] MoveDuration duration_of(const StreamsByLoad& seen, std::size_t stream) const;

  std::vector<Step> steps_;  // the last one is endless
};

/// The whole move as one stream at the peak, by arithmetic.
[[nodiscard]] CopyStream calculated_stream(const ScenarioPlan& plan, const TimelineMove& move);

}  // namespace napkin::planning
