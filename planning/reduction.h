#pragma once

#include <cstdint>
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

/// True if a search cannot afford its runs as they are written.
[[nodiscard]] bool is_large(const ScenarioPlan& plan);

/// The runs of a large system that is divided into so many parts.
[[nodiscard]] Reduction reduction_for(const ScenarioPlan& plan, std::int64_t parts);

/// True if nothing changes over the run, and no objective depends on its length.
[[nodiscard]] bool is_steady(const ScenarioPlan& plan);

/// The times that the calendar of a calm run needs before it can jump.
struct Settling {
  Duration warm_up{0};
  Duration stretch{0};
  /// False if it has not jumped. Such short runs may then miss what happens only now and then, so
  /// they confirm nothing.
  bool is_proven = true;
  /// True if a later phase may do harm, such as the end of a leak. Only a run of the written length
  /// that runs on can confirm a load then.
  bool has_later_phase = false;
};

/// Shortens a steady run to these times. The queues of a busy resource get more.
void shorten_to_stretch(ScenarioPlan& plan, const Settling& settling);

/// The events of one exact run, roughly.
[[nodiscard]] double events_of_run(const ScenarioPlan& plan);

/// Shortens a steady run to the requests that can decide its objectives. Returns false, and changes
/// nothing, if the run is not steady, or if that would save less than half of it.
bool shorten_to_requests(ScenarioPlan& plan);

/// Shortens the run of a large system, but keeps its faults, its peaks and the windows of its
/// objectives. With `keeps_length`, it shortens only a run that is too long for a search. Returns
/// false if the run is still too long.
[[nodiscard]] bool fit_whole_run(ScenarioPlan& plan, bool keeps_length);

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
