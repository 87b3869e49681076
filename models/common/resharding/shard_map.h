#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // uint8_t, uint64_t
#include <memory>   // shared_ptr
#include <utility>  // pair
#include <vector>   // vector

#include "models/common/servers/placement.h"
#include "sim/kernel/time.h"

namespace napkin::components {

/// The operator's plan for moving the rows of a store.
struct MovePlan {
  std::uint64_t order = 0;  ///< its number among all orders of the operator
  /// A shard gets keys of only one other shard, and its members are on the same hosts. So the hosts
  /// have the rows already.
  bool splits = false;
  double rows = 0;                         ///< that the store had from the start
  double row_bytes = 0;                    ///< size of a row
  Duration row_work{0};                    ///< CPU time for a row, at its old and at its new shard
  double bytes_per_second = 0;             ///< of all copies together
  std::vector<double> reads{0.1, 0.5, 1};  ///< shares of the moving keys, one after the other
  Duration step{0};                        ///< between two shares
  Duration keep{0};                        ///< how long the old shards keep their rows

  /// A few rows besides `rows`, each of which needs a message of its own.
  struct LargeRows {
    std::uint64_t keys = 0;  ///< all keys below this number have one
    double bytes = 0;
  };

  std::vector<LargeRows> large{};
  const std::optional<double>* changed_rate = nullptr;  ///< by the timeline; not owned

  /// The threads that copy. One of them needs `row_work` and `row_wait` for each row.
  enum class Threads : std::uint8_t { kAny, kPerPair, kPerShard, kOne };
  Threads threads = Threads::kAny;
  Duration row_wait{0};
  double byte_work_ns = 0;  ///< the part of `row_work` for each byte; 0: all of it grows with a row
  bool rewrites = false;    ///< a shard also copies the rows that it keeps
  bool resumes = true;      ///< false: after a crash, an unfinished flow starts again
  Duration least{0};        ///< from the start to the cut-over
  Duration discovery{0};    ///< of the cut-over by the routers
  double top_rate = 0;      ///< of the threads, see top_rate_of; 0: no limit
  std::optional<Duration> lag_max{};        ///< A cut-over begins only while no copy lags more.
  std::optional<Duration> give_up_after{};  ///< It stops the writes for at most this time.
  Duration retry_after{0};
  std::int64_t pieces = 1;              ///< that change their owner one after the other
  std::optional<std::int64_t> batch{};  ///< rows after which the copy lets requests pass

  [[nodiscard]] double rate() const;

  /// True if a row with these two owners takes part in the move. The copy, its catch-up and the
  /// cut-over all follow this rule.
  [[nodiscard]] bool takes(std::size_t from, std::size_t to) const {
    return from != to || rewrites;
  }
};

/// Keys that move from one shard to another, as a share of all keys.
struct KeyFlow {
  std::size_t from = 0;
  std::size_t to = 0;
  double share = 0;
};

/// One party's view of the shard that owns each key. A map with a larger epoch is newer.
///
/// While rows move, the map has two placements. The shard of a key in `current` accepts its writes,
/// and its shard in `next` copies them. When the copy is complete, writes stop for a moment, and
/// the placements change roles. The old shards then copy from the new ones, so that a move can be
/// rolled back until they drop their rows.
///
/// A move in pieces stays in the stage kCopy until its last piece. Whenever the copy has passed
/// one, the writes of that piece stop for one epoch, and then `current` names their next shards.
struct ShardMap {
  enum class Stage : std::uint8_t {
    kSettled,  ///< no rows move
    kCopy,     ///< the next shards copy the rows, and follow their changes
    kRead,     ///< they also answer a share of the reads
    kStop,     ///< no shard accepts writes of the moving keys, until the next ones have all changes
    kKeep,     ///< `current` is the new placement, and `next` the old one
  };

  /// The first map: no rows move.
  explicit ShardMap(std::shared_ptr<const KeyPlacement> placement)
      : current(std::move(placement)) {}

