// The delivery of single messages to consumers without a group.
#include <memory>
#include <utility>

#include "models/components/message_queue/broker.h"
#include "models/components/message_queue/delivery_trace.h"
#include "sim/net/model_path.h"

namespace napkin::components {

namespace {

/// Pause of a broker whose cores are overloaded.
constexpr Duration kBusyPause = 1ms;

/// The workers of a service pull, unless the scenario says how a broker calls them.
bool workers_pull(const ConsumerKeys& consumer, const Caller& caller) {
  const Component& service = *caller.target().component;
  const ClientKeys& client = caller.client_keys();
  const bool is_plain = consumer.policy.is_plain() && !client.retry && !client.deadline &&
                        client.balance.value_or("round_robin") == "round_robin";
  return dynamic_cast<const Roster*>(&service) != nullptr && !service.places_requests() && is_plain;
}

}  // namespace

/// Calls a consumer in its own region if there is one.
void MessageQueue::Broker::connect(const Directory& all) {
  const Directory directory = queue_.seen_from(host().region(), all);
  for (const ConsumerKeys& consumer : queue_.options_.consumers) {
    const RandomStream random(host().region().seed(), address(), "call " + consumer.call.text());
    callers_.push_back(std::make_unique<Caller>(
        host(), directory.resolve(consumer.call), consumer.policy, random));
    const Caller& caller = *callers_.back();
    timeouts_.push_back(consumer.timeout.with(caller.client_keys()));
    pulls_.emplace_back();
    Component& service = *caller.target().component;
    const bool pulls = workers_pull(consumer, caller);
    const bool reads_roster =
        pulls || (consumer.workers_each && dynamic_cast<Roster*>(&service) != nullptr);
    if (World& world = host().region().world(); reads_roster && !world.has_begun()) {
      world.keep_together(host().region(), service.region());
    }
    if (!pulls && consumer.workers_each) {
      workers(pulls_.size() - 1).follow(service);
    }
    if (pulls) {
      pulls_.back() = std::make_unique<WorkerClient>(
          host(), service, caller.client_keys(), workers(pulls_.size() - 1), number_);
    } else if (!consumer.has_group()) {
      note_path(host(), "calls_consumer");
    }
  }
}

/// The process of a batch stays with a worker that hangs. If workers come with their instances, one
/// further process waits for a new instance.
std::int64_t MessageQueue::Broker::processes_max(std::size_t consumer) const {
  const ConsumerKeys& own = keys(consumer);
  const WorkerPlaces& places = workers(consumer);
  return own.in_order ? 1
                      : own.open_max(places.listed) * (own.batch ? 2 : 1) +
                            (own.workers_each && places.service != nullptr ? 1 : 0);
}

void MessageQueue::Broker::wake(Partition& partition, std::size_t consumer) {
  if (queue_.has_members(consumer)) {
    return;  // they read it themselves
  }
  if (partition.active[consumer] < processes_max(consumer)) {
    ++partition.active[consumer];
    host().tasks().spawn(keys(consumer).batch ? deliver_batches(partition, consumer)
                                              : deliver_all(partition, consumer));
  }
}

/// Ends silently when another broker leads the partition.
Task<void> MessageQueue::Broker::deliver_all(Partition& partition, std::size_t consumer) {
  const Term term = partition.term;
  Line line{host().kernel().now()};
  while (leads_in(partition, term)) {
    if (pulls_[consumer] && !pulls_[consumer]->has_instances()) {
      // The messages stay in the log, where they can expire.
      QueueWorker first(workers(consumer));
      co_await take(first, consumer, nullptr);
      line.busy_since = host().kernel().now();
      continue;
    }
    expire(partition);
    auto delivery = partition.active[consumer] > processes_max(consumer)
                        ? std::nullopt
                        : partition.log.receive(consumer, host().kernel().now());
    if (!delivery) {
      --partition.active[consumer];
      break;
    }
    co_await deliver(partition, consumer, *delivery, line);
  }
}

/// Delivers one message until it is done, dead, or back in the queue. In order: no other message of
/// the partition is delivered between its attempts.
Task<void> MessageQueue::Broker::deliver(Partition& partition,
                                         std::size_t consumer,
                                         PartitionLog::Delivery delivery,
                                         Line& line) {
  const ConsumerKeys& options = keys(consumer);
  const Term term = partition.term;
  for (std::int64_t number = 1;; ++number) {
    auto worker = std::make_unique<QueueWorker>(workers(consumer));
    Outcome outcome = Outcome::kNotTaken;
    Time returns{0};  // if the attempt fails

    while (outcome == Outcome::kNotTaken) {
      const Time asked = host().kernel().now();
      line.busy_since = number > 1 ? asked : line.busy_since;
      co_await take(*worker, consumer, delivery.tried);
      line.lacked_worker = !options.in_order || host().kernel().now() > asked;
      if (options.workers_each && leads_in(partition, term)) {
        wake(partition, consumer);  // its worker may be one of several new ones
      }
      const bool is_done = leads_in(partition, term) && !partition.log.is_open(consumer, delivery);
      outcome = Outcome::kDone;
      returns = options.waits_for_timeout()
                    ? add_checked(host().kernel().now(), timeouts_[consumer])
                    : Time{0};
      if (!is_done) {
        outcome = co_await attempt(partition, term, consumer, delivery, *worker, line);
      }
    }
    if (outcome == Outcome::kLate) {
      host().tasks().spawn(await_late(partition, term, consumer, delivery, std::move(worker)));
    }
    worker = nullptr;
    const Time now = host().kernel().now();
    if (!leads_in(partition, term)) {
      co_return;
    }
    if (outcome == Outcome::kDone || !partition.log.is_open(consumer, delivery)) {
      acknowledge(partition, consumer, delivery);
      co_return;
    }
    if (!options.in_order && returns > now) {
      host().tasks().spawn(put_back_at(returns, partition, term, consumer, delivery));
      co_return;
    }
    if (!options.in_order) {
      put_back(partition, consumer, delivery);
      co_return;
    }
    if (number >= options.attempts) {
      partition.log.bury(consumer, delivery, now);
      share_progress(partition);
      ++counts_.dead;
      queue_.send_dead_letter(host(), consumer, delivery.message.request);
      record_decision(host().region(), DecisionType::kDeadLetter, host());
      co_return;
    }
    const Time again = std::max(returns, add_checked(now, options.pause()));
    do {  // a late acknowledgement ends the wait
      co_await partition.acknowledged.wait(host().tasks(), again);
    } while (host().kernel().now() < again && leads_in(partition, term) &&
             partition.log.is_open(consumer, delivery));
  }
}

void MessageQueue::Broker::put_back(Partition& partition,
                                    std::size_t consumer,
                                    const PartitionLog::Delivery& delivery) {
  if (partition.log.retry(consumer, delivery, host().kernel().now())) {
    host().tasks().spawn(wake_later(partition, consumer));
  } else {
    ++counts_.dead;
    queue_.send_dead_letter(host(), consumer, delivery.message.request);
    share_progress(partition);
    queue_.book_.record().note([&late = queue_.late_batches_[consumer]] { late.on_done(1); });
    record_decision(host().region(), DecisionType::kDeadLetter, host());
  }
}

Task<void> MessageQueue::Broker::put_back_at(Time time,
                                             Partition& partition,
                                             Term term,
                                             std::size_t consumer,
                                             PartitionLog::Delivery delivery) {
  co_await host().sleep(std::max(time - host().kernel().now(), Duration::zero()));
  if (leads_in(partition, term)) {
    put_back(partition, consumer, delivery);
  }
}

void MessageQueue::Broker::acknowledge(Partition& partition,
                                       std::size_t consumer,
                                       const PartitionLog::Delivery& delivery) {
  if (partition.log.acknowledge(consumer, delivery, host().kernel().now())) {
    ++counts_.delivered;
    share_progress(partition);
    queue_.book_.record().note([&late = queue_.late_batches_[consumer]] { late.on_done(1); });
  }
}

Task<void> MessageQueue::Broker::await_late(Partition& partition,
                                            Term term,
                                            std::size_t consumer,
                                            PartitionLog::Delivery delivery,
                                            std::unique_ptr<QueueWorker> worker) {
  const bool is_done = co_await pulls_[consumer]->await_late(*worker, timeouts_[consumer]);
  if (is_done && leads_in(partition, term)) {
    acknowledge(partition, consumer, delivery);
    partition.acknowledged.notify();
  }
}

WorkerPlaces& MessageQueue::Broker::workers(std::size_t consumer) const {
  return *queue_.in(host().region()).workers[consumer];
}

/// Waits for a free worker.
Task<void> MessageQueue::Broker::take(QueueWorker& worker,
                                      std::size_t consumer,
                                      const Endpoint* avoid) {
  if (pulls_[consumer]) {
    co_await pulls_[consumer]->take(worker, avoid);
  } else {
    workers(consumer).resize(host().kernel().now());
    worker.lease = co_await workers(consumer).all.check_out(host().tasks());
  }
}

/// Sends the message to the worker, if the broker still leads.
Task<WorkerClient::Outcome> MessageQueue::Broker::attempt(const Partition& partition,
                                                          Term term,
                                                          std::size_t consumer,
                                                          PartitionLog::Delivery& delivery,
                                                          QueueWorker& worker,
                                                          Line& line) {
  const Time began = host().kernel().now();
  ServiceOutcome outcome = ServiceOutcome::kRejected;
  while (outcome != ServiceOutcome::kServed) {
    const Duration cost =
        queue_.options_.deliver.sample_duration(costs_) +
        queue_.options_.work_for(keys(consumer).bytes_of(delivery.message.request));
    outcome = co_await host().work(cost);
    if (outcome != ServiceOutcome::kServed) {
      co_await host().sleep(kBusyPause);
    }
  }
  if (!leads_in(partition, term)) {
    co_return Outcome::kFailed;
  }
  const SharedRecord::Later<bool> is_duplicate =
      queue_.book_.sent(partition.number, delivery.message, consumer);
  Request request = delivery.message.request;
  request.bytes = keys(consumer).bytes_of(request);
  DeliveryTrace trace(queue_, consumer, host(), delivery.message);
  request.trace = trace.ref();
  const Time sent = host().kernel().now();
  const ConsumerHoldups& holdups = queue_.holdups_[consumer];
  if (keys(consumer).batch && queue_.late_batches_[consumer].are_late(began)) {
    trace.note(host(), holdups.batch_time(), delivery.message.published);
  } else if (host().cores().has_queue() && sent - began > line.handled) {
    trace.note(host(), kByCores, line.busy_since);
  } else if (began > line.busy_since) {
    trace.note(
        host(), line.lacked_worker ? holdups.workers() : holdups.partition(), line.busy_since);
  }
  Outcome result = Outcome::kFailed;
  if (pulls_[consumer]) {
    request.operation = callers_[consumer]->target().operation;
    delivery.tried = worker.instance();
    result = co_await pulls_[consumer]->hand_over(
        worker, request, timeouts_[consumer], keys(consumer).silent_for);
  } else {
    const Reply reply =
        co_await callers_[consumer]->call(request, timeouts_[consumer], &delivery.tried);
    result = is_answer(reply.status) ? Outcome::kDone : Outcome::kFailed;
  }
  line.handled = host().kernel().now() - sent;
  if (result == Outcome::kNotTaken) {
    queue_.book_.unsent(partition.number, delivery.message, consumer, is_duplicate);
  } else {
    ++counts_.sent;
    queue_.book_.taken(consumer, is_duplicate, host().kernel().now());
    if (result != Outcome::kDone) {
      note_path(host(), "handler_failed");
    }
    const Status failure = result == Outcome::kLate ? Status::kTimeout : Status::kUnavailable;
    trace.end(request.operation, result == Outcome::kDone ? Status::kOk : failure);
  }
  queue_.book_.record().note([&sum = queue_.delivering_[consumer][partition.number],
                              time = host().kernel().now() - began] { sum += time; });
  co_return result;
}

Task<void> MessageQueue::Broker::wake_later(Partition& partition, std::size_t consumer) {
  const Term term = partition.term;
  co_await host().sleep(keys(consumer).pause());
  if (leads_in(partition, term)) {
    wake(partition, consumer);
  }
}

}  // namespace napkin::components
