#include "models/algorithms/ranking/sorted_set.h"

#include <algorithm>
#include <tuple>

#include "models/algorithms/hash/mix.h"

namespace napkin::algorithms {

namespace {

bool is_before(const SortedSet::Entry& left, const SortedSet::Entry& right) {
  return std::tie(left.score, left.member) < std::tie(right.score, right.member);
}

}  // namespace

bool SortedSet::add(std::uint64_t member, std::int64_t score) {
  const std::uint32_t known = members_.find(member);
  if (known != kNone) {
    if (nodes_[known].entry.score == score) {
      return false;
    }
    take_out(known);
  }
  const std::uint32_t node = members_.insert(member);
  nodes_.resize(std::max<std::size_t>(nodes_.size(), members_.slot_count()));
  nodes_[node] = {{member, score}, kNone, kNone, 1};
  std::uint32_t before = kNone;
  std::uint32_t rest = kNone;
  split(root_, nodes_[node].entry, &before, &rest);
  root_ = join(join(before, node), rest);
  return known == kNone;
}

bool SortedSet::remove(std::uint64_t member) {
  const std::uint32_t node = members_.find(member);
  if (node == kNone) {
    return false;
  }
  take_out(node);
  members_.erase(member);
  return true;
}

std::optional<std::int64_t> SortedSet::score(std::uint64_t member) const {
  const std::uint32_t node = members_.find(member);
  return node == kNone ? std::nullopt : std::optional(nodes_[node].entry.score);
}

std::optional<std::size_t> SortedSet::rank(std::uint64_t member) const {
  const std::uint32_t node = members_.find(member);
  return node == kNone ? std::nullopt : std::optional(count_before(nodes_[node].entry));
}

std::size_t SortedSet::count_below(std::int64_t score) const {
  return count_before({0, score});
}

std::vector<SortedSet::Entry> SortedSet::by_rank(std::size_t first, std::size_t count_max) const {
  std::vector<Entry> found;
  const std::size_t count = std::min(count_max, size() - std::min(first, size()));
  found.reserve(count);
  // A stack of nodes still to visit: first the entry of a node, then its right subtree.
  std::vector<std::uint32_t> pending;
  std::uint32_t node = root_;
  std::size_t skip = first;
  while (found.size() < count) {
    while (node != kNone && skip < nodes_[node].size) {
      pending.push_back(node);
      node = nodes_[node].left;
    }
    skip -= std::min(skip, size_of(node));
    node = pending.back();
    pending.pop_back();
    if (skip == 0) {
      found.push_back(nodes_[node].entry);
    } else {
      --skip;
    }
    node = nodes_[node].right;
  }
  return found;
}

std::vector<SortedSet::Entry> SortedSet::by_score(std::int64_t lowest,
                                                  std::int64_t highest,
                                                  std::size_t count_max) const {
  if (lowest > highest) {
    return {};
  }
  const std::size_t first = count_below(lowest);
  const std::size_t end = highest == INT64_MAX ? size() : count_below(highest + 1);
  return by_rank(first, std::min(count_max, end - first));
}

std::size_t SortedSet::count_before(const Entry& entry) const {
  std::size_t count = 0;
  for (std::uint32_t node = root_; node != kNone;) {
    if (is_before(nodes_[node].entry, entry)) {
      count += size_of(nodes_[node].left) + 1;
      node = nodes_[node].right;
    } else {
      node = nodes_[node].left;
    }
  }
  return count;
}

void SortedSet::take_out(std::uint32_t node) {
  const Entry entry = nodes_[node].entry;
  std::uint32_t* link = &root_;
  while (*link != node) {
    Node& parent = nodes_[*link];
    --parent.size;
    link = is_before(entry, parent.entry) ? &parent.left : &parent.right;
  }
  *link = join(nodes_[node].left, nodes_[node].right);
}

void SortedSet::update_size(std::uint32_t node) {
  Node& changed = nodes_[node];
  changed.size = static_cast<std::uint32_t>(size_of(changed.left) + size_of(changed.right) + 1);
}

void SortedSet::split(std::uint32_t tree,
                      const Entry& entry,
                      std::uint32_t* before,
                      std::uint32_t* rest) {
  if (tree == kNone) {
    *before = kNone;
    *rest = kNone;
    return;
  }
  if (is_before(nodes_[tree].entry, entry)) {
    *before = tree;
    split(nodes_[tree].right, entry, &nodes_[tree].right, rest);
  } else {
    *rest = tree;
    split(nodes_[tree].left, entry, before, &nodes_[tree].left);
  }
  update_size(tree);
}

std::uint32_t SortedSet::join(std::uint32_t first, std::uint32_t second) {
  if (first == kNone || second == kNone) {
    return first == kNone ? second : first;
  }
  if (mix64(nodes_[first].entry.member) > mix64(nodes_[second].entry.member)) {
    nodes_[first].right = join(nodes_[first].right, second);
    update_size(first);
    return first;
  }
  nodes_[second].left = join(first, nodes_[second].left);
  update_size(second);
  return second;
}

}  // namespace napkin::algorithms
