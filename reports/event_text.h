// The events of a timeline and the decisions of components, as clauses.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>

#include "sim/stats/run_result.h"

namespace napkin::reports {

/// A time of the run, rounded to milliseconds: "12.1s".
[[nodiscard]] std::string moment_text(std::chrono::nanoseconds time);

/// The length of an outage or a change, rounded to what matters: "0.62s", "3.1s", "124s".
[[nodiscard]] std::string length_text(std::chrono::nanoseconds length);

/// Names a server. Without one, a clause has its address.
using ServerName = std::function<std::string(const std::string& address)>;

/// A timeline event as a clause: "db slowed down".
[[nodiscard]] std::string event_text(const TimelineEvent& event, const ServerName& name = {});

/// Its end: "db was fast again".
[[nodiscard]] std::string event_end_text(const TimelineEvent& event, const ServerName& name = {});

/// A decision as a clause: "rows.shard[0].node[1] was promoted".
[[nodiscard]] std::string decision_text(const ComponentDecision& decision,
                                        const ServerName& name = {});

/// The importance of a decision for the story of a run, from 0 for the highest. Nothing if a story
/// does not tell it.
[[nodiscard]] std::optional<std::size_t> rank_in_story(const ComponentDecision& decision);

/// " (default fail_over_after = 5s)": the keys that timed a decision and that the scenario leaves
/// out. May be empty.
[[nodiscard]] std::string decision_defaults(const RunResult& result,
                                            const ComponentDecision& decision);

/// The role of a server: "the primary of rows", "node 1 of rows shard 2". The shard is named only
/// if there are several. Other addresses stay.
[[nodiscard]] std::string role_of(const RunResult& result,
                                  const std::string& address,
                                  bool is_former = false);

/// The missed objective on a component that this fault has hit, if calls to that have failed; else
/// null.
[[nodiscard]] const ExpectationResult* missed_at_target(const RunResult& result,
                                                        const TimelineEvent& event);

}  // namespace napkin::reports