  /// True if the key takes part in the present move, see MovePlan::takes.
  [[nodiscard]] bool moves(std::uint64_t key) const {
    return next != nullptr && plan.takes(current->owner(key), next->owner(key));
  }

  /// True if no shard accepts writes of the key, until its next one has all changes.
  [[nodiscard]] bool holds(std::uint64_t key) const {
    return (stage == Stage::kStop || (holds_piece && KeyPlacement::turn_of(key) < piece_end())) &&
           moves(key);
  }

  /// The share of the keys up to the end of the present piece.
  [[nodiscard]] double piece_end() const {
    return static_cast<double>(piece + 1) / static_cast<double>(plan.pieces);
  }

  /// True while a piece before the last one is copied or handed over.
  [[nodiscard]] bool has_early_piece() const {
    return stage == Stage::kCopy && piece + 1 < plan.pieces;
  }

  /// The shard that accepts writes; in stage kStop, it will do so if the move is rolled back.
  [[nodiscard]] std::size_t writer(std::uint64_t key) const { return current->owner(key); }

  /// The shard that callers should ask.
  [[nodiscard]] std::size_t reader(std::uint64_t key) const;

  /// True if `shard` may answer reads of the key. A next owner must first fetch the latest changes.
  [[nodiscard]] bool may_read(std::uint64_t key, std::size_t shard) const;

  /// The number of shards in use.
  [[nodiscard]] std::size_t shards() const;

  /// The time between the end of the work for a stage and the next one.
  [[nodiscard]] Duration pause() const;

  std::uint64_t epoch = 1;
  std::shared_ptr<const KeyPlacement> current;
  std::shared_ptr<const KeyPlacement> next{};  ///< null in stage kSettled
  /// From owners in `current` to those in `next`. Each pair of shards may have one, so the copies
  /// of a map share them.
  std::shared_ptr<const std::vector<KeyFlow>> flows = std::make_shared<std::vector<KeyFlow>>();
  Stage stage = Stage::kSettled;
  std::uint64_t copies = 0;   ///< the epoch in which the present direction of the copy began
  std::size_t step = 0;       ///< index of the present share in `plan.reads`
  double last_moved = 0;      ///< share of the keys that moved in the last move, or move now
  bool rolls_back = false;    ///< the old shards become the owners again
  bool has_given_up = false;  ///< The last cut-over has failed, and the next one is due.
  std::int64_t piece = 0;     ///< the earlier ones have their next owners
  bool holds_piece = false;
  std::shared_ptr<const KeyPlacement> origin{};  ///< `current` at the start of the move
  MovePlan plan{};
  Time decided_at{0};  ///< for reports
  Time began_at{0};    ///< the present move
};

/// The keys that change their shard.
[[nodiscard]] std::vector<KeyFlow> flows_between(const KeyPlacement& before,
                                                 const KeyPlacement& after);

/// The same, and with `MovePlan::rewrites` a flow from each shard to itself.
[[nodiscard]] std::vector<KeyFlow> flows_of(const MovePlan& plan,
                                            const KeyPlacement& before,
                                            const KeyPlacement& after);

/// The bytes per second at which the busiest thread of the plan is full; 0 without such threads.
[[nodiscard]] double top_rate_of(const MovePlan& plan, const std::vector<KeyFlow>& flows);

/// The first stage of a move to another placement. Requires: `map` is settled.
[[nodiscard]] ShardMap begin_move(const ShardMap& map,
                                  std::shared_ptr<const KeyPlacement> next,
                                  MovePlan plan);

/// The stage after the present one. Requires: rows move, and the stage is complete.
[[nodiscard]] ShardMap advance(const ShardMap& map);

/// Goes back to the last step of the reads, so that writes go on. Requires: the stage is kStop.
[[nodiscard]] ShardMap give_up(const ShardMap& map);

/// Starts a rollback. Before the switch of the writes, the next shards drop the copied rows. Later,
/// the old shards become the owners again as soon as they have all changes. Requires: rows move.
[[nodiscard]] ShardMap roll_back(const ShardMap& map);

}  // namespace napkin::components
