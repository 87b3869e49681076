#include "models/algorithms/cache/cache_policy.h"

#include "models/algorithms/base/contract.h"

namespace napkin::algorithms {

CacheSlot CachePolicy::admit(CacheKey key, std::uint64_t size) {
  NAPKIN_CONTRACT(size >= 1);
  NAPKIN_CONTRACT(!contains(key));
  if (size > capacity_) {
    return kNoSlot;
  }
  const CacheSlot slot = on_admit(key, size);
  NAPKIN_CONTRACT(used_ <= capacity_);
  return slot;
}

CacheSlot CachePolicy::resize(CacheKey key, std::uint64_t size) {
  NAPKIN_CONTRACT(size >= 1);
  const CacheSlot slot = find(key);
  NAPKIN_CONTRACT(slot != kNoSlot);
  if (size > capacity_) {
    erase(key);
    return kNoSlot;
  }
  while (peek(key) == slot && used_ - table_.entry(slot).size + size > capacity_) {
    evict_one();
  }
  if (peek(key) != slot) {
    return admit(key, size);
  }
  on_resize(slot, size);
  used_ += size - table_.entry(slot).size;
  table_.entry(slot).size = size;
  return slot;
}

bool CachePolicy::drop(CacheKey key, bool remembers) {
  const CacheSlot slot = peek(key);
  if (slot == kNoSlot) {
    return false;
  }
  on_erase(slot);
  leave(slot);
  if (!remembers) {
    table_.erase(slot);
  }
  return true;
}

CacheSlot CachePolicy::peek(CacheKey key) const {
  const CacheSlot slot = table_.find(key);
  return slot != kNoSlot && table_.entry(slot).resident ? slot : kNoSlot;
}

CacheSlot CachePolicy::make_resident(CacheKey key, std::uint64_t size) {
  CacheSlot slot = table_.find(key);
  if (slot == kNoSlot) {
    slot = table_.insert(key);
  }
  CacheEntry& entry = table_.entry(slot);
  entry.size = size;
  entry.resident = true;
  used_ += size;
  ++residents_;
  return slot;
}

void CachePolicy::make_ghost(CacheSlot slot) {
  leave(slot);
  if (on_eviction_) {
    on_eviction_(slot, table_.entry(slot).key);
  }
}

void CachePolicy::evict(CacheSlot slot) {
  make_ghost(slot);
  forget(slot);
}

void CachePolicy::leave(CacheSlot slot) {
  CacheEntry& entry = table_.entry(slot);
  entry.resident = false;
  used_ -= entry.size;
  --residents_;
}

}  // namespace napkin::algorithms
