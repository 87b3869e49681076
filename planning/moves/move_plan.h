// How long a move of data takes, how fast it may copy, and what users feel.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planning/cost/price_book.h"
#include "planning/moves/move_forecast.h"
#include "planning/moves/move_losses.h"
#include "planning/moves/move_runs.h"
#include "planning/moves/move_verdicts.h"

namespace napkin::planning {

/// The rest is a margin for a busier day, and for rows that cost more.
inline constexpr double kShareOfFastest = 0.7;

/// A stretch of the copy at one rate, at the peak load.
struct CopyTrial {
  double wanted = 0;  ///< bytes per second; 0: no limit
  double rate = 0;
  bool is_held_back = false;
  double write_load = 0;
  MoveDuration duration{};
  Verdict verdict = Verdict::kInconclusive;  ///< without the objectives on the end state
  std::optional<ExpectationResult> unmet{};
  std::optional<Overload> overload{};
  std::optional<BusyResource> busiest{};
  bool is_at_top_rate = false;  ///< see DataMove

  [[nodiscard]] double reached() const { return is_held_back ? rate : wanted; }
};

/// The plan of one change.
struct MoveReport {
  TimelineMove move{};
  bool is_last = false;                ///< of the timeline
  std::optional<CopyTrial> written{};  ///< nothing if no data has moved
  double bytes = 0;
  double lead = 0;  ///< seconds until the first data flows
  std::optional<Duration> write_pause{};
  MoveStretches stretches{};
  MoveCalendar calendar{};
  bool follows_curve = false;
  bool has_spikes = false;
  EventOutcome outcome{};  ///< of a change that copies nothing, when its run has ended
  std::vector<ExpectationResult> objectives{};
  bool has_searched = false;
  bool is_cut_over_to_blame = false;   ///< for a miss
  std::optional<CopyTrial> fastest{};  ///< that keeps the objectives
  std::optional<CopyTrial> too_fast{};
  std::optional<CopyTrial> recommended{};  ///< at kShareOfFastest; nothing if no limit was found
  std::uint64_t events_for_rates = 0;
  std::optional<MoveLoss> lost_source{};
  std::optional<MoveLoss> lost_target{};
  Currency currency{};
  std::optional<double> monthly_dollars{};  ///< more than before; nothing without a price
  double transfer_dollars = 0;              ///< once

  /// From the order to the cut-over, at the rate of this trial. May be infinite.
  [[nodiscard]] double seconds_with(const CopyTrial& trial) const;

  /// A move that never ends is a miss.
  [[nodiscard]] Verdict verdict() const;
};

/// Fills a report that has its move, and the start of its calendar. `settings` give the load, and
/// `sizes` the counts after the earlier moves. `judges` selects the objectives of this change.
/// Returns the entries of the timeline that its runs have had.
std::set<std::size_t> plan_step(Trials& trials,
                                const std::vector<std::string>& settings,
                                const std::vector<std::string>& sizes,
                                const std::function<bool(const Expectation&)>& judges,
                                const PriceBook& prices,
                                MoveRuns::Preparations& preparations,
                                MoveReport& report);

}  // namespace napkin::planning
