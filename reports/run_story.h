// The story of a run: its faults and changes in the order of time, each with its effect.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "sim/stats/run_result.h"

namespace napkin::reports {

struct StoryLine {
  std::optional<std::chrono::nanoseconds> time{};  ///< nothing for a line about the whole run
  std::string text{};                              ///< whole sentences; not escaped

  friend bool operator==(const StoryLine&, const StoryLine&) = default;
};

/// Tells the worst outages with their events and ends, planned changes, and a few decisions. The
/// harmless events share one line. Empty if nothing happened.
[[nodiscard]] std::vector<StoryLine> run_story(const RunResult& result);

/// The time of a line, as it stands before the text: "13.1s". Empty for a line without one.
[[nodiscard]] std::string time_of_line(const StoryLine& line);

}  // namespace napkin::reports
