#pragma once

#include <cstddef>   // size_t
#include <cstdint>   // int64_t
#include <optional>  // optional

#include "sim/component/part_measures.h"

namespace napkin::components {

/// The activity of a cache since the end of the warm-up, and its present content.
struct CacheCounts {
  std::int64_t hits = 0;
  std::int64_t misses = 0;
  std::int64_t evicted = 0;
  std::int64_t objects = 0;
  std::int64_t gained = 0;               ///< the growth of `objects`
  std::optional<std::int64_t> stored{};  ///< bytes; nothing if the cache only counts objects

  CacheCounts& operator+=(const CacheCounts& other) {
    hits += other.hits;
    misses += other.misses;
    evicted += other.evicted;
    objects += other.objects;
    gained += other.gained;
    stored = other.stored ? stored.value_or(0) + *other.stored : stored;
    return *this;
  }
};

/// Declares the measures that all caches have. `read` returns the CacheCounts of an instance of a
/// `Part`.
template <class Part, class Read>
void add_cache_measures(Measures<Part>& measures, Read read) {
  measures
      .ratio("hit_ratio",
             [read](const Part& part, std::size_t instance) {
               const CacheCounts counts = read(part, instance);
               return Reading(counts.hits, counts.hits + counts.misses);
             })
      .of_run()
      .direction(Direction::kHigherIsBetter)
      .over_time()
      .help("lookups that a cache answered, as a share of all");
  measures
      .level("objects",
             "objects",
             [read](const Part& part, std::size_t instance) {
               return Reading(read(part, instance).objects);
             })
      .help("objects in a cache or an object store, with all copies");
  measures
      .total("evicted",
             "objects",
             [read](const Part& part, std::size_t instance) {
               return Reading(read(part, instance).evicted);
             })
      .help("objects that a full cache has removed");
  measures
      .level("stored",
             "",
             [read](const Part& part, std::size_t instance) {
               const std::optional<std::int64_t> bytes = read(part, instance).stored;
               return bytes ? Reading(*bytes) : Reading(0.0, 0.0);
             })
      .unit(QuantityKind::kBytes)
      .help("bytes that a store holds, with all copies");
}

}  // namespace napkin::components
