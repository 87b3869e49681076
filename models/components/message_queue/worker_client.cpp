#include "models/components/message_queue/worker_client.h"

#include <algorithm>
#include <utility>

#include "sim/net/call.h"

namespace napkin::components {

namespace {

/// With a longer timeout, the broker looks for lost messages before it ends.
constexpr Duration kLongTimeout = 60s;
constexpr Duration kFirstLookForLoss = 10s;
constexpr int kLooksForSilence = 6;

Client::Setup setup_for_workers(Host& broker, Component& service, ClientKeys keys) {
  keys.next_server = false;
  keys.unreachable_after = Duration::zero();
  const Duration eject_for = keys.ejects() ? keys.eject_for.value_or(1s) : 1s;
  return {.callee = service,
          .host = broker,
          .keys = std::make_shared<const ClientKeys>(std::move(keys)),
          .health =
              ServerHealth::Rules{.eject_for = eject_for, .timeouts = 1, .waits_for_probe = true}};
}

}  // namespace

void WorkerPlaces::follow(Component& consumer) {
  auto* const fleet = dynamic_cast<Roster*>(&consumer);
  if (fleet != nullptr && !roster) {
    service = &consumer;
    roster.emplace(*fleet, Duration::zero());
    listed = std::max<std::int64_t>(static_cast<std::int64_t>(fleet->first_instances()), 1);
  }
  all.resize(std::min(listed * workers_of_instance, workers_max));
}

void WorkerPlaces::resize(Time now) {
  if (roster && roster->has_news(now)) {
    listed = std::max<std::int64_t>(std::ranges::count(roster->learn(now), true), 1);
    all.resize(std::min(listed * workers_of_instance, workers_max));
  }
}

void QueueWorker::end_message() {
  if (message_) {
    message_.reset();
    WorkerPlaces::Instance& counts = places_.instances[instance_->index()];
    ++counts.ended;
    counts.old -= std::exchange(is_message_old_, false) ? 1 : 0;
  }
}

void QueueWorker::leave() {
  end_message();
  lease.release();
  if (instance_ != nullptr) {
    --places_.instances[std::exchange(instance_, nullptr)->index()].taken;
    places_.freed.notify();
  }
}

/// Answers with the number of requests that its instance has in progress.
class WorkerClient::Port final : public Endpoint {
 public:
  explicit Port(const Endpoint& instance)
      : Endpoint(instance.host(), instance.address()), instance_(instance) {
    set_index(instance.index());
  }

  Task<Reply> handle(const Request&, Packet&) override {
    co_return Reply{.value = static_cast<std::uint64_t>(instance_.in_flight())};
  }

