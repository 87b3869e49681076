#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "sim/stats/run_result.h"

namespace napkin::reports {

/// A time of the run, rounded to milliseconds: "12.1s".
[[nodiscard]] std::string moment_text(std::chrono::nanoseconds time);

/// A timeline event as a clause: "db slowed down".
[[nodiscard]] std::string event_text(const TimelineEvent& event);

/// A decision as a clause: "rows.shard[0].node[1] was promoted".
[[nodiscard]] std::string decision_text(const ComponentDecision& decision);

/// " (default fail_over_after = 5s)": the keys that timed a decision and that the scenario leaves
/// out. May be empty.
[[nodiscard]] std::string decision_defaults(const RunResult& result,
                                            const ComponentDecision& decision);

/// One line for each fault with what users felt, and a few for the decisions that followed. Empty
/// if there is nothing to say besides the faults themselves.
[[nodiscard]] std::vector<std::string> fault_story(const RunResult& result);

}  // namespace napkin::reports
