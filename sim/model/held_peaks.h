// The overrides that bring the peaks of a load into a run.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/spec/scenario_plan.h"

namespace napkin {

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

/// The overrides that begin the run later in the day. Unlike held peaks, they keep the distances
/// between the peaks of several daily loads. Nothing if one key stands for different hours.
[[nodiscard]] std::optional<std::vector<std::string>> later_in_day(const ScenarioPlan& plan,
                                                                   Duration delay);

}  // namespace napkin
