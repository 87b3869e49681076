// `plan --move`: how long a move of data takes, how fast it may copy, and what users feel.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "planning/cost/price_book.h"
#include "planning/moves/move_forecast.h"
#include "planning/moves/move_losses.h"
#include "planning/moves/move_verdicts.h"

namespace napkin::planning {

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
};

struct MoveReport {
  TimelineMove move{};
  std::optional<CopyTrial> written{};  ///< nothing if no data has moved
  double bytes = 0;
  double lead = 0;  ///< seconds until the first data flows
  std::optional<Duration> write_pause{};
  MoveStretches stretches{};
  MoveCalendar calendar{};
  bool follows_curve = false;
  std::vector<ExpectationResult> objectives{};
  std::size_t unjudged = 0;  ///< objectives that describe a phase of the written timeline
  std::size_t left_out = 0;  ///< other entries of the timeline
  bool has_searched = false;
  std::optional<CopyTrial> fastest{};  ///< that keeps the objectives
  std::optional<CopyTrial> too_fast{};
  std::uint64_t events_for_rates = 0;
  std::optional<MoveLoss> lost_source{};
  std::optional<MoveLoss> lost_target{};
  Currency currency{};
  std::optional<double> monthly_dollars{};  ///< more than before; nothing without a price
  double transfer_dollars = 0;              ///< once
  SearchEffort effort{};
  std::string stop_reason{};

  /// From the order to the cut-over, at the rate of this trial. May be infinite.
  [[nodiscard]] double seconds_with(const CopyTrial& trial) const;

  /// A move that never ends is a miss.
  [[nodiscard]] Verdict verdict() const;
};

/// Plans the first move of the timeline. Throws ScenarioError if there is none.
[[nodiscard]] MoveReport plan_move(Trials& trials,
                                   const std::string& target,
                                   const PriceBook& prices);

}  // namespace napkin::planning
