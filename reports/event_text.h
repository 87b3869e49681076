// The events of a timeline and the decisions of components, as clauses.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>

#include "sim/stats/run_result.h"

namespace napkin::reports {

/// A time of the run, rounded to milliseconds: "12.1s".
[[nodiscard]] std::string moment_text(std::chrono::nanoseconds time);

/// The length of an outage or a change, rounded to what matters: "0.62s", "3.1s", "124s".
[[nodiscard]] std::string length_text(std::chrono::nanoseconds length);

/// A timeline event as a clause: "db slowed down".
[[nodiscard]] std::string event_text(const TimelineEvent& event);

/// Its end: "db was fast again".
[[nodiscard]] std::string event_end_text(const TimelineEvent& event);

/// A decision as a clause: "rows.shard[0].node[1] was promoted".
[[nodiscard]] std::string decision_text(const ComponentDecision& decision);

/// The importance of a decision for the story of a run, from 0 for the highest. Nothing if a story
/// does not tell it.
[[nodiscard]] std::optional<std::size_t> rank_in_story(const ComponentDecision& decision);

/// " (default fail_over_after = 5s)": the keys that timed a decision and that the scenario leaves
/// out. May be empty.
[[nodiscard]] std::string decision_defaults(const RunResult& result,
                                            const ComponentDecision& decision);

/// Replaces an address in a text by the role of its server: "the primary of rows", "node 1 of
/// rows shard 2". The shard is named only if there are several. Other addresses stay.
[[nodiscard]] std::string with_role(const RunResult& result,
                                    std::string text,
                                    const std::string& address,
                                    bool is_former = false);

}  // namespace napkin::reports
