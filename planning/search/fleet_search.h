// The search for the cheapest fleet, which `--min`, `--fix` and the whole plan share.
//
// It begins with the fleet that arithmetic gives, and goes on in growing steps. A fleet that passes
// rules out all costlier ones. A fleet that misses rules out all that cannot mend its failure.

#pragma once

#include <functional>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planning/cost/bill.h"
#include "planning/cost/exclusions.h"
#include "planning/grid.h"
#include "planning/search/examiner.h"
#include "planning/search/key_effects.h"
#include "planning/sweep_row.h"
#include "sim/model/system_model.h"

namespace napkin::planning {

/// Every configuration is read before the first run.
inline constexpr std::size_t kConfigurationsMax = 2000;

/// Arithmetic takes a fleet for enough if its cores are at most this busy.
inline constexpr double kGuessedLevel = 0.85;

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
  SweepRow row{};                        ///< if it was simulated
  Shortfall shortfall{};                 ///< if it was simulated
  std::optional<Exclusion> exclusion{};  ///< what rules it out, for kFull
  std::optional<MachineMisfit> misfit{};
  std::vector<std::string> without_price{};
  Bill bill{};  ///< if it was simulated

  double level = 0;  ///< of its busiest resource, by arithmetic
  Rigour rigour = Rigour::kNone;
  std::vector<Packing> packings{};
  bool is_skipped = false;                ///< even a larger one was undecided
  std::map<std::string, double> loads{};  ///< of its resources, by arithmetic
  bool overbooks = false;  ///< its pools can open more connections than a server accepts

  /// Inconclusive if it was not judged.
  [[nodiscard]] Verdict verdict() const;
};

struct FleetQuestion {
  Duty duty{};
  PriceBook prices{};
  DataGrowth data{};
  /// If set, other configurations are left out, and those that are nearly full get no run.
  std::function<bool(const ScenarioPlan&)> allows{};
  double cost_below = std::numeric_limits<double>::infinity();
  /// napkin has chosen the values. Invalid ones are left out, and those without a price get a run.
  bool is_proposed = false;
  /// No costly trial begins that would take all runs beyond these events.
  double events_max = std::numeric_limits<double>::infinity();
  std::set<std::string> ordered{};  ///< further paths for which a larger value never hurts
  std::map<std::string, Settings> companions{};  ///< settings that come with a setting
};

/// An empty value of an axis leaves its key as it is.
class FleetSearch {
 public:
  /// `examiner` must outlive it. Throws ScenarioError.
  FleetSearch(Examiner& examiner, Grid grid, FleetQuestion question);

  /// Finds the `wanted` cheapest configurations that meet the conditions. The first one is tested
  /// with `rigour`. Throws SearchStopped.
  void run(std::size_t wanted, Rigour rigour);

  /// Tests only the costliest configuration. False if its miss rules out all others.
  [[nodiscard]] bool has_hope();

  /// False if the limit on events has left a cheaper configuration untested.
  [[nodiscard]] bool is_exhaustive() const { return is_exhaustive_; }

  /// The cheapest one that has passed its tests; null if there is none.
  [[nodiscard]] const Configuration* cheapest() const;

  /// That one, or else the cheapest one that arithmetic takes for enough.
  [[nodiscard]] std::optional<Guess> guess() const;

  /// Without the load.
  [[nodiscard]] Settings settings(const Configuration& one) const;

  /// The cheapest first.
  [[nodiscard]] const std::vector<Configuration>& configurations() const { return configurations_; }

 private:
  void add(std::size_t point, const SystemModel& written);
  [[nodiscard]] Bill bill_of(const CompiledScenario& scenario, BilledMonth month) const;
  bool take_step(std::size_t rank, Rigour rigour);
  void examine(Configuration& one, Rigour rigour);
  void note(Configuration& one, const Examination& examination);
  void sort();

  Examiner& examiner_;
  Grid grid_;
  FleetQuestion question_;
  std::vector<Configuration> configurations_;
  std::size_t misses_ = 0;  // in the search for the present rank
  std::size_t runs_ = 0;
  bool is_exhaustive_ = true;
};

}  // namespace napkin::planning
