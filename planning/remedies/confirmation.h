// Tests the causes that a run has found, by further runs with the same random numbers.
#pragma once

#include <string>
#include <vector>

#include "planning/remedies/weaknesses.h"
#include "planning/runner.h"

namespace napkin::planning {

/// A run without one suspected cause.
struct CauseTrial {
  std::optional<TimelineEvent> without{};  ///< its entry is left out of the timeline
  std::string setting{};                   ///< or else this one is added
  ExpectationResult outcome{};
  bool ends_harm = false;  ///< the verdict has turned
};

struct ExplainedObjective {
  Cause cause{};
  ExpectationResult objective{};
  std::vector<CauseTrial> trials{};
  std::optional<TimelineEvent> withdrawn{};  ///< the run blamed it, but its removal changes nothing
  bool is_to_mend = false;                   ///< see objectives_to_mend
};

struct WhyReport {
  RunResult result{};
  std::vector<ExplainedObjective> explained{};
  Weaknesses weaknesses{};
  std::string stop_reason{};          ///< empty if all runs were complete
  std::uint64_t events_of_facts = 0;  ///< of the runs that test the causes
  /// Set if `result` is that of a variant: one with the settings `longer`, which shows a miss after
  /// the written end, or one with the objectives `assumed`, if a failing scenario has none.
  std::optional<RunResult> written{};
  std::vector<std::string> longer{};
  std::vector<std::string> assumed{};

  /// The result that gives the verdict.
  [[nodiscard]] const RunResult& asked() const { return written ? *written : result; }
};

/// Runs the scenario, then once without each trigger, and then the experiments. If a cause is not
/// known, it leaves out each entry of the timeline in turn. A later miss is explained in a longer
/// run. Throws ScenarioError.
[[nodiscard]] WhyReport explain_causes(const LoadRequest& scenario, const Runner& runner);

}  // namespace napkin::planning
