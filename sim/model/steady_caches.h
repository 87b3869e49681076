#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/model/key_flows.h"

namespace napkin {

/// The caches of `traffic`, each in balance with the requests that reach it now. Their misses
/// change these requests, so `Traffic` repeats this until nothing changes.
[[nodiscard]] std::vector<Traffic::Cache> balanced_caches(const Traffic& traffic,
                                                          const KeyFlows& flows);

/// A cache that has lost all objects, together with its copies in other regions and groups.
struct EmptiedCache {
  const Traffic::Cache* cache = nullptr;   ///< the first copy
  std::map<std::string, double> misses{};  ///< of all caches, for `Traffic::with_misses`
};

/// One for each cache that is read, in the order of the scenario.
[[nodiscard]] std::vector<EmptiedCache> emptied_caches(const Traffic& traffic);

}  // namespace napkin
