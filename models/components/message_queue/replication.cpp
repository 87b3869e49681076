// The work of a broker with other brokers: leadership of partitions, and replication of their logs.
#include <algorithm>

#include "models/components/message_queue/broker.h"
#include "sim/net/call.h"

namespace napkin::components {

using algorithms::InSyncReplicas;

namespace {

constexpr std::uint32_t kHeartbeatBytes = 100;

/// A follower that has the whole log waits this long for the next message.
constexpr Duration kPoll = 500ms;

/// How long it waits for the answer, and before it asks again after a failure.
constexpr Duration kFetchTimeout = 2s;
constexpr Duration kFetchRetry = 50ms;

/// Messages in one answer.
constexpr std::size_t kMessagesMax = 1000;

/// The request of a follower for the messages after its own last one.
struct FetchQuestion {
  std::uint32_t partition = 0;
  std::uint32_t member = 0;
  std::uint64_t term = 0;
  PartitionLog::Offset from = 0;
};

/// The log of a new leader, to which a follower compares its own.
struct PartitionHistory {
  algorithms::LeaderEpochs terms;
  PartitionLog::Offset end = 0;
};

std::vector<std::uint32_t> others(std::uint32_t replicas, std::uint32_t member) {
  std::vector<std::uint32_t> members;
  for (std::uint32_t other = 0; other < replicas; ++other) {
    if (other != member) {
      members.push_back(other);
    }
  }
  return members;
}

std::uint32_t mask_of(const std::vector<std::uint32_t>& members) {
  std::uint32_t mask = 0;
  for (const std::uint32_t member : members) {
    mask |= std::uint32_t{1} << member;
  }
  return mask;
}

}  // namespace

Task<void> MessageQueue::Broker::send_heartbeats() {
  while (true) {
    host().tasks().spawn(send_heartbeat());
    co_await host().sleep(queue_.times_.period);
  }
}

/// Also asks the control host to leave slow followers out of the in-sync sets.
Task<void> MessageQueue::Broker::send_heartbeat() {
  const Time now = host().kernel().now();
  BrokerReport report{.broker = number_, .starts = starts_};
  for (const auto& partition : partitions_) {
    if (const auto& followers = partition->followers) {
      report.led.push_back(
          {.partition = partition->number,
           .version = partition->version,
           .in_sync = mask_of(followers->in_sync()) & ~mask_of(followers->lagging(now))});
    }
  }
  const Reply reply = co_await Call(host(),
                                    *queue_.control_,
                                    {.operation = report_,
                                     .bytes = kHeartbeatBytes,
                                     .deadline = add_checked(now, queue_.times_.lease()),
                                     .content = Content::of(std::move(report))});
  if (reply.ok()) {
    follow(reply.content);
  }
}

Task<Reply> MessageQueue::Broker::receive(const Request& request) {
  if (request.operation == join_ || request.operation == fetch_) {
    return supply(request);
  }
  if (queue_.groups_ && request.operation == queue_.groups_->operations().read) {
    return answer_reader(request);
  }
  if (queue_.groups_ && request.operation == queue_.groups_->operations().commit) {
    return accept_offset(request);
  }
  return learn(request);
}

Task<Reply> MessageQueue::Broker::learn(const Request& request) {
  follow(request.content);
  co_return Reply{};
}

void MessageQueue::Broker::follow(const Content& decisions) {
  const auto& state = decisions.as<QueueState>();
  decisions_ = decisions;
  for (const auto& partition : partitions_) {
    if (state[partition->number].version > partition->version) {
      adopt(*partition, state[partition->number]);
    }
  }
}

void MessageQueue::Broker::adopt(Partition& partition, const PartitionState& state) {
  partition.version = state.version;
  const bool is_new_term = state.term > partition.term;
  if (is_new_term || partition.leader == Leadership::kNone) {
    step_down(partition);
    partition.term = state.term;
    if (state.leader == partition.member && is_new_term) {  // it never leads twice in a term
      lead(partition, state);
    } else if (state.leader != partition.member && state.leader != Leadership::kNone) {
      partition.leader = state.leader;
      host().tasks().spawn(fetch_for_ever(partition, state.term));
    }
  } else if (partition.followers) {
    for (const std::uint32_t member : partition.followers->in_sync()) {
      if (((state.in_sync >> member) & 1U) == 0) {
        partition.followers->take_out(member);
      }
    }
    commit(partition);
  }
}

void MessageQueue::Broker::lead(Partition& partition, const PartitionState& state) {
  const std::uint32_t replicas = queue_.layout_.replicas;
  std::vector<std::uint32_t> in_sync = others(replicas, partition.member);
  std::erase_if(in_sync,
                [&](std::uint32_t member) { return ((state.in_sync >> member) & 1U) == 0; });
  partition.leader = partition.member;
  partition.log.lead(state.term);
  partition.followers.emplace(
      partition.member,
      others(replicas, partition.member),
      InSyncReplicas::Options{.in_sync_min = static_cast<std::size_t>(queue_.options_.in_sync_min),
                              .lag_max = queue_.options_.lag_max},
      InSyncReplicas::Takeover{.log_end = partition.log.end(),
                               .high_watermark = partition.log.first(),
                               .in_sync = in_sync},
      host().kernel().now());
  commit(partition);
}

/// Messages that wait for replicas are in doubt from now on.
void MessageQueue::Broker::step_down(Partition& partition) {
  partition.followers.reset();
  partition.leader = Leadership::kNone;
  std::fill(partition.active.begin(), partition.active.end(), 0);
  partition.appended.notify();
  partition.committed.notify();
}

void MessageQueue::Broker::commit(Partition& partition) {
  const bool has_news =
      partition.log.release(partition.followers->high_watermark(), host().kernel().now());
  for (std::size_t consumer = 0; has_news && consumer < partition.active.size(); ++consumer) {
    wake(partition, consumer);
  }
  partition.committed.notify();
}

Task<bool> MessageQueue::Broker::wait_for_replicas(Partition& partition,
                                                   PartitionLog::Offset end,
                                                   Time deadline) {
  const Term term = partition.term;
  while (leads_in(partition, term) && host().kernel().now() < deadline) {
    if (partition.followers->is_acknowledged(end, InSyncReplicas::Acknowledge::kAllInSync)) {
      co_return true;
    }
    co_await partition.committed.wait(host().tasks(), deadline);
  }
  co_return false;
}

/// Answers a follower. The request also reports the follower's progress.
Task<Reply> MessageQueue::Broker::supply(const Request& request) {
  const FetchQuestion question = request.content.as<FetchQuestion>();
  Partition& partition = this->partition(question.partition);
  if (!leads_in(partition, question.term)) {
    co_return Reply::failed(Status::kConflict);
  }
  if (request.operation == join_) {
    co_return Reply{.content = Content::of(PartitionHistory{.terms = partition.log.terms(),
                                                            .end = partition.log.end()})};
  }
  const Time now = host().kernel().now();
  if (!partition.followers->on_fetch(question.member, question.from, now)) {
    co_return Reply::failed(Status::kConflict);
  }
  commit(partition);
  const Time until = add_checked(now, kPoll);
  while (leads_in(partition, question.term) && question.from >= partition.log.end() &&
         host().kernel().now() < until) {
    co_await partition.appended.wait(host().tasks(), until);
  }
  if (question.from < partition.log.end()) {
    co_await host().work(queue_.options_.deliver.sample_duration(costs_));
  }
  if (!leads_in(partition, question.term)) {
    co_return Reply::failed(Status::kConflict);
  }
  PartitionLog::Piece piece = partition.log.piece(question.from, kMessagesMax);
  const auto bytes = static_cast<std::uint32_t>(std::min<std::uint64_t>(piece.bytes(), 1U << 31U));
  co_return Reply{.bytes = bytes, .content = Content::of(std::move(piece))};
}

/// Follows the leader of one term: compares the logs, then fetches the missing messages. A later
/// term may have begun before this process runs.
Task<void> MessageQueue::Broker::fetch_for_ever(Partition& partition, Term term) {
  if (partition.term != term) {
    co_return;
  }
  const std::uint32_t broker = queue_.layout_.broker_of(partition.number, partition.leader);
  Endpoint& leader = *queue_.ports_[broker];
  bool has_joined = false;
  while (partition.term == term) {
    has_joined = has_joined ? co_await fetch(partition, leader) : co_await join(partition, leader);
    if (!has_joined) {
      co_await host().sleep(kFetchRetry);
    }
  }
}

Request MessageQueue::Broker::question(const Partition& partition, OperationId operation) const {
  return {.operation = operation,
          .bytes = kHeartbeatBytes,
          .deadline = add_checked(host().kernel().now(), kFetchTimeout),
          .content = Content::of(FetchQuestion{.partition = partition.number,
                                               .member = partition.member,
                                               .term = partition.term,
                                               .from = partition.log.end()})};
}

Task<bool> MessageQueue::Broker::join(Partition& partition, Endpoint& leader) {
  const Term term = partition.term;
  const Reply reply = co_await Call(host(), leader, question(partition, join_));
  if (!reply.ok() || partition.term != term) {
    co_return false;
  }
  const auto& history = reply.content.as<PartitionHistory>();
  partition.log.follow(history.terms, history.end);
  co_return true;
}

/// Fetches some messages. With `flush_every: 0s`, they are on disk before the next question.
Task<bool> MessageQueue::Broker::fetch(Partition& partition, Endpoint& leader) {
  const Term term = partition.term;
  const Reply reply = co_await Call(host(), leader, question(partition, fetch_));
  if (!reply.ok() || partition.term != term) {
    co_return false;
  }
  const auto& piece = reply.content.as<PartitionLog::Piece>();
  const bool flushes = queue_.options_.flush_every == Duration::zero();
  if (flushes && host().disk() != nullptr && !piece.messages.empty()) {
    co_await host().write_durably(piece.bytes());
    if (partition.term != term) {
      co_return false;
    }
  }
  partition.log.store(piece);
  if (flushes) {
    partition.log.flush();
  }
  co_return true;
}

void MessageQueue::Broker::host_crashed(DiskFate disk) {
  ++starts_;
  decisions_ = Content();
  for (const auto& partition : partitions_) {
    partition->followers.reset();
    partition->version = 0;
    partition->leader = Leadership::kNone;
    std::fill(partition->active.begin(), partition->active.end(), 0);
    std::fill(partition->generations.begin(), partition->generations.end(), 0);
    partition->log.crash(disk == DiskFate::kLost);
    if (queue_.layout_.replicas == 1) {
      partition->log.lead(partition->term);  // no other broker has the lost messages
    }
  }
}

/// A queue with replicas learns its role from the answer to its first heartbeat.
void MessageQueue::Broker::host_restarted() {
  if (queue_.layout_.replicas == 1) {
    for (const auto& partition : partitions_) {
      lead(*partition, {.term = ++partition->term});
    }
  }
}

std::int64_t MessageQueue::Broker::lacking(const Broker& other) const {
  PartitionLog::Offset most = 0;
  for (const auto& led : partitions_) {
    const bool has_copy =
        queue_.layout_.member_on(led->number, other.number_) < queue_.layout_.replicas;
    if (led->followers && has_copy) {
      const PartitionLog::Offset end = led->log.end();
      most = std::max(most, end - std::min(end, other.partition(led->number).log.end()));
    }
  }
  return static_cast<std::int64_t>(most);
}

void declare_copies(Measures<MessageQueue>& measures) {
  measures
      .level("replica_lag",
             "messages",
             [](const MessageQueue& queue) {
               std::int64_t most = 0;
               for (const auto& leader : queue.brokers_) {
                 for (const auto& other : queue.brokers_) {
                   most = std::max(most, leader->lacking(*other));
                 }
               }
               return Reading(most);
             })
      .direction(Direction::kLowerIsBetter)
      .help("the largest number of messages that a copy of a partition lacks");
}

}  // namespace napkin::components
