#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // int64_t
#include <memory>   // shared_ptr, unique_ptr
#include <string>
#include <vector>  // vector

#include "models/common/control/control_group.h"
#include "models/common/resharding/key_mover.h"
#include "models/common/resharding/shard_maps.h"
#include "sim/stats/timeline_event.h"

namespace napkin::components {

/// The moves of keys between the shards of a store: builds the parts that carry them out, passes
/// the orders of the operator to the control group, and holds the shard map that callers know.
class KeyMoves {
 public:
  /// The arguments must outlive it.
  KeyMoves(OperationTable& operations,
           const ShardList& shards,
           const ControlGroup& control,
           std::shared_ptr<const KeyPlacement> placement,
           std::optional<StoreFlaw> flaw);

  /// The member takes part. Requires: the order of the endpoints of the store.
  void add_member(StoreMember& member);

  [[nodiscard]] std::size_t members() const { return movers_.size(); }

  /// Orders a move to another placement. Its shards exist already. It waits for earlier moves.
  [[nodiscard]] EventProgress begin(std::shared_ptr<const KeyPlacement> placement, MovePlan plan);

  /// The placement after all orders. Requires: there was one.
  [[nodiscard]] const KeyPlacement& planned() const { return *planned_; }

  /// Orders a rollback.
  [[nodiscard]] EventProgress roll_back();

  /// Lets the old shards drop their rows as soon as the ordered moves have switched.
  void end_keep();
  /// True from an order until the old shards have deleted their rows, as the operator sees it.
  [[nodiscard]] bool is_busy() const;

  /// The newest map that the control group has decided, for reports.
  [[nodiscard]] const ShardMap& map() const;

  /// The shard that the callers of a region ask.
  [[nodiscard]] std::size_t shard_of(std::uint64_t key, bool changes, const Region& chooser) const {
    const auto& known = known_maps_[static_cast<std::size_t>(chooser.id())].as<ShardMap>();
    return changes ? known.writer(key) : known.reader(key);
  }

  /// A shard has rejected a request for a key of another one. The callers load its map.
  void on_rejection(const StoreMember& member, std::uint64_t epoch, const Region& chooser);

  /// Changed keys that a shard has and another one owns. None after the end of a move.
  [[nodiscard]] std::int64_t misplaced() const;

  /// How often the rows of two shards differed before the switch. They were copied again.
  [[nodiscard]] std::int64_t differences() const;

  /// Why a copy makes no progress; empty if all do.
  [[nodiscard]] std::string stall() const;

  /// Rows that were copied before their shard accepted writes.
  [[nodiscard]] std::int64_t copied() const;

  /// All moves so far, for reports.
  [[nodiscard]] std::vector<DataMove> records() const;

  /// Adds the rows that are left, while all flows do nothing but copy them.
  void add_stocks(std::vector<Stock>& stocks);

 private:
  [[nodiscard]] EventProgress progress_of_order() const;
  [[nodiscard]] KeyMover& last_primary(std::size_t shard) const;
  void add_streams(const ShardMap& first, DataMove& move) const;

  MoverSetup setup_;
  MoveOrders orders_;
  std::shared_ptr<const KeyPlacement> planned_;
  Content first_map_;
  std::vector<Content> known_maps_;                // to the callers, by region
  std::vector<std::unique_ptr<ShardMaps>> maps_;   // by host of the control group
  std::vector<std::unique_ptr<KeyMover>> movers_;  // as the endpoints of the store
};

}  // namespace napkin::components
