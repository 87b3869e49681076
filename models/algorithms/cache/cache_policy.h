#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string_view>

#include "models/algorithms/cache/cache_table.h"
#include "models/algorithms/cache/slot_queue.h"

namespace napkin::algorithms {

/// Decides which objects a cache keeps. Holds keys, sizes and the order of eviction, but no values.
/// All policies have this interface, so that a policy can be chosen by name.
///
///     const auto policy = make_cache_policy("sieve", 10'000);
///     for (const CacheKey key : trace) { hits += policy->access(key); }
///
/// The caller chooses the unit of sizes and capacity: size 1 counts objects, and a size in bytes
/// limits memory. A hit costs O(1) and never allocates. Deterministic: equal calls give equal
/// evictions. To store values, use an array indexed by slot, as Cache in cache.h does.
class CachePolicy {
 public:
  /// Called for each eviction, before the slot is reused. Not called by erase().
  using EvictionListener = std::function<void(CacheSlot, CacheKey)>;

  CachePolicy(const CachePolicy&) = delete;
  CachePolicy& operator=(const CachePolicy&) = delete;
  virtual ~CachePolicy() = default;

  /// Looks up `key`. A hit counts as a use; a miss admits nothing. Returns the slot of the object,
  /// or kNoSlot.
  CacheSlot find(CacheKey key) {
    const CacheSlot slot = table_.find(key);
    if (slot == kNoSlot || !table_.entry(slot).resident) {
      return kNoSlot;
    }
    on_hit(slot);
    return slot;
  }

  /// Admits an object after a miss, and evicts others if necessary. Returns its slot, or kNoSlot if
  /// the policy rejects it. Every policy rejects an object larger than the whole cache. Requires:
  /// size >= 1, !contains(key).
  CacheSlot admit(CacheKey key, std::uint64_t size = 1);

  /// Calls find, and admit after a miss. Returns whether it was a hit.
  bool access(CacheKey key, std::uint64_t size = 1) {
    if (find(key) != kNoSlot) {
      return true;
    }
    admit(key, size);
    return false;
  }

  /// Changes the size of an object, for example after an overwrite; counts as a use. Evicts other
  /// objects if necessary. If the policy would evict this object, it is admitted again. Returns its
  /// slot, or kNoSlot if it is larger than the whole cache and was removed. Requires: size >= 1,
  /// contains(key).
  CacheSlot resize(CacheKey key, std::uint64_t size);

  /// Removes the object, for example to invalidate it. Returns whether it was there.
  bool erase(CacheKey key) { return drop(key, false); }

  /// Removes an expired object. Policies that count the uses of every key keep its count. Returns
  /// whether it was there.
  bool expire(CacheKey key) { return drop(key, remembers_all()); }

  /// The slot of a resident object or kNoSlot, without counting a use.
  [[nodiscard]] CacheSlot peek(CacheKey key) const;

  [[nodiscard]] bool contains(CacheKey key) const { return peek(key) != kNoSlot; }

  [[nodiscard]] const CacheEntry& entry(CacheSlot slot) const { return table_.entry(slot); }

  /// One more than the largest slot ever used.
  [[nodiscard]] std::size_t slots() const { return table_.slots(); }

  /// Number of resident objects.
  [[nodiscard]] std::size_t size() const { return residents_; }

  /// Sum of the sizes of the resident objects; never above capacity().
  [[nodiscard]] std::uint64_t used() const { return used_; }

  [[nodiscard]] std::uint64_t capacity() const { return capacity_; }

  /// Bytes of heap memory held for keys, sizes and order, ghosts included.
  [[nodiscard]] virtual std::size_t memory_bytes() const { return table_.memory_bytes(); }

  void set_eviction_listener(EvictionListener listener) { on_eviction_ = std::move(listener); }

 protected:
  using Queue = SlotQueue<CacheTable>;

  explicit CachePolicy(std::uint64_t capacity) : capacity_(capacity) {}

  // Slots passed to on_hit and on_erase are resident.
  virtual void on_hit(CacheSlot slot) = 0;

  virtual CacheSlot on_admit(CacheKey key, std::uint64_t size) = 0;

  /// Evicts the next object in the order of eviction. Requires: size() > 0.
  virtual void evict_one() = 0;

  /// The queue that holds a resident object. Only the defaults of on_erase and on_resize use it.
  virtual Queue& queue_of(CacheSlot slot) = 0;

  /// Unlinks an object that is removed.
  virtual void on_erase(CacheSlot slot) { queue_of(slot).remove(slot); }

  /// The size of an object is about to change.
  virtual void on_resize(CacheSlot slot, std::uint64_t size) { queue_of(slot).resize(slot, size); }

  /// Whether the key of an expired object stays in the table, as a ghost.
  [[nodiscard]] virtual bool remembers_all() const { return false; }

  // Policies call these functions.

  [[nodiscard]] bool fits(std::uint64_t size) const { return size <= capacity_ - used_; }

  /// Evicts until an object of this size fits.
  void make_room(std::uint64_t size) {
    while (!fits(size)) {
      evict_one();
    }
  }

  /// Makes `key` resident, as a new entry or from its ghost. The policy must link it.
  CacheSlot make_resident(CacheKey key, std::uint64_t size);

  /// Evicts the object but remembers its key. The policy has unlinked it.
  void make_ghost(CacheSlot slot);

  /// Evicts the object and forgets it. The policy has unlinked it.
  void evict(CacheSlot slot);

  /// Forgets a ghost. The policy has unlinked it.
  void forget(CacheSlot slot) { table_.erase(slot); }

  CacheTable table_;

 private:
  bool drop(CacheKey key, bool remembers);
  void leave(CacheSlot slot);

  std::uint64_t capacity_;
  std::uint64_t used_ = 0;
  std::size_t residents_ = 0;
  EvictionListener on_eviction_;
};

/// What a caller may assume about a policy. The default promises nothing.
struct CachePolicyTraits {
  enum class Order : std::uint8_t {
    kUnknown,
    kLeastRecent,
    kOldest,
    kByUses,  ///< it also counts uses; independent requests hit about as often as with LRU, or more
  };

  Order order = Order::kUnknown;
};

/// The names that make_cache_policy knows, sorted.
[[nodiscard]] std::span<const std::string_view> cache_policy_names();

/// Makes a policy by name, for example "lru" or "w_tiny_lfu", with its published default
/// parameters. For an unknown name, throws std::invalid_argument with a list of all names.
[[nodiscard]] std::unique_ptr<CachePolicy> make_cache_policy(std::string_view name,
                                                             std::uint64_t capacity);

/// Throws std::invalid_argument for an unknown name.
[[nodiscard]] CachePolicyTraits cache_policy_traits(std::string_view name);

/// A constant of this type adds a name for the whole program. Throws std::invalid_argument if the
/// name is taken.
///
///     const CachePolicyRegistration registration("mru", make_most_recently_used);
struct CachePolicyRegistration {
  using Maker = std::unique_ptr<CachePolicy> (*)(std::uint64_t capacity);

  /// `name` must be a literal.
  CachePolicyRegistration(std::string_view name, Maker make, const CachePolicyTraits& traits = {});
};

}  // namespace napkin::algorithms
