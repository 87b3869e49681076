#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <utility>
#include <vector>

#include "models/algorithms/hash/mix.h"
#include "sim/base/assert.h"

namespace napkin::structures {

/// A map from pairs of ids that only grows. An entry needs 21 to 27 bytes besides its value, and
/// stays in its place. Expected O(1) for each operation; at most 2^32 - 1 entries.
///
///     PairMap<bool> shown;
///     shown.insert({reader, message}) = true;
///     if (shown.find({reader, other}) == nullptr) { ... }
template <class Value>
class PairMap final {
 public:
  using Key = std::pair<std::uint64_t, std::uint64_t>;

  /// Null if it does not have the key.
  [[nodiscard]] const Value* find(const Key& key) const {
    const std::uint32_t number = index_[position_of(key)];
    return number == 0 ? nullptr : &entries_[number - 1].second;
  }

  [[nodiscard]] Value* find(const Key& key) {
    return const_cast<Value*>(std::as_const(*this).find(key));
  }

  /// The value of the key. A new key gets `fresh`.
  Value& insert(const Key& key, Value fresh = {}) {
    if (entries_.size() >= index_.size() / 4 * 3) {
      grow();
    }
    std::uint32_t& number = index_[position_of(key)];
    if (number == 0) {
      entries_.emplace_back(key, std::move(fresh));
      number = static_cast<std::uint32_t>(entries_.size());
      NAPKIN_ASSERT(number != 0);
    }
    return entries_[number - 1].second;
  }

 private:
  [[nodiscard]] std::size_t position_of(const Key& key) const {
    const std::size_t mask = index_.size() - 1;
    std::size_t position =
        static_cast<std::size_t>(algorithms::mix64(algorithms::mix64(key.first), key.second)) &
        mask;
    while (index_[position] != 0 && entries_[index_[position] - 1].first != key) {
      position = (position + 1) & mask;
    }
    return position;
  }

  void grow() {
    index_.assign(2 * index_.size(), 0);
    std::uint32_t number = 0;
    for (const auto& entry : entries_) {
      index_[position_of(entry.first)] = ++number;
    }
  }

  std::deque<std::pair<Key, Value>> entries_;
  std::vector<std::uint32_t> index_ =
      std::vector<std::uint32_t>(8);  // entries from 1; linear probing
};

}  // namespace napkin::structures
