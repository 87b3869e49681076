#include "models/components/message_queue/consensus.h"

#include <algorithm>
#include <limits>
#include <string>
#include <utility>

#include "models/common/control/election_timing.h"
#include "models/components/message_queue/leader_view.h"
#include "sim/net/call.h"
#include "sim/net/model_path.h"
#include "sim/stats/decision_holdups.h"

namespace napkin::components {

/// A replaced leader may have proposed a message that no later one has. The book learns this when
/// the proposal ends, also by a crash.
class MessageQueue::Broker::Consensus::OpenProposal {
 public:
  OpenProposal(Consensus& member, const Message& message) : member_(member), message_(message) {}

  ~OpenProposal() { member_.broker_.queue_.book_.cut(member_.partition_.number, message_); }

  OpenProposal(const OpenProposal&) = delete;
  OpenProposal& operator=(const OpenProposal&) = delete;

 private:
  Consensus& member_;
  const Message& message_;
};

MessageQueue::Broker::Consensus::Consensus(Broker& broker, Partition& partition, std::size_t place)
    : Endpoint(broker.host(), broker.address()),
      broker_(broker),
      partition_(partition),
      group_(broker.queue_.raft_groups_[partition.number]),
      place_(static_cast<std::uint32_t>(place)),
      timing_(ElectionTiming{
          options().fail_over_after, options().election_jitter, options().heartbeat_every}
                  .options()),
      raft_(host(),
            group_,
            static_cast<std::uint32_t>(options().replicas),
            place_,
            timing_,
            *this,
            std::to_string(partition.number)) {
  group_.resize(std::max(group_.size(), place + 1));
  group_[place_] = this;
  raft_.start_with_leader();
  if (const std::optional<Law>& delay = options().after_crash) {
    host().run_in_background([this, &law = *delay] { return watch_leader(law); });
  }
}

Task<Reply> MessageQueue::Broker::Consensus::publish(const Request& request, Packet& packet) {
  const Duration shipping =
      options().deliver.sample_duration(broker_.costs_) + 2 * options().work_for(request.bytes);
  if (co_await host().work(shipping * (options().replicas - 1), request.trace) !=
      ServiceOutcome::kServed) {
    co_return Reply::failed(Status::kOverloaded);
  }
  if (raft_.is_handing_over()) [[unlikely]] {
    co_await raft_.end_of_hand_over();
  }
  if (!serves()) {
    host().mark(request.trace, kByNoPrimary);
    co_return redirection();
  }
  const Time since = host().kernel().now();
  const RaftServer::TracedWait wait(raft_, request.trace);
  MessageBook& book = broker_.queue_.book_;
  Proposal proposal{.place = {}, .message = broker_.message_of(request)};
  const std::uint64_t number = options().idempotent ? proposal.message.number : 0;
  bool is_committed = partition_.log.has_number(number, since);
  if (is_committed) {
    proposal.message = partition_.log.find(number).value_or(proposal.message);
  } else if (numbered_.contains(number)) {
    proposal = numbered_.at(number);
  } else {
    book.open(partition_.number,
              partition_.term,
              proposal.message,
              static_cast<std::size_t>(broker_.host().region().id()));
    ++broker_.counts_.published;
    proposal.place = propose(proposal.message);
    if (number != 0) {
      numbered_.emplace(number, proposal);
    }
  }
  const OpenProposal open(*this, proposal.message);
  const auto acknowledge = [&] {
    if (packet.acknowledges({.scope = partition_.number, .number = proposal.message.id})) {
      book.accept(partition_.number, proposal.message);
    }
    return Reply{.value = proposal.place.index};
  };
  if (options().acknowledge != Acknowledge::kAll) {
    packet.reply_early(acknowledge());
  }
  if (!is_committed) {
    is_committed = co_await raft_.committed(proposal.place);
  }
  if (options().acknowledge != Acknowledge::kAll) {
    co_return Reply{};
  }
  wait.end();
  Reply reply = is_committed ? acknowledge() : redirection();
  reply.is_redirect = false;  // the next leader may have the message
  co_return reply;
}

bool MessageQueue::Broker::lacks_majority(const std::vector<Endpoint*>& group) {
  std::int64_t majority = 0;  // the members with a vote, less the others
  for (Endpoint* const endpoint : group) {
    auto& member = dynamic_cast<Consensus&>(*endpoint);
    if (member.raft().leads()) {
      return false;
    }
    majority += !member.is_member() ? 0 : member.raft().has_vote() ? 1 : -1;
  }
  return majority <= 0;
}

RaftServer& MessageQueue::Broker::raft_of(std::uint32_t partition) const {
  return partitions_.at(partition).consensus->raft();
}

void MessageQueue::Broker::take_routes(const Content& routes) {
  routes_ = routes;
  const std::vector<PartitionState>& states = routes.as<QueueState>().partitions;
  for (std::uint32_t number = 0; number < states.size(); ++number) {
    const BrokerList& brokers = states[number].brokers;
    if (has_broker(brokers, number_) && !partitions_.contains(number)) {
      const std::size_t place =
          states[number].version == 1
              ? static_cast<std::size_t>(std::ranges::find(brokers, number_) - brokers.begin())
              : queue_.raft_groups_[number].size();
      Partition& partition = add_partition(number);
      partition.consensus =
          raft_members_.emplace_back(std::make_unique<Consensus>(*this, partition, place)).get();
    }
    if (const auto own = partitions_.find(number); own != partitions_.end()) {
      set_brokers(own->second, states[number]);
    }
  }
}

/// Requires: it leads.
RaftServer::Place MessageQueue::Broker::Consensus::propose(const std::optional<Message>& message) {
  PartitionLog::Piece entry = partition_.log.piece(partition_.log.end(), 0);
  if (message) {
    entry.messages.push_back(message);
  }
  has_progress_ = false;
  const std::optional<RaftServer::Place> place = raft_.propose(Content::of(std::move(entry)));
  NAPKIN_ASSERT(place);
  return *place;
}

void MessageQueue::Broker::Consensus::share_progress() {
  has_progress_ = true;
  if (!std::exchange(sends_progress_, true)) {
    host().tasks().spawn(send_progress());
  }
}

Task<void> MessageQueue::Broker::Consensus::send_progress() {
  while (has_progress_ && serves() && !raft_.is_handing_over()) {
    const RaftServer::Place place = propose(std::nullopt);
    co_await raft_.committed(place);
  }
  sends_progress_ = false;
}

Reply MessageQueue::Broker::Consensus::redirection() const {
  const std::optional<std::uint32_t> leader = raft_.leader();
  return {.status = Status::kUnavailable,
          .is_redirect = true,
          .content = Content::of(LeaderHint{
              .partition = partition_.number,
              .leader = leader ? static_cast<const Consensus*>(group_[*leader])->broker_.number_
                               : kNoBroker,
              .term = raft_.term()})};
}

Task<Reply> MessageQueue::Broker::Consensus::handle(const Request&, Packet&) {
  co_await host().sleep(timing_.heartbeat_period);
  co_return Reply{};
}

/// The end of the leader's process resets the open call.
Task<void> MessageQueue::Broker::Consensus::watch_leader(const Law& delay) {
  Term ended = 0;
  while (true) {
    const std::optional<std::uint32_t> leader = raft_.leader();
    const Term term = raft_.term();
    if (!leader || *leader == place_ || term == ended) {
      co_await host().sleep(timing_.heartbeat_period / 4);
      continue;
    }
    Call call(host(),
              *group_[*leader],
              {.operation = broker_.join_},
              add_checked(host().kernel().now(), 2 * timing_.heartbeat_period));
    call.blame_no_one();
    const Reply reply = co_await call;
    if ((reply.status == Status::kReset || reply.status == Status::kRefused) &&
        raft_.term() == term) {
      ended = term;
      raft_.hasten_election(delay.sample_duration(broker_.costs_));
    }
  }
}

void MessageQueue::Broker::Consensus::lead() {
  host().tasks().spawn(lead_in(raft_.term()));
}

Task<void> MessageQueue::Broker::Consensus::lead_in(Term term) {
  bool has_all = term == 1;
  if (!has_all) {
    has_all = co_await raft_.confirm();
  }
  if (!has_all || !raft_.leads() || raft_.term() != term) {
    co_return;
  }
  resign();
  if (options().acknowledges_early()) {
    broker_.queue_.order_.losses.elect(partition_.number, broker_.number_, host().kernel().now());
  }
  partition_.term = term;
  partition_.log.lead(term);
  // Raft has replicated all that the log has, so consumers wait for no follower.
  using algorithms::InSyncReplicas;
  partition_.followers.emplace(broker_.number_,
                               BrokerList(),
                               InSyncReplicas::Options{},
                               InSyncReplicas::Takeover{.log_end = partition_.log.end()},
                               host().kernel().now());
  broker_.commit(partition_);
  constexpr RaftServer::Place kNeverReached{.index = std::numeric_limits<std::uint64_t>::max()};
  co_await raft_.committed(kNeverReached);
  if (raft_.term() == term) {
    note_path(host(), "lost_majority");
  }
  if (partition_.term == term) {
    resign();
  }
}

void MessageQueue::Broker::Consensus::resign() {
  numbered_.clear();
  if (partition_.followers) {
    broker_.step_down(partition_);
  }
}

void MessageQueue::Broker::Consensus::apply(RaftServer::Place, const Content& entry) {
  PartitionLog::Piece piece = entry.as<PartitionLog::Piece>();
  if (!partition_.followers || !serves()) {
    resign();
    piece.from = partition_.log.end();
    partition_.log.store(piece);
    return;
  }
  partition_.followers->append(piece.messages.size(),
                               algorithms::InSyncReplicas::Acknowledge::kLeader);
  for (const std::optional<Message>& message : piece.messages) {
    if (message) {
      numbered_.erase(message->number);
      partition_.log.append(*message);
      broker_.commit(partition_);
    }
  }
}

void MessageQueue::Broker::Consensus::reset() {
  resign();
  sends_progress_ = false;
  partition_.log.crash(true);
}

/// The copy costs no more than the entries that it replaces.
Content MessageQueue::Broker::Consensus::image(std::uint64_t entries) const {
  constexpr std::size_t kEntriesMin = 4096;
  const PartitionLog& log = partition_.log;
  const auto kept = static_cast<std::size_t>(log.end() - log.first());
  return entries < std::max(kEntriesMin, kept / 2) ? Content()
                                                   : Content::of(log.piece(log.first(), kept));
}

void MessageQueue::Broker::Consensus::restore(const Content& image) {
  reset();
  partition_.log.store(image.as<PartitionLog::Piece>());
}

std::uint64_t MessageQueue::Broker::Consensus::bytes_of(const Content& entry) const {
  return entry.empty() ? 0 : entry.as<PartitionLog::Piece>().bytes();
}

}  // namespace napkin::components
