// How a store divides its keys among its members, before a run.
#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // int64_t, uint32_t
#include <vector>   // vector

namespace napkin {

/// The members that divide all keys among themselves: the nodes of a ring, or the shards of a
/// store.
struct KeyHolders {
  struct Member {
    std::uint32_t number = 0;
    std::uint32_t region = 0;
    std::uint32_t zone = 0;  ///< in its region
  };

  std::vector<Member> members{};  ///< ascending by number; at least one
  /// Of each key, if they are the members of one of `Profile::copies_by_region`; else 0.
  std::int64_t copies = 0;
};

/// The parts of the keys that some `KeyHolders` get. Indices are those of their `members`.
struct KeyShares {
  /// The keys below this number are listed one by one, because popular keys have low numbers.
  static constexpr std::size_t kListedKeys = 1024;

  std::size_t copies = 1;        ///< of each key; they share its work evenly
  std::vector<double> shares{};  ///< of the copies of all possible keys; the sum is 1
  /// The indices of the `copies` members of each listed key; empty if no key is listed.
  std::vector<std::uint32_t> listed{};
  bool is_exact = true;  ///< false: the largest share is only the expected one
};

}  // namespace napkin
