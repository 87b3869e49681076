#pragma once

// `plan --move`: the planned changes of the stores in a timeline, one after another.

#include <string>
#include <vector>

#include "planning/moves/move_plan.h"

namespace napkin::planning {

struct MoveSequence {
  std::vector<MoveReport> steps{};  ///< by time; never empty
  std::size_t unjudged = 0;         ///< objectives that describe a phase of the written timeline
  std::size_t left_out = 0;         ///< other entries of the timeline
  bool has_faults = false;  ///< that are no moves themselves; the plan does not judge their harm
  SearchEffort effort{};
  std::string stop_reason{};

  /// The worst one of a step.
  [[nodiscard]] Verdict verdict() const;
};

/// Throws ScenarioError if the timeline has no such change.
[[nodiscard]] MoveSequence plan_moves(Trials& trials,
                                      const std::string& target,
                                      const PriceBook& prices);

}  // namespace napkin::planning
