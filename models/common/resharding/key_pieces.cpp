// The handover of one piece of a move, while the copy of the later ones goes on. See ShardMap.
#include <algorithm>

#include "models/common/resharding/key_mover.h"
#include "models/common/resharding/key_walk.h"

namespace napkin::components {

namespace {

constexpr Duration kLookAtLog = 1ms;

}  // namespace

bool KeyMover::has_piece(const Source& source) const {
  return !source.piece.empty() && source.piece.as<ShardMap>().epoch == map().epoch;
}

/// As the owner: the final data of all changed keys that the map holds.
Task<Reply> KeyMover::send_piece(KeyFlow flow, CopyProgress progress) {
  const std::uint64_t epoch = map().epoch;
  while (map().epoch == epoch && member_.leads() && !has_stopped()) {
    co_await host().sleep(kLookAtLog);
    (void)member_.movable();
  }
  if (map().epoch != epoch || !member_.leads()) {
    co_return member_.redirection();
  }
  const structures::Movable& data = member_.movable();
  KeyBatch batch{.progress = progress};
  for (std::optional<std::uint64_t> key = data.next_key(0); key; key = key_after(data, *key)) {
    if (map().holds(*key) && map().current->owner(*key) == flow.from &&
        map().next->owner(*key) == flow.to) {
      batch.data.push_back({*key, data.data_of(*key), member_.version_of(*key)});
    }
  }
  // The copy has paid for the rows of the piece already.
  co_return Reply{.content = Content::of(std::move(batch))};
}

/// As the next owner: makes its own keys of the held piece equal to those of the present one.
Task<void> KeyMover::take_piece(KeyFlow flow) {
  const Content held = map_;
  const Job job = job_;
  const auto is_present = [&] { return job_ == job && map().epoch == held.as<ShardMap>().epoch; };
  const Reply reply = co_await fetch(flow, {.is_for_piece = true});
  bool is_stored = reply.ok() && is_present();
  if (is_stored) {
    const auto& batch = reply.content.as<KeyBatch>();
    std::vector<structures::KeyData> data = batch.data;
    const structures::Movable& mine = member_.movable();
    for (std::optional<std::uint64_t> key = mine.next_key(0); key; key = key_after(mine, *key)) {
      if (map().holds(*key) && map().current->owner(*key) == flow.from &&
          !std::ranges::binary_search(batch.data, *key, {}, &structures::KeyData::key)) {
        data.push_back({.key = *key});
      }
    }
    if (!data.empty()) {
      is_stored = co_await import(flow.from, batch.progress, std::move(data));
    }
  }
  if (is_stored && is_present()) {
    sources_[flow.from].piece = held;
    changed_.notify();
  } else if (is_present()) {
    co_await host().sleep(kMoveRetryAfter);
  }
}

}  // namespace napkin::components
