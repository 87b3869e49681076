#include "models/common/resharding/copy_lanes.h"

#include "models/common/client/bulk_stream.h"
#include "models/common/resharding/key_mover.h"
#include "sim/net/call.h"

namespace napkin::components {

std::shared_ptr<CopyLanes> KeyMover::lanes_for(const KeyFlow& flow) const {
  const double rate = rate_of(map(), flow);
  const double top = BulkStream::top_rate(setup_.movers[flow.from].front()->host(), host());
  const double rows = rows_in_batch(map().plan, BulkStream::part_at(std::min(rate, top)));
  return std::make_shared<CopyLanes>(CopyLanes{
      .rows = rows, .interval = Law::to_duration(1e9 * rows * map().plan.row_bytes / rate)});
}

/// Sends the batches that are due while the one with keys is on its way.
Task<void> KeyMover::keep_rate(KeyFlow flow,
                               std::shared_ptr<CopyLanes> lanes,
                               std::uint64_t round) {
  constexpr Duration kLookForLane = 2ms;
  const Job job = job_;
  lanes->interval =
      Law::to_duration(1e9 * lanes->rows * map().plan.row_bytes / rate_of(map(), flow));
  co_await host().sleep(lanes->interval);
  while (lanes->round == round && job_ == job && present_job() == job) {
    if (lanes->take(host().kernel().now())) {
      host().tasks().spawn(carry(flow, lanes));
      co_await host().sleep(lanes->interval);
    } else if (lanes->busy > 0) {
      co_await host().sleep(std::max(kLookForLane, (host().kernel().now() - lanes->last_sent) / 4));
    } else {
      break;
    }
  }
}

Task<void> KeyMover::carry(KeyFlow flow, std::shared_ptr<CopyLanes> lanes) {
  constexpr Duration kCarryTimeout = 10s;
  const Job job = job_;
  const Time since = host().kernel().now();
  const KeyBatch batch{.progress = {}, .rows = lanes->rows};
  const Request request{.operation = setup_.fetch,
                        .key = shard(),
                        .deadline = add_checked(since, kCarryTimeout),
                        .content = Content::of(batch)};
  const Reply reply =
      co_await Call(host(), *setup_.movers[flow.from][view_.known_primary(flow.from)], request);
  bool is_done = reply.ok();
  if (is_done) {
    is_done = co_await work_on(batch);
  }
  if (is_done && job_ == job && present_job() == job) {
    is_done = co_await import(flow.from, sources_[flow.from].progress, {}, batch.rows);
  }
  if (is_done) {
    lanes->paid += batch.rows;
    lanes->on_trip(host().kernel().now() - since);
  } else {
    lanes->lanes /= 2;
  }
  --lanes->busy;
}

}  // namespace napkin::components
