#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace napkin::structures {

/// A sorted set of ids in blocks, so that a change moves at most one block, wherever the id is.
/// Most sets of a large store are tiny, and need no memory besides the object.
class SortedIds {
 public:
  SortedIds() = default;
  SortedIds(const SortedIds& other);

  SortedIds(SortedIds&& other) noexcept
      : few_(other.few_), size_(std::exchange(other.size_, 0)), many_(std::move(other.many_)) {}

  SortedIds& operator=(SortedIds other) noexcept;
  ~SortedIds() = default;

  /// False if the set has the id already.
  bool insert(std::uint64_t id);

  /// False if the set does not have the id.
  bool erase(std::uint64_t id);

  [[nodiscard]] std::size_t size() const { return size_; }

  /// Requires: the set is not empty.
  [[nodiscard]] std::uint64_t smallest() const {
    return many_ ? many_->blocks.front().front() : few_.front();
  }

  /// The smallest id that is not below `id`.
  [[nodiscard]] std::optional<std::uint64_t> first_from(std::uint64_t id) const;

  /// At most `count` ids, the largest first.
  [[nodiscard]] std::vector<std::uint64_t> largest(std::size_t count) const;

  /// Equal for equal sets, and 0 for an empty one. Takes constant time.
  [[nodiscard]] std::uint64_t digest() const;

 private:
  using Block = std::vector<std::uint64_t>;

  struct Many {
    std::vector<Block> blocks;  // at least one, ascending, and none is empty
    std::uint64_t digest = 0;
  };

  [[nodiscard]] std::vector<Block>::iterator block_for(std::uint64_t id) const;

  [[nodiscard]] std::span<const std::uint64_t> few() const { return {few_.data(), size_}; }

  std::array<std::uint64_t, 2> few_{};  // the ids while `many_` is null
  std::size_t size_ = 0;
  std::unique_ptr<Many> many_;
};

}  // namespace napkin::structures
