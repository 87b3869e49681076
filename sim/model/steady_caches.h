#pragma once

#include <vector>

#include "sim/model/key_flows.h"

namespace napkin {

/// The caches of `traffic`, each in balance with the requests that reach it now. Their misses
/// change these requests, so `Traffic` repeats this until nothing changes.
[[nodiscard]] std::vector<Traffic::Cache> balanced_caches(const Traffic& traffic,
                                                          const KeyFlows& flows);

}  // namespace napkin
