#pragma once

#include <cstddef>  // size_t
#include <map>      // map
#include <memory>   // unique_ptr
#include <span>     // span
#include <vector>   // vector

#include "models/common/control/control_group.h"
#include "models/components/key_value/cluster/ring_builder.h"
#include "sim/station/signal.h"

namespace napkin::components {

/// The nodes that the operator of a store wants on its ring, and the result of that order.
struct RingOrder {
  std::vector<algorithms::NodeId> nodes{};  ///< ascending
  std::vector<algorithms::NodeId> dead{};   ///< of the others: no change waits for them
  Content known{};  ///< for reports: the newest KeyValueRing that all nodes have
  /// For reports: when each change began and ended, by the epoch of its first stage.
  std::map<std::uint64_t, std::pair<Time, std::optional<Time>>> changes{};
};

/// The ring of a key-value store, as its control group has decided it.
///
/// Every stage of a change is an entry in the log of the group. The leader sends the stage to all
/// nodes repeatedly, until each of them has carried it out. Then it decides the next one. So a
/// change continues after the crash of any host.
///
/// A node that is down delays a change until `dead_after`. Then the group decides to go on without
/// it: its keys get copies on other nodes, from those that have them. When it is back, it first
/// learns the present ring. It joins again if the operator wants more nodes than there are.
class RingChanges final : public ControlTopic {
 public:
  /// `first` is the ring that all nodes have from the start. The other arguments must outlive it.
  RingChanges(ControlHost& control,
              const KeyValueOperations& operations,
              const RingBuilder& rings,
              RingOrder& order,
              Content first);

  void apply(const Content& entry) override;
  void reset() override;
  void elected() override;

  /// There is a new order.
  void look() { changed_.notify(); }

 private:
  [[nodiscard]] const KeyValueRing& ring() const { return ring_.as<KeyValueRing>(); }

  using Nodes = std::vector<algorithms::NodeId>;

  [[nodiscard]] Task<void> lead();
  [[nodiscard]] Task<void> carry_out();
  [[nodiscard]] Task<bool> tell_all(Request message);
  [[nodiscard]] Task<Nodes> ask(Nodes nodes, Request message);
  [[nodiscard]] Task<bool> go_on_without(Nodes silent, Time asked);
  [[nodiscard]] Task<void> readmit();

  [[nodiscard]] Request adoption() const;
  [[nodiscard]] Nodes choose(const Nodes& absent) const;
  [[nodiscard]] bool is_as_ordered() const;
  [[nodiscard]] KeyValueRing begun(const Nodes& absent) const;
  [[nodiscard]] KeyValueRing next_ring() const;
  [[nodiscard]] KeyValueRing same_ring(const Nodes& absent) const;

  KeyValueOperations operations_;
  const RingBuilder& rings_;
  RingOrder& order_;
  Content first_;
  Content ring_;
  std::uint64_t done_ = 1;  // the epoch of the last stage that all nodes have carried out
  std::map<algorithms::NodeId, Time> silent_since_;  // nodes that did not answer the leader
  Signal changed_;                                   // there is an order, or a new leader
};

/// The control group of a key-value store, `store.control[0]` to `store.control[2]`.
class RingControl {
 public:
  /// All arguments except `first` must outlive it.
  RingControl(const Component& store,
              const std::vector<Region*>& regions,
              const KeyValueOperations& operations,
              const RingBuilder& rings,
              Content first);

  /// The operator wants these nodes on the ring. A later order replaces an earlier one.
  void order(std::vector<algorithms::NodeId> nodes, std::vector<algorithms::NodeId> dead);

  // For reports.

  /// False while nodes join or leave.
  [[nodiscard]] bool is_done() const;

  /// The newest ring that all nodes know.
  [[nodiscard]] const Content& ring() const { return order_.known; }

  [[nodiscard]] const ControlGroup& group() const { return group_; }

  [[nodiscard]] const auto& changes() const { return order_.changes; }

 private:
  RingOrder order_;
  ControlGroup group_;
  std::vector<std::unique_ptr<RingChanges>> topics_;  // by host
};

}  // namespace napkin::components
