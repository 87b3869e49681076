#include "models/structures/tables/list_table.h"

#include "models/algorithms/hash/mix.h"

namespace napkin::structures {

ListTable::ListTable(std::uint32_t length) : length_(length), short_({.posts_max = length}) {}

bool ListTable::is_long() const {
  constexpr std::uint32_t kShortMax = 1024;
  return length_ > kShortMax;
}

void ListTable::add(std::uint64_t key, std::uint64_t id) {
  if (!is_long()) {
    short_.push(key, id);
    return;
  }
  SortedIds& ids = long_[key];
  if (ids.insert(id) && ids.size() > length_) {
    ids.erase(ids.smallest());
  }
}

bool ListTable::remove(std::uint64_t key, std::uint64_t id) {
  const auto ids = long_.find(key);
  return ids == long_.end() ? short_.remove(key, id) : ids->second.erase(id);
}

void ListTable::clear(std::uint64_t key) {
  short_.clear(key);
  long_.erase(key);
}

std::size_t ListTable::size(std::uint64_t key) const {
  const auto ids = long_.find(key);
  return ids == long_.end() ? short_.size(key) : ids->second.size();
}

List ListTable::newest(std::uint64_t key, std::size_t count) const {
  const auto ids = long_.find(key);
  return ids == long_.end() ? short_.newest(key, algorithms::FeedTable::kNewest, count)
                            : ids->second.largest(count);
}

std::uint64_t ListTable::digest() const {
  std::uint64_t sum = 0;
  short_.for_each_owner([&](std::uint64_t key) {
    std::uint64_t hash = key;
    for (const std::uint64_t id : newest(key, length_)) {
      hash = algorithms::mix64(hash, id);
    }
    sum += hash;
  });
  for (const auto& [key, ids] : long_) {
    sum += ids.size() == 0 ? 0 : algorithms::mix64(key, ids.digest());
  }
  return sum;
}

}  // namespace napkin::structures
