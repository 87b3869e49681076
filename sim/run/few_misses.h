// A distribution of keys keeps its popular ones for ever, whereas real traffic brings new, deleted
// and absent keys. So a calculated miss ratio can be far lower than any real cache achieves.
#pragma once

#include "sim/model/traffic.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Adds a doubt if `cache` has missed almost never, as `fill` shows, and if the objectives would
/// not hold with a realistic share of new keys.
void note_few_misses(const Traffic& traffic,
                     const Traffic::Cache& cache,
                     const CacheFill& fill,
                     RunResult& result);

}  // namespace napkin
