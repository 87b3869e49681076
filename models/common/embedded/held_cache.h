#pragma once

#include <optional>  // optional

#include "models/common/caching/behind.h"
#include "models/common/caching/memory.h"
#include "models/structures/structure_kind.h"
#include "sim/component/cache_profile.h"

namespace napkin::components {

/// The keys of a cache under `holds`: in the memory of a service, or on the device of a user.
struct HeldCacheKeys {
  CacheMemoryKeys memory;
  std::optional<BehindKeys> behind;  ///< its holder reads this component on a miss
  std::optional<Duration> lease;
  bool starts_settled = true;
};

void declare(Declaration<HeldCacheKeys>& keys);

/// The operations of a held cache. Steps can name the first three. Its holder uses the last one if
/// the store has no such key.
enum class HeldCacheOperation : std::uint8_t { kGet, kPut, kDelete, kPutMissing };

/// In the reply to a get: the cache knows that the key does not exist, so no read is needed.
inline constexpr std::uint64_t kKnownToBeMissing = 1;

/// All counts except hits and misses. Requires: the structure is a held cache.
[[nodiscard]] CacheCounts counts_of(const structures::Structure& cache);

/// Gives it the objects of its steady state. Requires: the structure is a held cache.
void settle_held(structures::Structure& cache,
                 std::shared_ptr<const SettledCache> contents,
                 std::uint64_t seed);

[[nodiscard]] std::shared_ptr<const CacheProfile> cache_profile_of(const HeldCacheKeys& keys);

/// A held cache as a kind of structure. It has no servers of its own; those are a Cache.
[[nodiscard]] const structures::StructureKind& held_cache_kind();

[[nodiscard]] structures::StructurePlan plan_of(const HeldCacheKeys& keys);

}  // namespace napkin::components
