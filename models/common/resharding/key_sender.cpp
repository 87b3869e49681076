// The copying of keys from one shard to another: the side that has them.
#include <cmath>

#include "models/algorithms/hash/mix.h"
#include "models/common/client/bulk_stream.h"
#include "models/common/resharding/key_mover.h"
#include "models/common/resharding/key_walk.h"
#include "models/structures/digested.h"
#include "sim/component/simulator_limit.h"

namespace napkin::components {

using structures::KeyData;

namespace {

/// Requests of clients go first, where the cores serve by priority.
constexpr int kLowPriority = -1;

}  // namespace

/// The sum over all changed keys that the flow moves. Both shards must have the same one before the
/// next shard becomes the owner. A real database keeps such sums with each change, so this takes no
/// time.
std::uint64_t KeyMover::digest_of(const KeyFlow& flow) {
  const structures::Movable& data = member_.movable();
  const Job job = present_job();
  if (!digests_ || digests_->job != job || digests_->applied != member_.log().applied) {
    digests_ = Digests{.job = job, .applied = member_.log().applied};
    const auto& rows = dynamic_cast<const structures::Digested&>(data);
    std::optional<std::uint64_t> key = map().next == nullptr ? std::nullopt : data.next_key(0);
    for (; key; key = key_after(data, *key)) {
      // A row that its shard rewrites has only one copy in the simulation.
      if (const std::pair owners{map().current->owner(*key), map().next->owner(*key)};
          owners.first != owners.second) {
        digests_->sums[owners] += algorithms::mix64(*key, rows.digest_of(*key));
      }
    }
  }
  return digests_->sums[{flow.from, flow.to}];
}

/// The primary of the present owner sends the next keys. A request without content asks whether it
/// still works on the last ones.
Task<Reply> KeyMover::send_keys(Request request) {
  if (!request.content.holds<KeyFetch>()) {
    co_return sending_[request.key].expired() ? Reply::failed(Status::kNotFound) : Reply{};
  }
  const auto in_work = std::make_shared<KeyBatch>(KeyBatch{.progress = {}, .is_complete = true});
  sending_[request.key] = in_work;
  const auto& fetch = request.content.as<KeyFetch>();
  adopt(fetch.map);
  if (!member_.leads() || !knows_map()) {
    co_return member_.redirection();
  }
  if (map().epoch > fetch.map.as<ShardMap>().epoch) {
    co_return Reply{.status = Status::kConflict, .content = map_};
  }
  if (member_.uses_raft()) {  // a further record shows that it leads, and has applied all others
    const std::uint64_t epoch = map().epoch;
    if (!co_await import(kNoShard, {.copies = map().copies}, {}) || map().epoch != epoch) {
      co_return member_.redirection();
    }
  }
  if (fetch.room.is_for_piece) {
    co_return co_await send_piece(fetch.flow, fetch.progress);
  }
  const structures::Movable& data = member_.movable();
  KeyBatch& batch = *in_work;
  batch.progress = fetch.progress;
  if (!map().plan.splits) {
    if (fed_in_ != present_job()) {
      fed_in_ = present_job();
      feed_.begin(static_cast<std::uint64_t>(host().kernel().now().count()));
    }
    batch = feed_.next_batch(data, map(), fetch.flow, fetch.progress, fetch.room);
  }
  batch.term = member_.term();
  batch.end = member_.log().applied;
  batch.is_final = batch.is_complete && !map().holds_piece && has_stopped();
  batch.digest = batch.is_final ? digest_of(fetch.flow) : 0;
  for (KeyData& moved : batch.data) {
    moved.version = member_.version_of(moved.key);
  }
  co_return co_await send_rows(std::move(batch));
}

Task<Reply> KeyMover::send_rows(KeyBatch batch) {
  if (!co_await work_on(batch)) {
    co_return Reply::failed(Status::kOverloaded);
  }
  const double bytes = batch.load() * map().plan.row_bytes;
  co_return Reply{.bytes = message_bytes(host(), static_cast<std::uint64_t>(bytes)),
                  .content = Content::of(std::move(batch))};
}

/// Reads or writes the rows of a batch. False if the queue of this server is full.
Task<bool> KeyMover::work_on(KeyBatch batch) {
  const MovePlan& plan = map().plan;
  const double bytes = batch.load() * plan.row_bytes;
  const double work = batch.size > 1 && plan.byte_work_ns > 0
                          ? bytes * plan.byte_work_ns
                          : batch.load() * static_cast<double>(plan.row_work.count());
  if (batch.load() == 0) {
    co_return true;
  }
  if (host().disk() != nullptr) {
    co_await host().disk()->access(static_cast<std::uint64_t>(bytes));
  }
  const double rows = batch.size > 1 ? 1 : batch.load();
  const auto turns = static_cast<std::int64_t>(
      plan.batch ? std::ceil(rows / static_cast<double>(*plan.batch)) : 1);
  const Duration each = Law::to_duration(work / static_cast<double>(turns));
  for (std::int64_t turn = 0; turn < turns; ++turn) {
    if (co_await host().work(each, kLowPriority) != ServiceOutcome::kServed) {
      co_return false;
    }
  }
  co_return true;
}

/// True if all records from before the end of the writes are visible.
bool KeyMover::has_stopped() {
  if (!holds_writes()) {
    return false;
  }
  const Job now{map().epoch, member_.term()};
  if (stopped_in_ != now) {
    stopped_in_ = now;
    stopped_at_ = member_.log().end;
  }
  return member_.log().applied >= stopped_at_;
}

}  // namespace napkin::components
