// The lumps that come from what a cache lacks or keeps for a while.
#pragma once

#include "sim/model/lumps/lump_list.h"

namespace napkin {

/// Hot keys that expire or are deleted, loads that go wrong, and keys that only rare steps write.
void add_cache_lumps(const Exposures& system,
                     const StepRates& rates,
                     const Traffic::Cache& cache,
                     LumpList& list);

}  // namespace napkin
