#include "tests/models/algorithms/consensus/raft_cluster_support.h"

#include <algorithm>
#include <string>

#include <gtest/gtest.h>

namespace napkin::algorithms {

namespace {

void check_matching(const RaftLog& left, const RaftLog& right) {
  const RaftIndex first = std::max(left.first_index(), right.first_index());
  RaftIndex index = std::min(left.last_index(), right.last_index());
  while (index >= first && left.term_at(index) != right.term_at(index)) {
    --index;
  }
  for (; index >= first; --index) {
    ASSERT_EQ(left.at(index), right.at(index)) << "log matching, index " << index;
  }
}

// Writes what changed, as a server with a real disk does.
void save(const RaftState& state, RaftIndex changed, RaftState* disk) {
  disk->term = state.term;
  disk->voted_for = state.voted_for;
  if (disk->snapshot.index != state.snapshot.index) {
    disk->snapshot = state.snapshot;
    disk->log = state.log;
    return;
  }
  disk->log.truncate_from(changed);
  for (RaftIndex index = changed; index <= state.log.last_index(); ++index) {
    disk->log.append(state.log.at(index));
  }
}

}  // namespace

RaftCluster::RaftCluster(std::uint32_t servers, std::uint64_t seed, RaftOptions options)
    : network_(seed), options_(options) {
  for (std::uint32_t server = 1; server <= servers; ++server) {
    first_servers_.insert(NodeId{server});
  }
  servers_ = first_servers_;
  for (const NodeId server : first_servers_) {
    start(server);
  }
}

void RaftCluster::start(NodeId server) {
  start_with(server,
             first_servers_.contains(server) ? first_servers_ : std::set<NodeId>{},
             disks_[server]);
}

NodeId RaftCluster::start_newcomer() {
  const NodeId server{static_cast<std::uint32_t>(servers_.size()) + 1};
  servers_.insert(server);
  start(server);
  return server;
}

void RaftCluster::start_without_disk(NodeId server) {
  disks_[server] = {};
  start(server);
}

void RaftCluster::start_with(NodeId server, std::set<NodeId> first, RaftState state) {
  Server& started = running_[server];
  started = {};
  started.raft =
      std::make_unique<Raft>(server, std::move(first), options_, 42, now(), std::move(state));
  apply(&running_[server]);
  arm(server);
}

void RaftCluster::arm(NodeId server) {
  const Time at = running_[server].raft->next_deadline();
  running_[server].armed = at;
  network_.at(at, [this, server, raft = running_[server].raft.get(), at] {
    const auto found = running_.find(server);
    if (found != running_.end() && found->second.raft.get() == raft && found->second.armed == at) {
      after_step(server, raft->tick(now()));
    }
  });
}

bool RaftCluster::propose_at(NodeId server) {
  Raft::Messages out;
  if (!running_.contains(server) ||
      !running_[server].raft->propose(std::to_string(++proposals_), now(), &out)) {
    return false;
  }
  after_step(server, out);
  return true;
}

bool RaftCluster::read_at(NodeId server) {
  if (!running_.contains(server)) {
    return false;
  }
  Raft::Messages out;
  const auto ticket = running_[server].raft->read(now(), &out);
  if (!ticket) {
    return false;
  }
  running_[server].reads_began[*ticket] = seen_;
  after_step(server, out);
  return true;
}

bool RaftCluster::change_at(NodeId server, RaftMemberChange change) {
  Raft::Messages out;
  if (!running_.contains(server) ||
      !running_[server].raft->change_members(change, now(), &out).has_value()) {
    return false;
  }
  after_step(server, out);
  return true;
}

bool RaftCluster::transfer_at(NodeId server, NodeId to) {
  Raft::Messages out;
  if (!running_.contains(server) || !running_[server].raft->transfer_leadership(to, now(), &out)) {
    return false;
  }
  after_step(server, out);
  return true;
}

void RaftCluster::compact_at(NodeId server) {
  if (running_.contains(server) && running_[server].applied > 0) {
    Server& each = running_[server];
    each.raft->compact(each.applied, committed_[each.applied - 1].command);
    after_step(server, {});
  }
}

bool RaftCluster::run_until(const std::function<bool()>& holds, Duration limit) {
  const Time end = now() + limit;
  while (!holds()) {
    if (now() >= end) {
      return false;
    }
    run_for(1ms);
  }
  return true;
}

NodeId RaftCluster::random_server() {
  return *std::next(servers_.begin(), static_cast<std::ptrdiff_t>(random()() % servers_.size()));
}

std::optional<NodeId> RaftCluster::leader() const {
  std::optional<NodeId> found;
  for (const auto& [node, server] : running_) {
    if (server.raft->role() == RaftRole::kLeader &&
        (!found.has_value() || server.raft->term() > running_.at(*found).raft->term())) {
      found = node;
    }
  }
  return found;
}

bool RaftCluster::have_applied_everything(const RaftMembers& members) const {
  return std::all_of(members.begin(), members.end(), [this](const RaftMember& member) {
    const auto found = running_.find(member.node);
    return found != running_.end() && found->second.applied == committed_.size();
  });
}

void RaftCluster::check_log_matching() const {
  for (const auto& [left, left_server] : running_) {
    for (const auto& [right, right_server] : running_) {
      if (left < right) {
        check_matching(left_server.raft->state().log, right_server.raft->state().log);
      }
    }
  }
}

// The duties of a server after each call: save, send, apply, answer.
void RaftCluster::after_step(NodeId name, const Raft::Messages& messages) {
  Server& server = running_[name];
  if (server.raft->state_version() != server.saved_version) {
    save(server.raft->state(), server.raft->take_changed_index(), &disks_[name]);
    server.saved_version = server.raft->state_version();
  }
  check_leader(*server.raft);
  for (const RaftMessage& message : messages) {
    send(message);
  }
  apply(&server);
  answer_reads(&server);
  if (server.raft->next_deadline() != server.armed) {
    arm(name);
  }
}

void RaftCluster::check_leader(const Raft& raft) {
  if (raft.role() != RaftRole::kLeader) {
    return;
  }
  const auto [entry, is_new] = leaders_.try_emplace(raft.term(), raft.self());
  ASSERT_EQ(entry->second, raft.self()) << "election safety, term " << raft.term();
  if (is_new) {
    const RaftLog& log = raft.state().log;
    ASSERT_LE(committed_.size(), log.last_index()) << "leader completeness";
    for (std::size_t index = log.first_index(); index <= committed_.size(); ++index) {
      ASSERT_EQ(log.at(index), committed_[index - 1]) << "leader completeness";
    }
  }
}

void RaftCluster::apply(Server* server) {
  if (const RaftSnapshot* snapshot = server->raft->take_snapshot()) {
    ASSERT_LE(snapshot->index, committed_.size());
    ASSERT_EQ(snapshot->image, committed_[snapshot->index - 1].command) << "snapshot";
    ASSERT_GE(snapshot->index, server->applied);
    server->applied = snapshot->index;
    ++counts_.restored;
  }
  for (const RaftEntry& entry : server->raft->take_committed()) {
    if (server->applied == committed_.size()) {
      committed_.push_back(entry);
    }
    ASSERT_EQ(entry, committed_[server->applied])
        << "state machine safety, index " << server->applied + 1;
    ++server->applied;
  }
  if (server->raft->role() == RaftRole::kLeader) {
    seen_ = std::max(seen_, server->applied);  // the leader has acknowledged these commands
  }
}

// A read that returns the state after entry i must have begun before any client knew of i + 1.
void RaftCluster::answer_reads(Server* server) {
  std::vector<RaftRead>& reads = server->reads_confirmed;
  const std::vector<RaftRead> decided = server->raft->take_reads();
  reads.insert(reads.end(), decided.begin(), decided.end());
  std::erase_if(reads, [&](const RaftRead& read) {
    if (read.index.has_value() && server->applied < *read.index) {
      return false;
    }
    if (read.index.has_value()) {
      EXPECT_GE(server->applied, server->reads_began.at(read.ticket)) << "linearizable reads";
      seen_ = std::max(seen_, server->applied);
      ++counts_.reads;
    }
    server->reads_began.erase(read.ticket);
    return true;
  });
}

void RaftCluster::send(const RaftMessage& message) {
  ++counts_.messages;
  if (const auto* request = std::get_if<RaftAppendRequest>(&message.body)) {
    counts_.entries += request->entries.size();
  }
  counts_.snapshots += std::holds_alternative<RaftSnapshotRequest>(message.body) ? 1 : 0;
  network_.send(message.from, message.to, [this, message] {
    if (running_.contains(message.to)) {
      after_step(message.to, running_[message.to].raft->receive(message, now()));
    }
  });
}

}  // namespace napkin::algorithms
