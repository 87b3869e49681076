#pragma once

#include <cstdint>  // int64_t, uint32_t, uint64_t
#include <span>     // span
#include <vector>   // vector

#include "models/algorithms/placement/placement.h"
#include "sim/component/key_shares.h"

namespace napkin::components {

class KeyPlacement;

/// The N owners of every key, as a table instead of a walk on the ring. All keys of one segment of
/// the ring have the same owners, so there are only as many lists as segments. For a placement
/// without such segments, the hashes are divided into 16,384 equal ones, which it places like keys.
///
/// Memory: 8 + 4 N bytes per segment. Rebuild it when the ring changes.
class HomesTable {
 public:
  /// Requires: the placement has nodes.
  HomesTable(const algorithms::Placement& placement, std::size_t copies);

  /// The owners of a key in all tables, those of the first table first. Requires: at least one.
  [[nodiscard]] static HomesTable joined(std::span<const HomesTable> tables);

  /// The shares of the nodes in the table of a placement. Requires: no more copies than nodes.
  [[nodiscard]] static KeyShares shares_of(const KeyPlacement& placement, std::size_t copies);

  /// The owners of a key with this hash, the first one first. Valid as long as the table.
  [[nodiscard]] std::span<const algorithms::NodeId> homes(std::uint64_t hash) const;

  /// The maximum number of owners of one key among these nodes.
  [[nodiscard]] std::int64_t together(std::span<const algorithms::NodeId> nodes) const;

 private:
  static constexpr int kBucketBits = 12;
  static constexpr int kSegmentBits = 14;

  explicit HomesTable(std::size_t copies) : copies_(copies) {}

  void index_buckets();

  /// Adds a segment with the owners of the key `hash`.
  void add(std::uint64_t first, const algorithms::Placement& placement, std::uint64_t hash);

  std::size_t copies_;
  std::vector<std::uint64_t> firsts_;  // start of each segment, ascending; the first one at 0
  std::vector<algorithms::NodeId> homes_;
  std::vector<std::uint32_t> segment_of_bucket_;  // by leading bits of the hash: where to start
};

}  // namespace napkin::components
