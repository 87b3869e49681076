// The steady state of one cache, if requests draw their keys independently.
//
// Each key alternates between absent and present. A full cache evicts an object after one
// characteristic time, as in the approximation of Che, Tung and Wang, "Hierarchical web caching
// systems", 2002.
#pragma once

#include <optional>
#include <vector>

#include "sim/component/cache_profile.h"
#include "sim/model/popularity.h"
#include "sim/model/spaced_reads.h"

namespace napkin {

/// The requests per second for the keys of one band together.
struct BandDemand {
  double reads = 0;
  double fills = 0;   ///< the reads that would store the object after a miss
  double writes = 0;  ///< besides those
  double deletes = 0;
};

struct CacheDemand {
  std::vector<BandDemand> bands{};
  std::optional<double> room{};  ///< objects, or the unit of `sizes`
  std::vector<double> sizes{};   ///< by band: the room that an object takes; empty: 1
  double fill_seconds = 0;       ///< from a miss until the object is stored
  SpacedReads spacing{};
};

struct CacheBalance {
  std::vector<double> misses{};   ///< by band: the share of the reads
  std::vector<double> fetches{};  ///< the same without the misses that wait for another one
  SettledCache contents{};        ///< its `objects` are those of all servers, without copies

  [[nodiscard]] bool is_full() const { return !contents.free_at_eviction.empty(); }

  /// The longest time for which an object that nobody uses stays.
  [[nodiscard]] double stay_seconds() const;
};

/// The state after 30 days. Requires: `demand` has an entry for each band.
[[nodiscard]] CacheBalance cache_balance(const std::vector<KeyBand>& bands,
                                         const CacheRules& rules,
                                         const CacheDemand& demand);

/// The load and the limits of a cache whose requests all have the same keys. Rates are per second.
struct CacheLoad {
  double reads = 0;
  double ttl_seconds = 0;
  std::optional<double> room{};  ///< objects
  double writes = 0;             ///< besides those after a miss
  double deletes = 0;
};

/// The share of its reads that miss, if each miss stores the object at once.
[[nodiscard]] double steady_miss_share(const std::vector<KeyBand>& bands, const CacheLoad& load);

}  // namespace napkin
