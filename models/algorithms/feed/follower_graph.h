#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "models/algorithms/hash/keyed_permutation.h"

namespace napkin::algorithms {

/// The followers of each user of a social network, as a rule instead of data. Both directions
/// agree: `author` is among the accounts that `reader` follows if and only if `reader` is among the
/// followers of `author`.
///
///     // Ten users with a million followers each, and ten million with 200 each.
///     const FollowerGraph::Group groups[] = {{10, 1'000'000}, {10'000'000, 200}};
///     const FollowerGraph graph(groups, /*seed=*/7);
///     for (const std::uint64_t reader : graph.followers(3)) push(reader, post);
///
/// The follower lists are consecutive parts of one sequence, which cycles through all users in a
/// random order. So no list contains a user twice, and all users follow equally many accounts, up
/// to one. Users who follow one account in common often have more in common, as in real networks. A
/// few users follow themselves.
///
/// count: O(log groups); a list: O(its length * log groups). 24 bytes for each group. Source:
/// KeyedPermutation, after J. Black, P. Rogaway, "Ciphers with arbitrary finite domains", 2002.
class FollowerGraph final {
 public:
  /// Neighbouring users with the same number of followers.
  struct Group {
    std::uint64_t users = 0;
    std::uint64_t followers = 0;  ///< of each; at most the number of all users
  };

  /// The users are numbered from 0 in the order of the groups. Throws std::invalid_argument if
  /// there are no users or a group has too many followers.
  FollowerGraph(std::span<const Group> groups, std::uint64_t seed);

  [[nodiscard]] std::uint64_t users() const { return order_.size(); }

  /// The number of followers. Requires: user < users().
  [[nodiscard]] std::uint64_t count(std::uint64_t user) const;

  /// Without duplicates, in no particular order. Requires: user < users().
  [[nodiscard]] std::vector<std::uint64_t> followers(std::uint64_t user) const;

  /// The accounts that `user` follows, ascending. Requires: user < users().
  [[nodiscard]] std::vector<std::uint64_t> following(std::uint64_t user) const;

 private:
  /// A group with the number of users and edges before it.
  struct Span {
    std::uint64_t first_user = 0;
    std::uint64_t first_edge = 0;
    std::uint64_t followers = 0;
  };

  [[nodiscard]] const Span& span_of(std::uint64_t user) const;

  std::vector<Span> spans_;
  std::uint64_t edges_ = 0;
  KeyedPermutation order_;
};

}  // namespace napkin::algorithms
