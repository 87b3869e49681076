// The fleet that arithmetic proposes before any run.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "planning/cost/price_book.h"
#include "planning/faults/conditions.h"
#include "planning/search/examiner.h"
#include "planning/search/fleet_search.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

/// The utilisations for which arithmetic proposes a fleet, until one passes.
inline constexpr double kCalculatedLevels[] = {kGuessedLevel, kAdvisedUse, 0.5};

/// The use of the processors of a component, in the worst state of a question.
struct ProcessorUse {
  std::string name{};  ///< "web", "the busiest of db"
  std::string component{};
  double busy = 0;  ///< with an autoscaler, at its largest size
};

/// The busiest first.
[[nodiscard]] std::vector<ProcessorUse> processor_uses(const ScenarioPlan& plan,
                                                       const SurvivalTest& survival);

/// The busiest processors by arithmetic, unless `run` has found something else clearly busier. It
/// may be null.
[[nodiscard]] FullPart busiest_part(const ScenarioPlan& plan,
                                    const SurvivalTest& survival,
                                    const RunResult* run);

/// Enlarges each part whose processors are busier than `level`, in the cheapest of the ways that it
/// offers: more instances, more copies or more cores. The result lacks the given `settings`.
/// Nothing if no part is that busy, or if one cannot grow.
[[nodiscard]] std::optional<Guess> fleet_by_arithmetic(const Variants& variants,
                                                       const SurvivalTest& survival,
                                                       const std::vector<std::string>& settings,
                                                       const PriceBook& prices,
                                                       double level);

/// The smallest of the calculated fleets that no test has refuted; else the finding that all miss.
[[nodiscard]] Guess unrefuted_guess(const Examiner& examiner,
                                    const Duty& duty,
                                    const PriceBook& prices);

}  // namespace napkin::planning
