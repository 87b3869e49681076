// Workers that fetch several messages at once, as those of Amazon SQS do.
//
// The timeout of all messages runs from the fetch. At its end, the unfinished messages return to
// the queue. The worker does not notice this and goes on. Its late acknowledgements still count, so
// only those messages are repeated that another worker has fetched in the meantime.
#include <memory>
#include <utility>
#include <vector>

#include "models/components/message_queue/broker.h"

namespace napkin::components {

struct MessageQueue::Broker::Batch {
  Partition* partition = nullptr;
  Term term = 0;
  std::size_t consumer = 0;
  Time fetched{0};
  Line line{};
  std::vector<PartitionLog::Delivery> deliveries{};
  std::size_t finished = 0;
  bool has_expired = false;
  Signal ended{};
};

/// Ends silently when another broker leads the partition.
Task<void> MessageQueue::Broker::deliver_batches(Partition& partition, std::size_t consumer) {
  const Term term = partition.term;
  Line line{.busy_since = host().kernel().now(), .lacked_worker = true};
  while (leads_in(partition, term)) {
    QueueWorker worker(workers(consumer));
    co_await take(worker, consumer, nullptr);
    if (pulls_[consumer]) {
      const bool asks = co_await pulls_[consumer]->is_present(worker, timeouts_[consumer]);
      if (!asks) {
        line.busy_since = host().kernel().now();
        continue;
      }
    }
    if (!leads_in(partition, term)) {
      break;
    }
    expire(partition);
    const auto batch = std::make_shared<Batch>();
    batch->partition = &partition;
    batch->term = term;
    batch->consumer = consumer;
    batch->line = line;
    batch->fetched = host().kernel().now();
    while (std::ssize(batch->deliveries) < *keys(consumer).batch) {
      std::optional<PartitionLog::Delivery> next = partition.log.receive(consumer, batch->fetched);
      if (!next) {
        break;
      }
      batch->deliveries.push_back(std::move(*next));
    }
    if (batch->deliveries.empty()) {
      --partition.active[consumer];
      break;
    }
    if (std::ssize(batch->deliveries) == *keys(consumer).batch) {
      wake(partition, consumer);  // more messages may be ready for another worker
    }
    host().tasks().spawn(watch(batch));
    co_await work_on(batch, worker);
    line = batch->line;
  }
}

Task<void> MessageQueue::Broker::work_on(std::shared_ptr<Batch> batch, QueueWorker& worker) {
  Partition& partition = *batch->partition;
  for (PartitionLog::Delivery& delivery : batch->deliveries) {
    const Outcome outcome =
        co_await attempt(partition, batch->term, batch->consumer, delivery, worker, batch->line);
    bool is_done = outcome == Outcome::kDone;
    if (outcome == Outcome::kLate) {
      is_done = co_await pulls_[batch->consumer]->await_late(worker, timeouts_[batch->consumer]);
    }
    if (leads_in(partition, batch->term)) {
      if (is_done) {
        acknowledge(partition, batch->consumer, delivery);
      } else if (!batch->has_expired && keys(batch->consumer).waits_for_timeout()) {
        const Time end = add_checked(batch->fetched, keys(batch->consumer).timeout.time);
        host().tasks().spawn(put_back_at(end, partition, batch->term, batch->consumer, delivery));
      } else if (!batch->has_expired) {
        put_back(partition, batch->consumer, delivery);
      }
    }
    counts_.batched += batch->finished++ > 0 ? 1 : 0;
  }
  batch->ended.notify();
}

/// Returns the unfinished messages at the timeout.
Task<void> MessageQueue::Broker::watch(std::shared_ptr<Batch> batch) {
  const Duration limit = keys(batch->consumer).timeout.time;
  const std::size_t size = batch->deliveries.size();
  if (batch->finished < size) {
    co_await batch->ended.wait(host().tasks(), add_checked(batch->fetched, limit));
  }
  if (batch->finished == size || !leads_in(*batch->partition, batch->term)) {
    co_return;
  }
  batch->has_expired = true;
  record_decision(host().region(), DecisionType::kBatchExpired, host());
  for (std::size_t index = batch->finished; index < size; ++index) {
    put_back(*batch->partition, batch->consumer, batch->deliveries[index]);
  }
  LateBatches& batches = queue_.late_batches_[batch->consumer];
  const LateBatches::Late late(batches, host().kernel(), limit);
  co_await batch->ended.wait(host().tasks());
  batches.note_time(host().kernel().now() - batch->fetched, static_cast<std::int64_t>(size));
}

}  // namespace napkin::components
