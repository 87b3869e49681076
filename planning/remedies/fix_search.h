#pragma once

#include <optional>
#include <string>
#include <vector>

#include "planning/cost/price_book.h"
#include "planning/judgement.h"
#include "planning/remedies/experiments.h"
#include "planning/search/examiner.h"
#include "planning/trials.h"

namespace napkin::planning {

/// Changes after which a longer run with other random numbers has met all objectives.
struct Fix {
  std::vector<std::string> settings;  ///< "web.cores=6"
  std::vector<std::string> relieves;  ///< for each setting: "web.cores", "retries"
  std::optional<double> extra_cost;   ///< dollars a month; nothing if a part has no price
  Cure cure{};  ///< its risks and side effects; without changes for more hardware
};

/// The answer to "what should I change?".
struct FixReport {
  Verdict before = Verdict::kInconclusive;  ///< of the scenario as it is
  Shortfall shortfall{};
  std::vector<std::string> load{};     ///< the overrides for the load to plan for
  std::vector<Fix> fixes{};            ///< the cheapest first
  std::vector<std::string> useless{};  ///< paths of remedies that were not enough alone
  bool has_undecided = false;          ///< noise hides whether a remedy is enough
  std::string stop_reason{};           ///< empty if the search has ended by itself
  SearchEffort effort{};
  PriceBook prices{};
  Conditions conditions{};
  Settings settled{};  ///< the overrides for the steady state in which the runs began
  bool is_exhaustive =
      true;  ///< false: the keys have too many combinations to rule out a cheaper one
  std::optional<Guess> best_so_far{};  ///< of a search that was stopped without a fix

  /// Met if the scenario needs no fix, or has one.
  [[nodiscard]] Verdict verdict() const;
};

/// Runs the experiments of `why` against all conditions, the free changes first. Without a free
/// fix, FleetSearch finds the cheapest hardware: each key alone, and then together. `target` is the
/// load, such as "load=5k/s"; empty: that of the scenario. Throws ScenarioError.
[[nodiscard]] FixReport find_fixes(Trials& trials,
                                   const std::string& target = {},
                                   const PriceBook& prices = {},
                                   const Conditions& conditions = {});

}  // namespace napkin::planning
