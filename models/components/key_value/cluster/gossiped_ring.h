#pragma once

#include <cstddef>   // size_t
#include <cstdint>   // int64_t, uint32_t
#include <optional>  // optional
#include <vector>    // vector

#include "models/algorithms/membership/member_list.h"
#include "models/components/key_value/cluster/ring_builder.h"
#include "sim/net/host.h"
#include "sim/random/random.h"
#include "sim/station/signal.h"

namespace napkin::components {

/// The ring of a store as one of its nodes knows it, if no control group decides about it.
///
/// A node that joins or leaves records this in its own list of members. In each period, every node
/// exchanges its list with a random other one, and both keep the latest state of each member. So
/// after some periods, all nodes have the same ring. Until then, their rings differ.
///
/// Source: DeCandia et al., "Dynamo", SOSP 2007, section 4.8.1.
class GossipedRing {
 public:
  /// Node `self` runs on `host`. The first `options.nodes` nodes are on the ring. All arguments
  /// must outlive it.
  GossipedRing(Host& host,
               std::uint32_t self,
               const KeyValueOptions& options,
               const RingBuilder& rings);

  /// A node is on the ring from now on, or no longer. Another one announces that for a dead node.
  void announce(algorithms::NodeId node, bool is_member);

  /// Merges the list of another node, and answers with its own one. Returns nothing if the request
  /// is something else.
  [[nodiscard]] std::optional<Reply> receive(const Request& request);

  /// Awaitable: the next ring, once the list has changed.
  [[nodiscard]] Task<KeyValueRing> next();

  /// Bytes of the lists that it sent.
  [[nodiscard]] std::int64_t sent_bytes() const { return sent_bytes_; }

 private:
  using List = std::vector<algorithms::MemberUpdate>;

  [[nodiscard]] Task<void> spread();
  [[nodiscard]] Endpoint& random_peer();
  void merge(const List& news);
  [[nodiscard]] std::uint32_t count_bytes();
  [[nodiscard]] std::uint64_t epoch() const;

  Host& host_;
  std::uint32_t self_;
  const KeyValueOptions& options_;
  const RingBuilder& rings_;
  OperationId exchange_;
  RandomStream choices_;
  algorithms::MemberList members_;  // on disk; dead: no longer on the ring
  std::uint64_t built_ = 1;         // epoch of the last ring
  Signal changed_;
  std::int64_t sent_bytes_ = 0;
};

}  // namespace napkin::components
