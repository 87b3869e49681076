#pragma once

#include <optional>
#include <string>
#include <vector>

#include "planning/cost/price_book.h"
#include "planning/trials.h"
#include "sim/model/timeline_moves.h"

namespace napkin::planning {

/// The dollars more in each month; nothing without a price. `sizes` are the settings before it.
[[nodiscard]] std::optional<double> monthly_cost_of(const TimelineMove& move,
                                                    const std::vector<std::string>& sizes,
                                                    Trials& trials,
                                                    const PriceBook& prices);

}  // namespace napkin::planning
