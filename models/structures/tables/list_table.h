#pragma once

#include <cstddef>
#include <cstdint>
#include <map>

#include "models/algorithms/feed/feed_table.h"
#include "models/structures/list.h"
#include "models/structures/sorted_ids.h"

namespace napkin::structures {

/// The largest ids of each key, up to a length. Short lists share one array, which needs little
/// memory for millions of keys. Long lists are in blocks, so that a change does not move all ids.
class ListTable {
 public:
  explicit ListTable(std::uint32_t length);

  /// A full list drops its smallest id.
  void add(std::uint64_t key, std::uint64_t id);

  /// False if the list does not have the id.
  bool remove(std::uint64_t key, std::uint64_t id);

  void clear(std::uint64_t key);

  [[nodiscard]] std::size_t size(std::uint64_t key) const;

  /// At most `count` ids, the largest first.
  [[nodiscard]] List newest(std::uint64_t key, std::size_t count) const;

  [[nodiscard]] std::uint64_t digest() const;

 private:
  [[nodiscard]] bool is_long() const;

  std::uint32_t length_;
  algorithms::FeedTable short_;
  std::map<std::uint64_t, SortedIds> long_;  // by key
};

}  // namespace napkin::structures
