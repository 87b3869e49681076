#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <vector>

#include "models/algorithms/consensus/raft.h"
#include "tests/models/algorithms/faulty_network.h"

namespace napkin::algorithms {

/// A whole Raft group over a faulty network, with servers that crash at any moment. A disk holds
/// exactly the states that state_version() asked to save.
///
/// Continuously checks these properties, and reports violations as gtest failures: election safety,
/// leader completeness, state machine safety (figure 3 of the paper), snapshots that equal the
/// history, and linearizable reads.
class RaftCluster {
 public:
  RaftCluster(std::uint32_t servers, std::uint64_t seed, RaftOptions options = {});

  FaultyNetwork& network() { return network_; }

  void crash(NodeId server) { running_.erase(server); }

  void start(NodeId server);
  /// Starts a server that has no disk and is not yet known to the group. Returns its name.
  NodeId start_newcomer();
  /// Starts a server under its old name after its disk was lost, which is forbidden.
  void start_without_disk(NodeId server);

  /// Offers a command, a read, a change, or a snapshot to a server; false if it refuses or is down.
  bool propose_at(NodeId server);
  bool read_at(NodeId server);
  bool change_at(NodeId server, RaftMemberChange change);
  bool transfer_at(NodeId server, NodeId to);
  void compact_at(NodeId server);

  void run_for(Duration span) { network_.run_until(now() + span); }

  /// Runs until `holds` is true; false if that takes longer than `limit`.
  bool run_until(const std::function<bool()>& holds, Duration limit);

  NodeId random_server();

  std::mt19937_64& random() { return network_.random(); }

  [[nodiscard]] Time now() const { return network_.now(); }

  /// All servers ever started, whether they run or not.
  [[nodiscard]] const std::set<NodeId>& servers() const { return servers_; }

  [[nodiscard]] bool is_running(NodeId server) const { return running_.contains(server); }

  [[nodiscard]] const Raft& server(NodeId node) const { return *running_.at(node).raft; }

  /// The leader with the highest term.
  [[nodiscard]] std::optional<NodeId> leader() const;
  [[nodiscard]] bool have_applied_everything(const RaftMembers& members) const;
  /// Log matching: entries with equal index and term are equal, and so are those before them.
  void check_log_matching() const;

  /// The entries that any server has applied.
  [[nodiscard]] const std::vector<RaftEntry>& committed() const { return committed_; }

  [[nodiscard]] std::size_t terms_led() const { return leaders_.size(); }

  struct Counts {
    std::uint64_t messages = 0;
    std::uint64_t entries = 0;  ///< in these messages
    std::uint64_t snapshots = 0;
    std::uint64_t reads = 0;  ///< answered
    std::uint64_t restored = 0;
  };

  [[nodiscard]] const Counts& counts() const { return counts_; }

 private:
  struct Server {
    std::unique_ptr<Raft> raft;
    Time armed{0};  // when tick() is called next
    std::uint64_t saved_version = 0;
    std::size_t applied = 0;
    std::map<std::uint64_t, std::size_t> reads_began;  // by ticket: `seen_` at the start
    std::vector<RaftRead> reads_confirmed;
  };

  void start_with(NodeId server, std::set<NodeId> first, RaftState state);
  void arm(NodeId server);
  void after_step(NodeId server, const Raft::Messages& messages);
  void check_leader(const Raft& raft);
  void apply(Server* server);
  void answer_reads(Server* server);
  void send(const RaftMessage& message);

  FaultyNetwork network_;
  RaftOptions options_;
  std::set<NodeId> first_servers_;
  std::set<NodeId> servers_;
  std::map<NodeId, Server> running_;
  std::map<NodeId, RaftState> disks_;
  std::map<RaftTerm, NodeId> leaders_;
  std::vector<RaftEntry> committed_;
  std::size_t seen_ = 0;  // the newest index that a client knows to be committed
  std::uint64_t proposals_ = 0;
  Counts counts_;
};

}  // namespace napkin::algorithms
