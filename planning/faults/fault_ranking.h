// Spares a costly system most of its trials with faults.
//
// Timers decide how long an outage lasts, so the whole fleet shows that at a fraction of its load.
// But more load can only make a failure worse. So the worst ones still need the full load.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "planning/faults/fault_trials.h"

namespace napkin::planning {

/// The trials that rank so many `cases`; nothing if that would save little. `faults` must have had
/// their healthy run.
[[nodiscard]] std::optional<FaultTrials> trials_for_ranking(const FaultTrials& faults,
                                                            std::size_t cases);

/// The effects of a failure at the lower load. The worse of a crash and a silent failure counts.
struct FaultRank {
  std::string group{};  ///< as in FailureCase
  bool passes = false;
  bool is_silent = false;
  Duration outage{0};
  double harmed = 0;  ///< requests, at the full load
  double level = 0;   ///< of the busiest survivor, at the full load
  /// For each part of the plan, its requests a second if the failure has multiplied them; else 0.
  std::vector<double> diverted{};
};

[[nodiscard]] FaultRank rank_of(const FaultTrials& light,
                                const FailureCase& failure,
                                const FaultTrial& trial);

struct FullLoadCase {
  std::size_t index = 0;              ///< of its rank
  std::optional<HostFault> manner{};  ///< nothing: both
  /// It tests only the survivors; the worse manner has run at the lower load.
  bool is_milder = false;
};

/// The failures that need the full load, the worst first. Of each group, these are the one with the
/// longest outage and the one that leaves the busiest survivor. A fallback may have a limit that no
/// utilisation shows, so each part also meets the failure that diverts the most requests to it.
/// Further cases are all that have not passed, and in a system that `may_tip` into a lasting
/// overload, all that harm a request.
[[nodiscard]] std::vector<FullLoadCase> cases_for_full_load(const std::vector<FaultRank>& ranks,
                                                            bool may_tip);

}  // namespace napkin::planning
