// The effect of an empty cache on a result, at the start of the run or after a later loss.
#pragma once

#include "sim/model/traffic.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Adds a notice for each warm cache whose loss would overload a resource, by arithmetic.
void note_empty_caches(const Traffic& traffic, RunResult& result);

/// Makes the missed objectives inconclusive that could hold once this cache has filled. `notice`
/// says that it could not start settled.
void withhold_misses_while_filling(const Traffic& traffic,
                                   const Traffic::Cache& cache,
                                   const Notice& notice,
                                   RunResult& result);

}  // namespace napkin
