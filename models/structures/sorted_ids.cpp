#include "models/structures/sorted_ids.h"

#include <algorithm>
#include <utility>

#include "models/algorithms/hash/mix.h"

namespace napkin::structures {

namespace {

constexpr std::size_t kIdsPerBlockMax = 512;

}  // namespace

SortedIds::SortedIds(const SortedIds& other)
    : few_(other.few_),
      size_(other.size_),
      many_(other.many_ ? std::make_unique<Many>(*other.many_) : nullptr) {}

SortedIds& SortedIds::operator=(SortedIds other) noexcept {
  few_ = other.few_;
  size_ = other.size_;
  many_ = std::move(other.many_);
  return *this;
}

/// Requires: `many_`.
std::vector<SortedIds::Block>::iterator SortedIds::block_for(std::uint64_t id) const {
  return std::partition_point(many_->blocks.begin(),
                              many_->blocks.end() - 1,
                              [id](const Block& block) { return block.back() < id; });
}

bool SortedIds::insert(std::uint64_t id) {
  if (!many_) {
    if (first_from(id) == id) {
      return false;
    }
    if (size_ < few_.size()) {
      few_[size_++] = id;
      if (few_.front() > id) {
        std::swap(few_.front(), few_.back());
      }
      return true;
    }
    many_ = std::make_unique<Many>(Many{{Block(few_.begin(), few_.end())}, digest()});
  }
  const auto block = block_for(id);
  const auto place = std::ranges::lower_bound(*block, id);
  if (place != block->end() && *place == id) {
    return false;
  }
  block->insert(place, id);
  ++size_;
  many_->digest += algorithms::mix64(id, 1);
  if (block->size() == kIdsPerBlockMax) {
    Block upper(block->begin() + kIdsPerBlockMax / 2, block->end());
    block->resize(kIdsPerBlockMax / 2);
    many_->blocks.insert(block + 1, std::move(upper));
  }
  return true;
}

bool SortedIds::erase(std::uint64_t id) {
  if (!many_) {
    if (first_from(id) != id) {
      return false;
    }
    few_.front() = few_.front() == id ? few_.back() : few_.front();
    --size_;
    return true;
  }
  const auto block = block_for(id);
  const auto place = std::ranges::lower_bound(*block, id);
  if (place == block->end() || *place != id) {
    return false;
  }
  block->erase(place);
  --size_;
  many_->digest -= algorithms::mix64(id, 1);
  if (size_ == 0) {
    many_.reset();
  } else if (block->empty()) {
    many_->blocks.erase(block);
  }
  return true;
}

std::vector<std::uint64_t> SortedIds::largest(std::size_t count) const {
  if (!many_) {
    const std::span<const std::uint64_t> last = few().last(std::min(count, size_));
    return {last.rbegin(), last.rend()};
  }
  std::vector<std::uint64_t> ids;
  ids.reserve(std::min(count, size_));
  for (auto block = many_->blocks.rbegin(); block != many_->blocks.rend() && ids.size() < count;
       ++block) {
    const auto taken = static_cast<std::ptrdiff_t>(std::min(count - ids.size(), block->size()));
    ids.insert(ids.end(), block->rbegin(), block->rbegin() + taken);
  }
  return ids;
}

std::optional<std::uint64_t> SortedIds::first_from(std::uint64_t id) const {
  const std::span<const std::uint64_t> ids =
      many_ ? std::span<const std::uint64_t>(*block_for(id)) : few();
  const auto found = std::ranges::lower_bound(ids, id);
  return found == ids.end() ? std::nullopt : std::optional(*found);
}

std::uint64_t SortedIds::digest() const {
  if (many_) {
    return many_->digest;
  }
  std::uint64_t sum = 0;
  for (const std::uint64_t id : few()) {
    sum += algorithms::mix64(id, 1);
  }
  return sum;
}

}  // namespace napkin::structures
