// The objectives of a whole move, from its simulated stretches.
#pragma once

#include <optional>
#include <vector>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// True for an objective on the state at the end of its window, such as `moving(db) == 0%`, or on a
/// count that adds up until then.
[[nodiscard]] bool is_on_end_state(const Expectation& objective);

struct MoveStretches {
  RunResult before{};
  RunResult copy{};
  std::vector<RunResult> cut_over{};  ///< from the end of the copy until the writes have switched
  std::optional<RunResult> after{};
  std::optional<RunResult>
      early{};  ///< the first moments of the copy, whose stretch may outlast it
};

/// The real course of the move, in seconds of the written run.
struct MoveCalendar {
  double start = 0;
  double switched = 0;
  double ended = 0;
  double run_end = 0;

  /// True if the window of an objective has a part of the time until the cut-over.
  [[nodiscard]] bool meets_copy(const Measure& measure) const;

  /// True if its window ends during the move. Rows count as moving until the old ones are dropped.
  [[nodiscard]] bool is_unfinished_for(const Measure& measure) const;
};

/// `index` is the place of the objective in the stretches.
[[nodiscard]] ExpectationResult judge_over_move(const Expectation& objective,
                                                std::size_t index,
                                                const MoveStretches& stretches,
                                                const MoveCalendar& calendar);

/// True if the store that the move leaves is too small, so that no rate of the copy helps.
[[nodiscard]] bool fails_afterwards(const MoveStretches& seen,
                                    const std::vector<Expectation>& objectives,
                                    Time switched);

/// True if the cut-over misses one of the `judged` objectives, which is met before and after it.
[[nodiscard]] bool misses_only_at_cut_over(const MoveStretches& seen,
                                           const std::vector<ExpectationResult>& judged);

/// A value far below its limit is no reason for a slower copy, even if its stretch is too short for
/// a verdict.
[[nodiscard]] bool speaks_against_rate(const ExpectationResult& objective);

}  // namespace napkin::planning
