// Gathers the requests that reach each cache, and what the arithmetic cannot know about them.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/model/cache_model.h"
#include "sim/model/key_flows.h"
#include "sim/model/object_sizes.h"

namespace napkin {

/// Everything that reaches one cache.
struct CacheUse {
  using Obstacle = Traffic::Cache::Obstacle;

  std::vector<BandDemand> bands;  ///< a last entry has the unknown keys
  BandDemand all{};
  Leeway reads_bound{};
  bool has_uncounted_puts = false;
  bool has_uncounted_deletes = false;
  bool has_telling_values = false;  ///< they decide the further steps
  bool is_checked = false;
  double paired_stores = 0;  ///< per second, by requests that also delete an object
  /// By band, the share of the keys that it cannot keep, because its store lacks them.
  std::optional<std::vector<double>> lacking{};
  std::optional<std::vector<double>> kept_missing{};  ///< the same, if it keeps that they lack
  bool lacks_unknown_keys = false;
  bool may_gain_rows = false;  ///< writes may add these keys to the store
  double default_reads = 0;
  double user_reads = 0;
  std::set<std::size_t> origins{};  ///< of all its requests
  std::vector<const Traffic::Cache*> in_front{};
  double fill_seconds = 0;            ///< summed over the fills of a second
  std::size_t store = 0;              ///< see Traffic::Cache
  ObjectSizes stored{bands.size()};   ///< by requests that have a size
  ObjectSizes fetched{bands.size()};  ///< the replies after a miss
  bool has_unknown_sizes = false;

  void add(double BandDemand::* kind, const KeyMix& keys, double per_second);

  void add_requests(const std::string& operation,
                    const KeyMix& keys,
                    double per_second,
                    Leeway bound);

  [[nodiscard]] ObjectSizes sizes() const;

  [[nodiscard]] Obstacle obstacle() const;

  /// The reason why a cache whose misses are known cannot start settled.
  [[nodiscard]] Obstacle obstacle_of_contents(const ScenarioPlan::Part& part,
                                              bool has_unknown_policy) const;
};

/// One for each cache of `traffic`, in the same order.
[[nodiscard]] std::vector<CacheUse> uses_of_caches(const Traffic& traffic, const KeyFlows& flows);

}  // namespace napkin
