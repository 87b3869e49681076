#include "models/common/caching/first_objects.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "models/algorithms/hash/mix.h"
#include "sim/random/law.h"
#include "sim/random/math.h"

namespace napkin::components {
namespace {

/// A quantile of the time since the last of the events at `rate`, if that is at most `most`.
double age_at(double quantile, double rate, double most) {
  return rate > 0 ? -math::log1p(quantile * math::expm1(-rate * most)) / rate : quantile * most;
}

std::uint32_t whole_bytes(double bytes) {
  return static_cast<std::uint32_t>(std::clamp(std::round(bytes), 1.0, 4e9));
}

}  // namespace

FirstObjects::FirstObjects(std::shared_ptr<const SettledCache> cache,
                           std::uint64_t seed,
                           Owns owns,
                           Duration stale_for)
    : cache_(std::move(cache)),
      seed_(seed),
      owns_(std::move(owns)),
      stale_for_(stale_for),
      sizes_(seed, "first objects", "sizes") {}

const SettledCache::Band* FirstObjects::band_of(std::uint64_t key) const {
  const auto next = std::ranges::upper_bound(
      cache_->bands, static_cast<double>(key), {}, &SettledCache::Band::first);
  const SettledCache::Band* const band =
      next == cache_->bands.begin() ? nullptr : &*std::prev(next);
  return band != nullptr && static_cast<double>(key) < band->first + band->keys ? band : nullptr;
}

std::optional<Time> FirstObjects::take(std::uint64_t key, double used_share) {
  const SettledCache::Band* const found = band_of(key);
  if (found == nullptr) {
    return std::nullopt;
  }
  const SettledCache::Band& band = *found;
  const double drawn = static_cast<double>(algorithms::mix64(seed_, key) >> 11U) * 0x1p-53;
  if ((drawn >= band.present && (stale_for_ == Duration::zero() || band.stores <= 0)) ||
      taken_.find(key) != algorithms::IdSlots::kNone || (owns_ && !owns_(key))) {
    return std::nullopt;
  }
  if (drawn >= band.present) {  // its last object may still be stale
    const double age = -math::log1p((band.present - drawn) / (1 - band.present)) / band.stores;
    if (age + cache_->rules.ttl_seconds >= cache_->eviction_seconds ||
        age >= to_seconds(stale_for_) ||
        (cache_->rules.ttl_seconds == 0 && !cache_->free_at_eviction.empty())) {
      return std::nullopt;
    }
    taken_.insert(key);
    return stale_for_ - Law::to_duration(1e9 * age);
  }
  const double quantile = drawn / band.present;
  const double ttl = cache_->rules.ttl_seconds;
  const double stay = ttl > 0 ? std::min(ttl, cache_->eviction_seconds) : cache_->eviction_seconds;
  const double idle = age_at(quantile, band.uses, stay);
  if (is_evicted(idle, used_share)) {
    return std::nullopt;
  }
  taken_.insert(key);
  if (cache_->rules.eviction == CacheRules::Eviction::kOldest &&
      !cache_->free_at_eviction.empty()) {
    return Law::to_duration(1e9 * (stay - idle)) + stale_for_;  // a use does not keep it for longer
  }
  return ttl > 0 ? Law::to_duration(1e9 * (ttl - age_at(quantile, band.restarts, ttl))) + stale_for_
                 : kTimeMax;
}

bool FirstObjects::is_evicted(double idle_seconds, double used_share) const {
  const std::vector<double>& free = cache_->free_at_eviction;
  if (free.empty()) {
    return false;
  }
  const double step = std::max(1 - idle_seconds / cache_->eviction_seconds, 0.0) *
                      static_cast<double>(free.size() - 1);
  const std::size_t low = std::min(static_cast<std::size_t>(step), free.size() - 2);
  return 1 - used_share <
         free[low] + (step - static_cast<double>(low)) * (free[low + 1] - free[low]);
}

std::int64_t FirstObjects::left() const {
  constexpr double kObjectsMax = 1e18;
  return std::llround(
      std::clamp(cache_->objects - static_cast<double>(taken_.size()), 0.0, kObjectsMax));
}

std::uint32_t FirstObjects::bytes_each() const {
  return whole_bytes(cache_->object_bytes);
}

std::uint32_t FirstObjects::bytes_of(std::uint64_t key) {
  const SettledCache::Band* const band = band_of(key);
  if (band == nullptr || band->size_shares.empty()) {
    return bytes_each();
  }
  const std::vector<double>& shares = band->size_shares;
  std::size_t way = 0;
  for (double left = sizes_.uniform(); way + 1 < shares.size() && left >= shares[way]; ++way) {
    left -= shares[way];
  }
  return whole_bytes(cache_->sizes[way].sample(sizes_));
}

}  // namespace napkin::components