 private:
  const Endpoint& instance_;
};

WorkerClient::WorkerClient(Host& broker,
                           Component& service,
                           const ClientKeys& section,
                           WorkerPlaces& places,
                           std::size_t first)
    : Client(setup_for_workers(broker, service, section)),
      places_(places),
      roster_(dynamic_cast<Roster&>(service), Duration::zero()),
      next_(first),
      turn_(broker.kernel(), broker.name() + ".turn", {.minimum = 1, .maximum = 1}) {
  record_no_decisions();
  places_.service = &service;
  follow_roster();
}

WorkerClient::~WorkerClient() = default;

void WorkerClient::follow_roster() {
  const std::vector<bool>& is_listed = roster_.learn(now());
  listed_.clear();
  for (std::size_t index = 0; index < is_listed.size(); ++index) {
    if (is_listed[index]) {
      listed_.push_back(index);
    }
  }
  places_.listed = std::max<std::int64_t>(std::ssize(listed_), 1);
  refusals_.resize(is_listed.size());
  ports_.resize(is_listed.size());
  places_.instances.resize(std::max(places_.instances.size(), is_listed.size()));
  if (places_.workers_of_instance == 0 && !listed_.empty()) {
    places_.workers_of_instance = (places_.all.maximum() - 1) / std::ssize(listed_) + 1;
  }
}

Endpoint& WorkerClient::door_of(Endpoint& instance) {
  if (!places_.fetch_ahead()) {
    return instance;
  }
  std::unique_ptr<PrefetchBuffer>& buffer = places_.instances[instance.index()].buffer;
  if (!buffer) {
    buffer =
        std::make_unique<PrefetchBuffer>(instance, places_.workers_of_instance, places_.holdup);
  }
  return *buffer;
}

/// The instances take turns.
Endpoint* WorkerClient::find_free(const Endpoint* avoid) {
  const Time time = now();
  advance(time);
  if (roster_.has_news(time)) {
    follow_roster();
  }
  Endpoint* found = nullptr;
  for (std::size_t left = listed_.size(); left > 0 && (found == nullptr || found == avoid);
       --left) {
    const std::size_t index = listed_[next_++ % listed_.size()];
    const std::int64_t taken = places_.instances[index].taken;
    const bool has_room =
        taken < places_.open_max_of_instance && taken * std::ssize(listed_) < places_.open_max;
    found = has_room && !health().avoids(index, time) ? component().endpoints()[index] : found;
  }
  return found;
}

bool WorkerClient::has_instances() const {
  return std::ranges::any_of(listed_,
                             [this](std::size_t index) { return !health().avoids(index, now()); });
}

/// A broker that reaches no instance holds no worker, so the other brokers go on.
Task<void> WorkerClient::take(QueueWorker& worker, const Endpoint* avoid) {
  worker.leave();
  Endpoint* instance = turn_.in_use() == 0 ? find_free(avoid) : nullptr;
  if (instance == nullptr) {
    const Lease turn = co_await turn_.check_out(host().tasks());
    const Duration look_every = std::clamp<Duration>(health().rules().eject_for / 4, 1ms, 250ms);
    for (instance = find_free(avoid); instance == nullptr; instance = find_free(avoid)) {
      co_await places_.freed.wait(host().tasks(), add_checked(now(), look_every));
    }
  }
  worker.instance_ = instance;
  ++places_.instances[instance->index()].taken;
  if (!places_.fetch_ahead()) {
    worker.lease = co_await places_.all.check_out(host().tasks());
  }
}

void WorkerClient::learn(const Endpoint& server, const Reply& reply, Duration latency, Time now) {
  refusals_[server.index()] += reply.is_refusal() ? 1 : 0;
  Client::learn(server, reply, latency, now);
}

Task<Reply> WorkerClient::ask(Endpoint& instance, Duration timeout) {
  std::unique_ptr<Port>& port = ports_[instance.index()];
  if (!port) {
    port = std::make_unique<Port>(door_of(instance));
  }
  Call call(host(), *this, *port, {}, add_saturating(now(), std::max<Duration>(timeout, 1s)));
  call.blame_no_one();
  co_return co_await call;
}

Task<bool> WorkerClient::is_present(const QueueWorker& worker, Duration timeout) {
  const Reply reply = co_await ask(*worker.instance_, std::min(timeout, kLongTimeout));
  co_return reply.ok();
}

Task<WorkerClient::Outcome> WorkerClient::hand_over(QueueWorker& worker,
                                                    Request message,
                                                    Duration timeout,
                                                    std::optional<Duration> silent_for) {
  receiver_ = &door_of(*worker.instance_);
  const std::size_t index = receiver_->index();
  const std::int64_t refusals = refusals_[index];
  ++places_.instances[index].sent;
  CountedCall counted(host(), component(), message.operation, message);
  Gather& call = worker.message_.emplace(host(), 1);
  call.send(*this, message);
  const Time end = add_checked(now(), timeout);
  if (timeout > std::min(kLongTimeout, silent_for.value_or(kNever))) {
    const bool was_lost = co_await is_lost(worker, end, silent_for.value_or(kNever));
    if (was_lost) {
      host().blame(&component(), Status::kReset);
      counted.end(Reply::failed(Status::kReset));
      worker.end_message();
      co_return Outcome::kFailed;
    }
  }
  co_await call.until_all_ended(end);
  if (!call.ended(0)) {
    host().blame(&component(), Status::kTimeout);
    counted.end(call.reply(0));
    co_return Outcome::kLate;
  }
  const Reply reply = call.reply(0);
  const Status status = reply.status;
  worker.end_message();
  if (status == Status::kRefused && refusals_[index] > refusals) {
    co_return Outcome::kNotTaken;
  }
  counted.end(reply);
  co_return is_answer(status) ? Outcome::kDone : Outcome::kFailed;
}

/// A real connection repeats a lost packet, or breaks and so returns its messages. Neither takes as
/// long as the timeout of a slow job. True if the instance has fewer requests than old messages,
/// or has not answered for `silent_for`.
Task<bool> WorkerClient::is_lost(QueueWorker& worker, Time end, Duration silent_for) {
  NAPKIN_ASSERT(worker.message_);
  Gather& call = *worker.message_;
  WorkerPlaces::Instance& counts = places_.instances[worker.instance_->index()];
  const Time since = now();
  Time heard = since;
  const Duration first = std::min(kFirstLookForLoss, silent_for / kLooksForSilence);
  for (Duration wait = first; end - now() > wait + first;
       wait = std::clamp((now() - since) / 4, wait, silent_for / kLooksForSilence)) {
    co_await call.until_all_ended(now() + wait);
    if (call.ended(0)) {
      break;
    }
    counts.old += std::exchange(worker.is_message_old_, true) ? 0 : 1;
    const Reply reply = co_await ask(*worker.instance_, Duration::zero());
    co_await call.until_all_ended(now() + 1s);  // the answer may have overtaken an acknowledgement
    heard = reply.ok() ? now() : heard;
    if (!call.ended(0) &&
        (reply.ok() ? std::cmp_less(reply.value, counts.old) : now() - heard >= silent_for)) {
      co_return true;
    }
  }
  co_return false;
}

/// A real worker asks again when it is free, even if the message or its acknowledgement was lost.
/// Here the broker finds such a worker: its instance has fewer messages than it should have.
Task<bool> WorkerClient::await_late(QueueWorker& worker, Duration timeout) {
  NAPKIN_ASSERT(worker.message_);
  Gather& call = *worker.message_;
  const WorkerPlaces::Instance& counts = places_.instances[worker.instance_->index()];
  const Time since = now();
  for (bool has_it = true; has_it && !call.ended(0);) {
    const std::int64_t sent = counts.sent;
    const Time asked = now();
    const Reply reply = co_await ask(*worker.instance_, Duration::zero());
    if (reply.status == Status::kTimeout) {
      worker.lease.release();  // it hangs, so it keeps its place but holds up no other instance
    } else {
      has_it = reply.ok() && std::cmp_greater_equal(reply.value, sent - counts.ended);
    }
    // The answer may have overtaken the acknowledgement.
    const Duration wait = has_it ? std::max(timeout, (now() - since) / 4) : now() - asked;
    co_await call.until_all_ended(add_saturating(now(), wait));
  }
  const bool is_done = call.ended(0) && is_answer(call.reply(0).status);
  worker.end_message();
  co_return is_done;
}

}  // namespace napkin::components
