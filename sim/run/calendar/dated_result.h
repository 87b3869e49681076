#pragma once

#include "sim/stats/run_result.h"

namespace napkin {

/// Converts the instants that the models have recorded into dates, and adds the jumps.
void put_on_calendar(const Calendar& calendar, RunResult& result);

}  // namespace napkin
