#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // int64_t, uint32_t, uint64_t
#include <map>      // map
#include <span>     // span
#include <vector>   // vector

#include "models/algorithms/replication/merkle_tree.h"
#include "models/components/key_value/cluster/peer_view.h"
#include "models/components/key_value/cluster/ring.h"
#include "models/components/key_value/copies.h"
#include "models/components/key_value/node_disk.h"
#include "models/components/key_value/options.h"
#include "sim/net/host.h"
#include "sim/random/random.h"

namespace napkin::components {

/// Compares the copies of a node with those of the other owners, and repairs the differences. It
/// finds those that hints and reads have missed, and fills a disk that was lost.
///
/// Both nodes build a Merkle tree of their common keys. One of them asks for the hashes of the
/// other, level by level, and descends only where they differ. Then both have the newer versions.
///
/// Source: DeCandia et al., "Dynamo", SOSP 2007, section 4.7. As in Cassandra, the trees are built
/// for each comparison, so writes do not have to update them.
class AntiEntropy {
 public:
  /// The parts of the node that it uses. All of them must outlive it.
  struct Parts {
    Host& host;
    std::uint32_t self = 0;  ///< number of the node
    const KeyValueOptions& options;
    const KeyValueOperations& operations;
    const Content& ring;  ///< the KeyValueRing that the node uses now
    KeyCopies& copies;
    NodeDisk& disk;
    const PeerView& peers;
  };

  explicit AntiEntropy(const Parts& parts);

  /// Answers a question of another node.
  Task<Reply> answer(const Request& request);

  /// The host has crashed. With `disk_lost`, all copies are lost.
  void forget(bool disk_lost);

  /// True from the loss of the disk until `end_restore`.
  [[nodiscard]] bool is_restoring() const { return lost_at_ != kTimeMax; }

  /// The other nodes have sent what they have.
  void end_restore(bool has_first_rows);

  // For reports, summed over the comparisons that this node began.

  /// Bytes of all messages, in both directions.
  [[nodiscard]] std::int64_t bytes() const { return bytes_; }

  /// Copies that were brought up to date, here or there.
  [[nodiscard]] std::int64_t repaired() const { return repaired_; }

  /// Times from the loss of the disk until this node had all its keys again.
  [[nodiscard]] Duration restore_time() const { return restore_time_; }

  [[nodiscard]] std::int64_t restored() const { return restored_; }

 private:
  struct Entry {
    std::uint64_t hash = 0;  ///< of the key
    std::uint64_t key = 0;
    std::uint64_t version = 0;
  };

  /// The common keys of two nodes at one moment.
  struct Snapshot {
    algorithms::MerkleTree tree;
    std::vector<Entry> entries;  // by hash
  };

  struct Question;
  struct Answer;

  Task<void> work();
  Task<void> restore();
  Task<bool> compare(algorithms::NodeId peer);
  Task<bool> find_differences(algorithms::NodeId peer,
                              const Snapshot& mine,
                              std::vector<std::uint64_t>& buckets);
  Task<bool> repair(algorithms::NodeId peer,
                    const Snapshot& mine,
                    std::span<const std::uint64_t> buckets);
  Task<bool> pull(algorithms::NodeId peer, std::vector<std::uint64_t> keys);
  Task<bool> push(algorithms::NodeId peer, const std::vector<Entry>& outdated);
  Task<Reply> ask(algorithms::NodeId peer, Question question);

  [[nodiscard]] Snapshot snapshot(algorithms::NodeId peer, bool with_first_rows) const;
  [[nodiscard]] static std::vector<Entry> entries_of(const Snapshot& snapshot,
                                                     std::span<const std::uint64_t> buckets);
  [[nodiscard]] bool has_all_first_rows() const;
  Task<void> work_on(std::size_t copies, const Law& cost);

  [[nodiscard]] const KeyValueRing& ring() const { return parts_.ring.as<KeyValueRing>(); }

  Parts parts_;
  RandomStream costs_;
  Duration patience_;                             // timeout for an answer
  std::map<algorithms::NodeId, Snapshot> shown_;  // to nodes that compare their copies with these
  algorithms::NodeId last_{0};                    // compared with
  Time lost_at_{kTimeMax};                        // of the disk, until it is full again
  std::int64_t bytes_ = 0;
  std::int64_t repaired_ = 0;
  std::int64_t restored_ = 0;
  Duration restore_time_{0};
};

}  // namespace napkin::components
