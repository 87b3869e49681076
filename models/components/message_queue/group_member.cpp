#include "models/components/message_queue/group_member.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "models/components/message_queue/broker.h"
#include "models/components/message_queue/delivery_trace.h"
#include "models/components/message_queue/leader_client.h"
#include "sim/net/call.h"
#include "sim/net/traffic_book.h"

namespace napkin::components {

namespace {

constexpr std::uint32_t kQuestionBytes = 100;

/// How long a member waits at least for the answer of a broker, and before it asks again after a
/// failure.
constexpr Duration kMemberPatience = 2s;
constexpr Duration kRetry = 50ms;

}  // namespace

MessageQueue::Member::Member(MessageQueue& queue,
                             const Members& members,
                             Endpoint& instance,
                             std::uint64_t number)
    : queue_(queue),
      consumer_(members.consumer),
      target_(members.target),
      id_(members.first_id + number),
      instance_(instance),
      number_(number),
      client_(static_cast<LeaderClient&>(queue.client_of(instance.host()))),
      workers_(host().kernel(),
               fmt::format("{}.{}.consumer[{}]", instance.address(), queue.name(), consumer_),
               {.minimum = keys().all_workers(), .maximum = keys().all_workers()}) {
  host().add_listener(*this);
  host().run_in_background([this] { return take_part(); });
}

const ConsumerKeys& MessageQueue::Member::keys() const {
  return queue_.options_.consumers[consumer_];
}

void MessageQueue::Member::host_crashed(DiskFate) {
  constexpr std::uint64_t kIdsOfOneStart = std::uint64_t{1} << 40U;
  id_ += keys().group->has_static_members ? 0 : kIdsOfOneStart;
}

/// Runs from each start of the host until its next crash.
Task<void> MessageQueue::Member::take_part() {
  started_ = host().kernel().now();
  generation_ = 0;
  busy_ = 0;
  in_batch_ = 0;
  while (true) {
    const GroupPlace place = co_await join();
    positions_.clear();
    generation_ = place.generation;
    ++round_;
    stops_ = false;
    has_left_ = false;
    for (const std::uint32_t partition : place.partitions) {
      host().tasks().spawn(read(partition, round_));
    }
    if (polls()) {
      host().tasks().spawn(poll_for_ever(round_));
    } else if (keys().group->commit_every > Duration::zero()) {
      host().tasks().spawn(commit_for_ever(round_));
    }
    co_await send_heartbeats();
    stops_ = true;
    batch_changed_.notify();
    while (busy_ > 0) {
      // The group waits for the end of a batch as long as the heartbeats go on.
      const bool beats = polls() && !has_left_;
      co_await idle_.wait(
          host().tasks(),
          beats ? add_checked(host().kernel().now(), keys().group->heartbeat_period()) : kTimeMax);
      if (beats && busy_ > 0) {
        co_await ask_control(GroupQuestion::Type::kHeartbeat, keys().group->session_timeout / 3);
      }
    }
    co_await commit_all();
    if (!is_in_use()) {
      co_await ask_control(GroupQuestion::Type::kLeave, kMemberPatience);
    }
  }
}

Task<GroupPlace> MessageQueue::Member::join() {
  if (first_place_) {
    co_return *std::exchange(first_place_, std::nullopt);
  }
  bool has_asked = false;
  while (true) {
    if (is_in_use()) {
      has_asked = true;
      const Reply reply =
          co_await ask_control(GroupQuestion::Type::kJoin, keys().group->session_timeout);
      if (reply.ok()) {
        co_return reply.content.as<GroupPlace>();
      }
    } else if (std::exchange(has_asked, false)) {
      co_await leave();
    }
    co_await host().sleep(std::max(kRetry, keys().group->heartbeat_period()));
  }
}

Task<Reply> MessageQueue::Member::ask_control(GroupQuestion::Type type, Duration patience) {
  const GroupQuestion question{
      .type = type,
      .consumer = consumer_,
      .member = id_,
      .generation = generation_,
      .partitions = queue_.partitions_known(
          std::to_string(consumer_),
          keys().group->metadata_every.value_or(queue_.options_.metadata_every),
          started_,
          host().kernel().now())};
  return ask_control_leader(
      host(),
      queue_.control_->endpoints(),
      {.operation = operations().group, .bytes = kQuestionBytes, .content = Content::of(question)},
      patience);
}

Task<void> MessageQueue::Member::send_heartbeats() {
  const Duration period = keys().group->heartbeat_period();
  Time answered = host().kernel().now();
  while (is_in_use()) {
    co_await closed_.wait(host().tasks(), add_checked(host().kernel().now(), period));
    if (!host().serves()) {
      co_return;
    }
    const Time sent = host().kernel().now();
    const Reply reply =
        co_await ask_control(GroupQuestion::Type::kHeartbeat, keys().group->session_timeout / 3);
    if (reply.ok() && reply.value == 0) {
      answered = sent;
    } else if (reply.ok() || host().kernel().now() - answered >= keys().group->session_timeout) {
      co_return;  // the others have its partitions, or will have them soon
    }
  }
}

Task<Reply> MessageQueue::Member::ask_leader(std::uint32_t partition,
                                             OperationId operation,
                                             Content content) {
  const Time sent = host().kernel().now();
  const std::uint32_t broker = client_.broker_for(partition);
  Request question{.operation = operation, .bytes = kQuestionBytes, .content = std::move(content)};
  PeerTimeout& timeout =
      timeouts_.try_emplace({partition, operation}, kMemberPatience).first->second;
  const Reply reply = co_await timeout.call(host(), *queue_.ports_[broker], std::move(question));
  client_.on_news(*queue_.endpoints()[broker], reply, host().kernel().now() - sent);
  co_return reply;
}

/// Reads a partition until the member stops or joins again.
Task<void> MessageQueue::Member::read(std::uint32_t partition, std::uint64_t round) {
  Duration handled{0};  // the time for the messages of the last fetch
  while (reads(round)) {
    ReadQuestion question{.partition = partition, .consumer = consumer_, .generation = generation_};
    if (const auto position = positions_.find(partition); position != positions_.end()) {
      if (keys().group->commit_every == Duration::zero()) {
        co_await commit(partition);  // the offset that an earlier commit has missed
      }
      if (round_ != round) {
        co_return;
      }
      question.from = position->second.next;
      question.terms = position->second.terms;
    }
    const Time asked = host().kernel().now();
    const Reply reply =
        co_await ask_leader(partition, operations().read, Content::of(std::move(question)));
    if (reply.ok() && reads(round)) {
      const bool is_behind = std::ranges::any_of(
          reply.content.as<ReadAnswer>().piece.messages,
          [asked](const std::optional<Message>& one) { return one && one->published < asked; });
      const Time fetched = host().kernel().now();
      co_await handle_all(partition, round, reply, !is_behind || fetched - asked >= handled);
      handled = host().kernel().now() - fetched;
    } else {
      handled = Duration::zero();
      co_await host().sleep(kRetry);
    }
  }
}

/// Hands the fetched messages to the instance, one after the other.
Task<void> MessageQueue::Member::handle_all(std::uint32_t partition,
                                            std::uint64_t round,
                                            Reply fetched,
                                            bool has_paused) {
  const auto& answer = fetched.content.as<ReadAnswer>();
  const auto [found, is_first] = positions_.try_emplace(partition);
  Position& position = found->second;
  position.next = answer.piece.from;
  position.committed = is_first ? position.next : std::min(position.committed, position.next);
  position.terms = answer.terms;
  position.busy = has_paused ? Stretch{host().kernel().now()} : position.busy;
  if (polls()) {
    position.fetched = std::ranges::count_if(answer.piece.messages,
                                             [](const auto& one) { return one.has_value(); });
    batch_changed_.notify();
  }
  for (const std::optional<Message>& message : answer.piece.messages) {
    if (!polls() && !reads(round)) {
      co_return;
    }
    if (message) {
      if (polls()) {
        const Time since = host().kernel().now();
        if (!co_await wait_for_poll(position, round)) {
          co_return;
        }
        position.busy.awaited_polls += host().kernel().now() - since;
      }
      ++busy_;
      const Time began = host().kernel().now();
      const bool is_done = co_await handle(partition, round, *message);
      position.next += is_done ? 1 : 0;
      if (keys().group->commit_every == Duration::zero()) {
        const Time done = host().kernel().now();
        co_await commit(partition);
        const Time now = host().kernel().now();
        position.busy = now - done > done - began ? Stretch{now} : position.busy;
      }
      if (polls()) {
        --position.polled;
        if (--in_batch_ == 0) {
          batch_changed_.notify();
        }
      }
      --busy_;
      idle_.notify();
    } else {
      ++position.next;
    }
  }
}

/// The reason for the wait of a message. It requested a worker at `asked`, and has one now.
/// Workers are idle while a batch has the messages of too few partitions.
const Holdup& MessageQueue::Member::holdup_in(const Stretch& busy, Time asked) const {
  static constexpr Holdup kByPolls{Holdup::Kind::kResource, "max_poll_records"};
  constexpr int kPartOfPolls = 3;  // two partitions that take turns wait for half of the time
  const ConsumerHoldups& holdups = queue_.holdups_[consumer_];
  const Time now = host().kernel().now();
  if (now == asked && busy.awaited_polls <= (now - busy.since) / kPartOfPolls) {
    return holdups.partition();
  }
  return now > asked || workers_.in_use() >= keys().all_workers() ? holdups.workers() : kByPolls;
}

/// True when the message is done or given up. False if it has to stop between two attempts.
/// A member does not stop within a batch.
Task<bool> MessageQueue::Member::handle(std::uint32_t partition,
                                        std::uint64_t round,
                                        const Message& message) {
  Request request = message.request;
  request.operation = target_.operation;
  request.bytes = keys().bytes_of(request);
  for (std::int64_t attempt = 1; polls() || reads(round); ++attempt) {
    const Time asked = host().kernel().now();
    Lease worker = co_await workers_.check_out(host().tasks());
    if (!polls() && !reads(round)) {
      break;
    }
    const Time began = host().kernel().now();
    queue_.book_.taken(consumer_, queue_.book_.sent(partition, message, consumer_), began);
    DeliveryTrace trace(queue_, consumer_, host(), message);
    request.trace = trace.ref();
    if (queue_.late_batches_[consumer_].are_late(began)) {
      trace.note(host(), queue_.holdups_[consumer_].batch_time(), message.published);
    } else if (const auto position = positions_.find(partition); position != positions_.end()) {
      Stretch& busy = position->second.busy;
      busy = attempt > 1 ? Stretch{asked} : busy;
      trace.note(host(), holdup_in(busy, asked), busy.since);
    }
    CountedCall counted(host(), *target_.component, request.operation, request);
    const Reply reply =
        co_await Call(host(), instance_, request, add_checked(began, keys().timeout.time));
    counted.end(reply);
    // The instance calls itself, but a picture has the messages on the arrow from the queue.
    if (TrafficBook* const book = host().region().traffic()) {
      TrafficBook::Counts& counts = book->of(&queue_, host().owner());
      ++counts.sent;
      counts.failed += is_answer(reply.status) ? 0 : 1;
    }
    queue_.delivering_[consumer_][partition] += host().kernel().now() - began;
    worker.release();
    trace.end(request.operation, reply.status);
    if (!is_answer(reply.status)) {
      host().region().decisions().add_path(&queue_, "handler_failed");
    }
    if (is_answer(reply.status) || attempt == keys().attempts) {
      positions_[partition].dead += is_answer(reply.status) ? 0 : 1;
      if (!is_answer(reply.status)) {
        queue_.send_dead_letter(host(), consumer_, message.request);
      }
      if (!has_left_) {  // else another member will do it again
        queue_.book_.finish(partition, message, consumer_, reply.status, host().kernel().now());
      }
      co_return true;
    }
    const Duration left = keys().timeout.time - (host().kernel().now() - began);
    co_await host().sleep(keys().waits_for_timeout() ? std::max(left, Duration::zero())
                                                     : keys().pause());
  }
  co_return false;
}

Task<void> MessageQueue::Member::commit_for_ever(std::uint64_t round) {
  while (reads(round)) {
    co_await host().sleep(keys().group->commit_every);
    if (reads(round)) {
      co_await commit_all();
    }
  }
}

Task<void> MessageQueue::Member::commit_all() {
  for (std::uint32_t partition = 0; partition < queue_.layout_.partitions; ++partition) {
    if (positions_.contains(partition)) {
      co_await commit(partition);
    }
  }
}

Task<void> MessageQueue::Member::commit(std::uint32_t partition) {
  Position& position = positions_[partition];
  const OffsetCommit offset{.partition = partition,
                            .consumer = consumer_,
                            .generation = generation_,
                            .next = position.next,
                            .dead = position.dead};
  if (offset.next == position.committed || has_left_) {
    co_return;
  }
  position.dead = 0;
  const std::uint64_t round = round_;
  const Reply reply = co_await ask_leader(partition, operations().commit, Content::of(offset));
  if (round_ != round) {
    co_return;
  }
  if (reply.ok()) {
    positions_[partition].committed = offset.next;
  } else {
    positions_[partition].dead += offset.dead;
  }
}

/// Brokers in several regions have the instances of all these regions as members.
void MessageQueue::connect_members(const Directory& directory) {
  constexpr std::uint64_t kInstancesMax = 1'000'000;
  for (std::size_t consumer = 0; consumer < options_.consumers.size(); ++consumer) {
    const ConsumerKeys& keys = options_.consumers[consumer];
    has_members_.push_back(false);
    for (const Region* const region : regions()) {
      const CallTarget target = seen_from(*region, directory).resolve(keys.call);
      const Component& component = *target.component;
      if (keys.has_group() && &component.region() == region && !component.places_requests()) {
        members_.push_back(
            {.consumer = consumer, .target = target, .first_id = members_.size() * kInstancesMax});
        has_members_.back() = true;
      }
    }
  }
}

/// Each instance of a consumer is a member of its group.
void MessageQueue::add_members() {
  for (Members& members : members_) {
    const std::vector<Endpoint*>& instances = members.target.component->endpoints();
    while (members.list.size() < instances.size()) {
      const std::size_t number = members.list.size();
      members.list.push_back(std::make_unique<Member>(*this, members, *instances[number], number));
    }
  }
}

/// The instances that exist at the start are in their groups from the start.
void MessageQueue::found_groups() {
  add_members();
  std::map<std::size_t, GroupControl::Founding> groups;
  for (const Members& members : members_) {
    GroupControl::Founding& group = groups[members.consumer];
    group.keys = *options_.consumers[members.consumer].group;
    for (std::size_t number = 0; number < members.list.size(); ++number) {
      group.members.push_back(members.first_id + number);
    }
  }
  for (std::uint32_t number = 0; number < ControlHost::kHosts; ++number) {
    groups_.push_back(
        std::make_unique<GroupControl>(control_->host(number),
                                       static_cast<std::uint32_t>(options_.partitions),
                                       groups,
                                       group_record_));
    control_->host(number).host().run_in_background(
        [this, number] { return watch_instances(number); });
  }
  for (const Members& members : members_) {
    for (std::size_t number = 0; number < members.list.size(); ++number) {
      members.list[number]->begin_at(
          groups_.front()->place_of(members.consumer, members.first_id + number));
    }
  }
}

/// A controller may add instances. Each host of the control group looks for them.
Task<void> MessageQueue::watch_instances(std::uint32_t control_host) {
  constexpr Duration kPeriod = 100ms;
  while (true) {
    co_await control_->host(control_host).host().sleep(kPeriod);
    add_members();
  }
}

}  // namespace napkin::components
