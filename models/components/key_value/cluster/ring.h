#pragma once

#include <algorithm>  // find
#include <cstddef>    // size_t
#include <cstdint>    // uint8_t, uint64_t
#include <optional>   // optional
#include <span>       // span
#include <vector>     // vector

#include "models/components/key_value/cluster/homes_table.h"
#include "sim/net/endpoint.h"

namespace napkin::components {

/// The members of a key-value store, and the owners of each key.
///
/// Nodes and callers know the newest ring that a message brought them. While nodes are added or
/// removed, some know it earlier than others.
struct KeyValueRing {
  /// The stage of a change. At any time, two nodes whose rings differ by one stage have enough
  /// owners of a key in common.
  enum class Stage : std::uint8_t {
    kSettled,  ///< no change
    kCopy,     ///< the next owners of a key get its writes, too, and copies from the present ones
    kSwitch,   ///< the next owners answer reads, and the old ones still get the writes
  };

  std::uint64_t epoch = 0;         ///< the ring with the larger one is newer
  std::vector<Endpoint*> members;  ///< by number; a newer ring has all members of an older one
  HomesTable homes;                ///< the owners that answer reads
  std::optional<HomesTable> more;  ///< during a change: its owners get all writes, too
  /// The owners of a key and the nodes after them, which stand in for those that are down.
  std::optional<HomesTable> preference{};
  std::vector<algorithms::NodeId> wanted{};  ///< nodes that the operator wants
  std::vector<algorithms::NodeId> nodes{};   ///< those that own keys after the change, ascending
  /// Nodes that were down during a change, which went on without them. They may know only an old
  /// ring, so the others do not ask them, and refuse their copies and questions.
  std::vector<algorithms::NodeId> absent{};
  Stage stage = Stage::kSettled;

  /// The N owners of a key, the first one first.
  [[nodiscard]] std::span<const algorithms::NodeId> owners(std::uint64_t key) const;

  [[nodiscard]] bool is_absent(algorithms::NodeId id) const {
    return std::find(absent.begin(), absent.end(), id) != absent.end();
  }

  /// The nodes that must get the writes to a key besides its owners.
  [[nodiscard]] std::vector<algorithms::NodeId> further_owners(std::uint64_t key) const;

  /// The owners of a key, then the nodes that may stand in for them.
  [[nodiscard]] std::vector<algorithms::NodeId> preference_list(std::uint64_t key) const;

  /// Requires: it is a member.
  [[nodiscard]] algorithms::NodeId id_of(const Endpoint& member) const;

  [[nodiscard]] Endpoint& member(algorithms::NodeId id) const {
    return *members[algorithms::number_of(id)];
  }
};

}  // namespace napkin::components
