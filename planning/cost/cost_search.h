#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/cost/bill.h"
#include "planning/cost/fleet_bill.h"
#include "planning/faults/conditions.h"
#include "planning/grid.h"
#include "planning/judgement.h"
#include "planning/range_effects.h"
#include "planning/sweep_row.h"
#include "planning/trials.h"

namespace napkin::planning {

/// A configuration: a point of the grid.
struct Configuration {
  enum class State : std::uint8_t {
    kOpen,      ///< not simulated
    kFull,      ///< the arithmetic needs more cores than it has
    kMissed,    ///< simulated, and it missed an objective
    kExceeded,  ///< a configuration with at least its capacity missed one
    kMisfit,    ///< a machine lacks memory, or may not be so busy for long
    kUnpriced,  ///< a part has no price
    kMet,
    kUnsure,  ///< noise hides whether it meets all objectives
  };

  std::size_t point = 0;
  std::vector<std::string> values;
  double cost = 0;  ///< machines and storage, in dollars a month; a lower bound until its run
  State state = State::kOpen;
  SweepRow row{};          ///< if it was simulated
  Shortfall shortfall{};   ///< if it was simulated
  std::string overload{};  ///< the forecast that rules it out, for kFull
  std::optional<MachineMisfit> misfit{};
  std::vector<std::string> without_price{};
  Bill bill{};  ///< if it was simulated

  /// Inconclusive if it was not judged.
  [[nodiscard]] Verdict verdict() const;
};

/// The load, the conditions and the prices of a search.
struct CostQuestion {
  std::vector<std::string> settings{};  ///< of all configurations: the load with its reserve
  Conditions conditions{};
  PriceBook prices{};
  DataGrowth data{};
  /// If set, the configurations have at least the instances and the room of this system. Those
  /// that arithmetic shows to be nearly full are not run.
  const ScenarioPlan* extends = nullptr;
};

/// All configurations, the cheapest first. The search ends at the first one that is confirmed.
[[nodiscard]] std::vector<Configuration> search_cheapest(Trials& trials,
                                                         const Grid& grid,
                                                         const CostQuestion& question);

/// The answer to "which configuration is the cheapest?".
struct CostReport {
  Grid grid;
  std::vector<Configuration> configurations;  ///< the cheapest first
  Conditions conditions{};
  Currency currency{};
  std::optional<UncertainAnswer> uncertain{};
  SearchEffort effort{};
  bool moves_peaks = false;
  bool stays_down = false;    ///< the cheapest one does not recover from a burst
  std::string stop_reason{};  ///< empty if the search has ended by itself

  /// A configuration without a price that may be cheaper than all that meet the objectives; null
  /// if there is none. Then there is no ranking.
  [[nodiscard]] const Configuration* unranked() const;

  [[nodiscard]] std::size_t count(Configuration::State state) const;

  /// Those that meet the objectives, and those that may, by cost.
  [[nodiscard]] std::vector<const Configuration*> found() const;

  /// Whether a configuration meets the objectives.
  [[nodiscard]] Verdict verdict() const;
};

/// Reads the values to choose from, such as "web.replicas=2..20". Throws ScenarioError.
[[nodiscard]] Grid read_configurations(const std::vector<std::string>& axes);

/// Finds the three cheapest configurations that meet the objectives. `target` is the load, such as
/// "load=5k/s"; empty: that of the scenario. Throws ScenarioError.
[[nodiscard]] CostReport find_cheapest(Trials& trials,
                                       const Grid& grid,
                                       const std::string& target = {},
                                       const Conditions& conditions = {},
                                       const PriceBook& prices = {});

}  // namespace napkin::planning
