// Availability over a month. A month is too long to simulate, so runs measure the damage of each
// kind of fault, and of two faults at once. The sum weighs each damage with its rate.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "planning/faults/fault_kinds.h"
#include "planning/judgement.h"
#include "planning/trials.h"

namespace napkin::planning {

/// The sum is tested to be within this share of a direct simulation.
inline constexpr double kSumAccuracy = 0.2;

/// The part of a month's damage that one kind of fault causes, or two kinds at once cause besides.
struct FaultCost {
  std::string name;
  double per_month = 0;             ///< faults; 0 for the failures without a fault
  std::vector<double> unavailable;  ///< for each operation, the share of its requests that fail
  double failed_requests = 0;
  double outage_minutes = 0;  ///< most requests of an operation fail or wait
  bool recovers = true;       ///< else the numbers are lower bounds
  bool is_silent = false;     ///< a single fault does more harm if it refuses no connections
  std::string check{};        ///< see Damage
};

struct MonthlyOperation {
  std::string name;
  double requests = 0;
  double unavailable = 0;
};

struct AvailabilityReport {
  std::vector<FaultKind> kinds{};
  std::vector<FaultCost> faults{};  ///< the most failed requests first
  std::vector<MonthlyOperation> operations{};
  std::vector<MonthlyObjective> objectives{};
  /// The share of the time with overlapping faults that no run has measured.
  double unmeasured = 0;
  bool has_closed_loop = false;  ///< its users send less during a fault, so the sum is unconfirmed
  SearchEffort effort{};
  std::string stop_reason{};

  [[nodiscard]] double failed_requests() const;
  [[nodiscard]] double outage_minutes() const;

  /// The least favourable verdict of the objectives.
  [[nodiscard]] Verdict verdict() const;
};

/// `settings` give the load and the fleet. With `is_brief`, pairs of faults get few runs once they
/// cannot change a verdict. Throws ScenarioError and SearchStopped.
[[nodiscard]] AvailabilityReport sum_faults(Trials& trials,
                                            const std::vector<std::string>& settings,
                                            bool is_brief = false);

/// The same as a question of its own. `target` is the load, such as "load=5k/s"; empty: that of the
/// scenario. Throws ScenarioError.
[[nodiscard]] AvailabilityReport find_availability(Trials& trials, const std::string& target = {});

}  // namespace napkin::planning
