#pragma once

#include <string>
#include <vector>

#include "planning/cost/billed_month.h"
#include "planning/cost/usage.h"

namespace napkin::planning {

/// A cache that fills during a run misses far more often than in a month. This takes the surplus of
/// these misses out of the measured usage, by the steady state. Returns a sentence on the
/// corrected caches, and one on those that it cannot correct.
[[nodiscard]] std::vector<std::string> settle_caches(const MonthlyLoad& load,
                                                     const RunResult& run,
                                                     Usage& usage);

}  // namespace napkin::planning
