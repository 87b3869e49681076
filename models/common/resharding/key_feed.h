#pragma once

#include <cstddef>   // size_t
#include <cstdint>   // uint64_t
#include <optional>  // optional
#include <vector>    // vector

#include "models/algorithms/replication/write_ahead_log.h"
#include "models/common/resharding/shard_map.h"
#include "models/structures/movable.h"
#include "sim/stats/data_move.h"

namespace napkin::components {

/// The size of a message with rows, unless the copy is fast. A large one delays the clients.
inline constexpr double kBatchBytes = 65'536;

/// How far a shard has copied the keys that it gets from another one.
struct CopyProgress {
  std::uint64_t copies = 0;                   ///< ShardMap::copies
  double rows = 0;                            ///< those that have not changed since the start
  std::uint64_t feed = 0;                     ///< of the owner, see KeyFeed
  std::optional<std::uint64_t> next_key = 0;  ///< the next changed key; nothing after the last one
  std::size_t changes = 0;                    ///< changes of the feed
};

/// Keys on the way to their next shard, with the data that they have now.
struct KeyBatch {
  CopyProgress progress;  ///< when the batch has arrived
  std::vector<structures::KeyData> data{};
  /// The batch has all changed keys from here on, up to `progress.next_key`.
  std::optional<std::uint64_t> first_key{};
  double rows = 0;           ///< all rows, changed or not
  double size = 1;           ///< of each, as a multiple of MovePlan::row_bytes
  bool is_complete = false;  ///< the next shard has all data that readers of the owner see
  bool is_final = false;     ///< the owner will not change the keys any more
  std::uint64_t digest = 0;  ///< if it is final: of all keys that move to the next shard
  /// With MovePlan::splits: the term of the owner, and the end of its log that readers see.
  std::uint64_t term = 0;
  algorithms::LogPosition end{};
  double paid = 0;  ///< of `rows`: their bytes and their work went ahead, see CopyLanes

  /// Its cost, in rows of the usual size.
  [[nodiscard]] double load() const { return (rows - paid) * size; }
};

/// The rows that one batch may have.
struct BatchRoom {
  double own = 1;
  double paid = 0;
  bool is_for_piece = false;  ///< instead, all changed keys of the piece that the map holds
};

/// The bytes per second of a flow.
[[nodiscard]] double rate_of(const ShardMap& map, const KeyFlow& flow);

/// The rows of one message. It has up to `bytes` if that is little work.
[[nodiscard]] double rows_in_batch(const MovePlan& plan, double bytes);

/// The bytes of the rows from before the run, up to this value of CopyProgress::rows.
[[nodiscard]] double first_bytes(const ShardMap& map, const KeyFlow& flow, double rows);

/// The keys that the primary of a shard sends to their next shards: first those that the run has
/// changed, in order, then the other rows, and then those that have changed meanwhile. A key always
/// comes with its present data. So the last message about it is right, and messages may be
/// repeated.
///
/// The feed is in memory. After a crash or a fail-over, another one begins, and the next shards
/// copy the changed keys again.
class KeyFeed {
 public:
  /// Notes the changes from now on. `number` is the time, which no other feed has.
  void begin(std::uint64_t number);

  /// The data of a moving key has changed.
  void note(std::uint64_t key) { changes_.push_back(key); }

  /// The next keys for `flow.to`, which has come as far as `progress`. Requires: `data`
  /// is that of `flow.from`.
  [[nodiscard]] KeyBatch next_batch(const structures::Movable& data,
                                    const ShardMap& map,
                                    const KeyFlow& flow,
                                    CopyProgress progress,
                                    BatchRoom room) const;

  /// Adds the changes of a flow to its stream, for reports.
  void add_changes(const ShardMap& map,
                   const KeyFlow& flow,
                   const CopyProgress& progress,
                   Time now,
                   CopyStream& stream) const;

 private:
  std::uint64_t number_ = 0;
  std::vector<std::uint64_t> changes_;  // keys
};

}  // namespace napkin::components
