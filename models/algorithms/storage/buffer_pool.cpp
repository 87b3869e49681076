#include "models/algorithms/storage/buffer_pool.h"

#include <algorithm>
#include <utility>

#include "models/algorithms/base/contract.h"

namespace napkin::algorithms {

BufferPool::BufferPool(std::uint64_t capacity, std::uint64_t pages)
    : capacity_(capacity), unused_end_(std::min(capacity, pages)), unused_count_(unused_end_) {
  require(capacity >= 1, "buffer pool: capacity must be positive");
  clear();
}

void BufferPool::clear() {
  changed_at_.clear();
  used_.emplace(capacity_);
  used_->set_eviction_listener([this](CacheSlot slot, CacheKey) {
    has_evicted_change_ |= std::exchange(changed_at_[slot], kClean) != kClean;
  });
}

BufferPool::Use BufferPool::use(std::uint64_t page) {
  if (used_->find(page) != kNoSlot) {
    return {};
  }
  const bool is_unused = page < unused_end_;
  if (is_unused) {
    --unused_count_;
  }
  Use use = create(page);
  use.is_missing = !is_unused;
  return use;
}

BufferPool::Use BufferPool::create(std::uint64_t page) {
  make_room();
  has_evicted_change_ = false;
  const CacheSlot slot = used_->admit(page);
  changed_at_.resize(used_->slots(), kClean);
  changed_at_[slot] = kClean;
  return {.evicts_change = has_evicted_change_};
}

/// Evicts pages that were never used first, starting with the last ones of the file.
void BufferPool::make_room() {
  while (unused_count_ > 0 && used_->size() + unused_count_ >= capacity_) {
    --unused_end_;
    unused_count_ -= used_->contains(unused_end_) ? 0 : 1;
  }
  if (unused_count_ == 0) {
    unused_end_ = 0;  // the used pages below it may be evicted
  }
}

void BufferPool::change(std::uint64_t page, std::uint64_t position) {
  const CacheSlot slot = used_->peek(page);
  NAPKIN_CONTRACT(slot != kNoSlot);
  if (changed_at_[slot] == kClean) {
    changed_at_[slot] = position;
    changes_.push_back({page, position});
  }
}

std::optional<std::uint64_t> BufferPool::oldest_change() {
  forget_written();
  return changes_.empty() ? std::nullopt : std::optional(changes_.front().position);
}

std::uint64_t BufferPool::clean_oldest() {
  forget_written();
  NAPKIN_CONTRACT(!changes_.empty());
  const std::uint64_t page = changes_.front().page;
  changes_.pop_front();
  changed_at_[used_->peek(page)] = kClean;
  return page;
}

std::size_t BufferPool::crash() {
  std::erase_if(changes_, [this](const Change& change) { return !is_current(change); });
  const std::deque<Change> changes = std::exchange(changes_, {});
  unused_end_ = 0;
  unused_count_ = 0;
  clear();
  for (const Change& change : changes) {
    use(change.page);
    this->change(change.page, change.position);
  }
  return changes.size();
}

void BufferPool::forget_written() {
  while (!changes_.empty() && !is_current(changes_.front())) {
    changes_.pop_front();
  }
}

bool BufferPool::is_current(const Change& change) const {
  const CacheSlot slot = used_->peek(change.page);
  return slot != kNoSlot && changed_at_[slot] == change.position;
}

}  // namespace napkin::algorithms
