#pragma once

#include <cstdint>        // uint32_t, uint64_t
#include <unordered_map>  // unordered_multimap

#include "models/algorithms/replication/dotted_version_vector.h"
#include "models/components/key_value/versions.h"
#include "models/structures/list.h"
#include "sim/net/content.h"
#include "sim/net/request.h"

namespace napkin::components {

/// The conflicting versions of a key, and the history that they have in common.
using Siblings = algorithms::DottedVersionVectorSet<std::uint64_t>;

/// The versions of a key that a node has, and sends to other nodes.
struct StoredVersion {
  /// 0: nothing. With vector clocks, a hash of the siblings: copies are equal if their hashes are.
  std::uint64_t version = 0;
  Content siblings{};  ///< empty if the last writer wins

  friend bool operator==(const StoredVersion& left, const StoredVersion& right) {
    return left.version == right.version;
  }
};

using VersionsByKey = std::unordered_multimap<std::uint64_t, StoredVersion>;

/// The version that stays if two nodes compare theirs: the newer one, or all siblings of both that
/// no write has replaced.
struct MergedVersion {
  StoredVersion operator()(const StoredVersion& left, const StoredVersion& right) const {
    if (left.siblings.empty() || right.siblings.empty()) [[likely]] {
      return left.version >= right.version ? left : right;
    }
    return merged_siblings(left, right);
  }

 private:
  static StoredVersion merged_siblings(const StoredVersion& left, const StoredVersion& right);
};

/// The version of a key that exists at the start, with vector clocks.
[[nodiscard]] StoredVersion first_siblings();

/// A write with vector clocks.
struct SiblingWrite {
  StoredVersion stored;
  std::uint64_t version = 0;  ///< of the write: no other write of the key has it
};

/// Adds a write to the present siblings on the node that coordinates it. It replaces only the
/// siblings that its client has read. The content of the request lists them.
///
/// `coordinator` needs a new identity if it has lost its disk, because the write gets the next
/// number of this node.
[[nodiscard]] SiblingWrite with_write(const StoredVersion& present,
                                      const Request& request,
                                      algorithms::NodeId coordinator,
                                      bool is_delete);

/// The siblings that the client of a write has read, and replaces. Null if there are none.
[[nodiscard]] const structures::List* replaced_by(const Request& write);

/// All of them, in the order of a reply.
[[nodiscard]] structures::List siblings_in(const StoredVersion& stored);

/// The answer to a read: a list of all siblings, and their context for the next write.
[[nodiscard]] Reply reply_with(const StoredVersion& stored);

/// True if the history of `reply`, an answer to a read, includes this write.
[[nodiscard]] bool includes(const Reply& reply, std::uint64_t version);

}  // namespace napkin::components
