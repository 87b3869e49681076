#include "models/common/resharding/key_feed.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace napkin::components {

namespace {

/// The CPU time of a message.
constexpr double kBatchWorkNs = 100e6;

/// Keys that are looked at for one message, also if they do not move.
constexpr std::size_t kKeysMax = 10'000;

constexpr std::uint64_t kLastKey = ~std::uint64_t{0};

/// An old owner that becomes the next one has the rows from before the run.
bool has_first_rows(const ShardMap& map) {
  return map.stage == ShardMap::Stage::kKeep || map.rolls_back;
}

/// The ordinary rows from before the run that a flow moves.
double first_rows(const ShardMap& map, const KeyFlow& flow) {
  return has_first_rows(map) ? 0 : map.plan.rows * flow.share;
}

/// The large rows follow the ordinary ones, and each counts in `progress.rows`, also if it stays.
std::optional<KeyBatch> next_large_row(const ShardMap& map,
                                       const KeyFlow& flow,
                                       CopyProgress& progress) {
  double begin = std::ceil(first_rows(map, flow));
  for (const MovePlan::LargeRows& table : map.plan.large) {
    for (auto key = static_cast<std::uint64_t>(std::max(progress.rows - begin, 0.0));
         key < table.keys && !has_first_rows(map);
         ++key) {
      progress.rows = begin + static_cast<double>(key + 1);
      if (map.current->owner(key) == flow.from && map.next->owner(key) == flow.to) {
        return KeyBatch{.progress = progress,
                        .rows = 1,
                        .size = table.bytes / std::max(1.0, map.plan.row_bytes)};
      }
    }
    begin += static_cast<double>(table.keys);
  }
  return std::nullopt;
}

}  // namespace

double rate_of(const ShardMap& map, const KeyFlow& flow) {
  return map.plan.rate() * flow.share / map.last_moved;
}

double rows_in_batch(const MovePlan& plan, double bytes) {
  constexpr double kLittleWorkNs = 5e6;
  const double work = std::max(1.0, static_cast<double>(plan.row_work.count()));
  const double size = std::max(1.0, plan.row_bytes);
  return std::floor(std::max({1.0,
                              std::min(kBatchWorkNs / work, kBatchBytes / size),
                              std::min(kLittleWorkNs / work, bytes / size)}));
}

double first_bytes(const ShardMap& map, const KeyFlow& flow, double rows) {
  double bytes = std::min(rows, first_rows(map, flow)) * map.plan.row_bytes;
  rows -= std::ceil(first_rows(map, flow));
  for (const MovePlan::LargeRows& table : map.plan.large) {
    bytes += std::clamp(rows, 0.0, static_cast<double>(table.keys)) * table.bytes * flow.share;
    rows -= static_cast<double>(table.keys);
  }
  return map.plan.splits || has_first_rows(map) ? 0 : bytes;
}

void KeyFeed::add_changes(const ShardMap& map,
                          const KeyFlow& flow,
                          const CopyProgress& progress,
                          Time now,
                          CopyStream& stream) const {
  const double seconds = to_seconds(now - Time{static_cast<std::int64_t>(number_)});
  if (progress.feed != number_ || stream.rate <= 0 || seconds <= 0) {
    return;
  }
  const double each = map.plan.row_bytes / stream.rate;
  for (std::size_t index = 0; index < changes_.size(); ++index) {
    if (map.next->owner(changes_[index]) == flow.to) {
      stream.write_load += each / seconds;
      stream.backlog += index >= progress.changes ? each : 0;
    }
  }
}

void KeyFeed::begin(std::uint64_t number) {
  number_ = number;
  changes_.clear();
}

KeyBatch KeyFeed::next_batch(const structures::Movable& data,
                             const ShardMap& map,
                             const KeyFlow& flow,
                             CopyProgress progress,
                             BatchRoom room) const {
  if (progress.feed != number_) {
    const bool is_unfinished =
        first_bytes(map, flow, progress.rows + 1) < first_bytes(map, flow, HUGE_VAL);
    progress.rows = is_unfinished && !map.plan.resumes ? 0 : progress.rows;
    progress.feed = number_;
    progress.next_key = 0;
    progress.changes = changes_.size();
  }
  KeyBatch batch;
  const double most = room.own + room.paid;
  if (const double all = first_rows(map, flow); !progress.next_key && progress.rows < all) {
    batch.rows = std::min(most, all - progress.rows);
    batch.paid = std::min(room.paid, batch.rows);
    progress.rows = std::min(progress.rows + most, all);
    batch.progress = progress;
    return batch;
  }
  if (std::optional<KeyBatch> large =
          progress.next_key ? std::nullopt : next_large_row(map, flow, progress)) {
    large->paid = room.paid >= large->size ? 1 : 0;
    return std::move(*large);
  }
  const auto add = [&](std::uint64_t key) {
    if (map.current->owner(key) != flow.from || map.next->owner(key) != flow.to) {
      return;
    }
    batch.rows += 1;
    if (flow.from != flow.to) {  // a rewritten row costs the same, but its shard has the data
      batch.data.push_back({key, data.data_of(key)});
    }
  };
  const double keys_max = std::floor(most);
  if (progress.next_key) {
    batch.first_key = progress.next_key;
  }
  for (std::size_t looked = 0; progress.next_key && looked < kKeysMax && batch.rows < keys_max;
       ++looked) {
    const std::optional<std::uint64_t> key = data.next_key(*progress.next_key);
    if (key) {
      add(*key);
    }
    progress.next_key = key && *key < kLastKey ? std::optional(*key + 1) : std::nullopt;
  }
  while (!batch.first_key && progress.changes < changes_.size() && batch.rows < keys_max) {
    add(changes_[progress.changes++]);
  }
  batch.is_complete = !progress.next_key && progress.changes == changes_.size() &&
                      first_bytes(map, flow, progress.rows) >= first_bytes(map, flow, HUGE_VAL);
  batch.paid = std::min(room.paid, batch.rows);
  batch.progress = progress;
  return batch;
}

}  // namespace napkin::components
