#pragma once

#include <optional>  // optional
#include <string>    // string
#include <vector>

#include "sim/spec/scenario_plan.h"

namespace napkin::planning {

/// How a search makes each run of a large system cheaper: a part of the users and instances, for a
/// shorter time, without faults.
struct Reduction {
  std::string slice;     ///< "1/4"; empty: the whole system
  Duration duration{0};  ///< of a run

  /// "1/4 of the system for 8s".
  [[nodiscard]] std::string text() const;

  /// Shortens the run and removes its faults. The objectives are then about all of it.
  void shorten(ScenarioPlan& plan) const;
};

/// Nothing for a system whose runs are short enough. `may_slice`: false if it is a slice already.
[[nodiscard]] std::optional<Reduction> reduction_for(const ScenarioPlan& plan, bool may_slice);

/// Shortens a steady run to the requests that can decide its objectives. Returns false, and changes
/// nothing, if the run is not steady, or if that would save less than half of it.
bool shorten_to_requests(ScenarioPlan& plan);

/// Shortens the run of a large system, but keeps its faults, its peaks and the windows of its
/// objectives. Returns false if the run is still too long for a search.
[[nodiscard]] bool fit_whole_run(ScenarioPlan& plan);

/// The time in which a run must contain the peaks of the load.
struct PeakWindow {
  std::optional<Time> since{};  ///< nothing: a peak during the warm-up may stay there
  Time until{0};
  bool holds_curves = false;  ///< also if their peaks are in the window
};

/// The overrides that bring each peak of the load into the window: a curve, a ramp or a day stays
/// at its highest rate, and spikes come earlier. Empty if the window contains all peaks.
[[nodiscard]] std::vector<std::string> peak_settings(const ScenarioPlan& plan,
                                                     const PeakWindow& window);

}  // namespace napkin::planning
