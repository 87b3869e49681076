// The search for the fastest copy that keeps the objectives.
#pragma once

#include <cstdint>
#include <functional>

#include "planning/moves/move_plan.h"

namespace napkin::planning {

/// Runs a copy at this rate, and stores it as `fastest` or `too_fast` of the report. True if it
/// meets the objectives.
using TryRate = std::function<bool(double rate, std::uint64_t added_to_seed)>;

/// Ends at a missed objective, at the rate that the servers reach, or when the copy is shorter
/// than a stretch. Another seed confirms the answer.
void find_fastest_copy(const CopyTrial& written,
                       const MoveRuns& runs,
                       const LoadDuringMove& load,
                       const TryRate& try_rate,
                       MoveReport& report);

}  // namespace napkin::planning
