#pragma once

#include <array>
#include <cstddef>  // size_t
#include <cstdint>  // int64_t, uint32_t, uint64_t
#include <deque>    // deque
#include <map>
#include <memory>    // unique_ptr
#include <optional>  // optional
#include <vector>    // vector

#include "models/algorithms/replication/log_shipping.h"
#include "models/common/client/peer_timeout.h"
#include "models/common/control/primary_votes.h"
#include "models/common/replication/store_member.h"
#include "sim/net/gather.h"
#include "sim/station/signal.h"
#include "sim/stats/decision.h"

namespace napkin::components {

/// A server of a replicated store: the primary of its shard, or a replica.
///
/// It knows only its own state and the messages that it received. The control group decides which
/// member is the primary, see PrimaryElections. A primary appends changes to its log and ships the
/// log to the replicas. It acknowledges a change only if no other member can have become the
/// primary meanwhile.
///
/// The log may have content: the commands of a structure, which each member applies to its own
/// copy. Otherwise it consists of positions, and costs no memory.
class ShardMember final : public StoreMember, private HostListener {
 public:
  /// `number` is its place among the members. The other arguments must outlive it.
  ShardMember(Host& host,
              const MemberRules& rules,
              const ShardAddresses& addresses,
              std::uint32_t number,
              StoreObserver& observer);

  void hold(MemberData::Factory make) override;

  Task<Reply> handle(const Request& request, Packet& packet) override;
  std::optional<Reply> handle_at_once(const Request& request, const Packet& packet) override;

  [[nodiscard]] bool has_structure() const override { return data_.has_value(); }

  [[nodiscard]] structures::Structure& structure() override { return data_->structure(); }

  [[nodiscard]] std::int64_t relayed() const override { return relayed_; }

  void use_gate(KeyGate& gate) override;
  [[nodiscard]] bool leads() const override;

  [[nodiscard]] std::uint64_t term() const override { return term_; }

  [[nodiscard]] Reply redirection() const override;
  [[nodiscard]] const structures::Movable& movable() override;

  [[nodiscard]] bool has_applied(std::uint64_t term, Position position) const override {
    return joined_ == term && log_.applied >= position;
  }

  [[nodiscard]] std::int64_t backlog() const override {
    return static_cast<std::int64_t>(((is_primary_ ? led_from_ : log_.end) - log_.applied) +
                                     replays_);
  }

  [[nodiscard]] bool lacks_data() const override { return lacks_data_; }

  [[nodiscard]] const BulkReceipt& new_copy() const override { return receipt_; }

  [[nodiscard]] std::optional<Time> caught_up_at() const override { return caught_up_at_; }

  [[nodiscard]] bool streams_log_to(std::size_t replica) const override {
    return ((behind_ >> replica) & 1U) != 0;
  }

  [[nodiscard]] std::uint64_t replays() const override { return replays_; }

  [[nodiscard]] Duration age_of_last(std::uint64_t count) const override;

  [[nodiscard]] bool is_followed_by(const StoreMember& other) const override;
  void hand_over(const StoreMember& successor) override;
  bool dismiss(const StoreMember& other) override;
  void release(const StoreMember& replica) override;

  [[nodiscard]] bool has_started() const override { return host().kernel().now() >= started_at_; }

 private:
  using Member = std::uint32_t;

  /// A write that waits for replicas. Its process owns the signal.
  struct WaitingCommit {
    Position position;
    Time deadline{0};
    Signal* released = nullptr;
  };

  /// The content of an answer to `join` from a member whose process has started anew.
  struct Restarted {};

  // Its role, see shard_role.cpp.
  [[nodiscard]] Task<void> send_heartbeats();
  [[nodiscard]] Task<void> send_heartbeat(Endpoint& control);
  [[nodiscard]] Time next_heartbeat() const;
  /// True if messages about its role must wait for a core.
  [[nodiscard]] bool is_blocked() const;
  [[nodiscard]] Reply obey(const Request& decision);
  [[nodiscard]] Task<Reply> obey_later(const Request& decision);
  [[nodiscard]] MemberReport report() const;
  void follow(const Leadership& decision);
  [[nodiscard]] bool ignores(const Leadership& decision);
  void lead(std::uint32_t members);
  [[nodiscard]] Task<void> drain_for(Member successor);
  void name_successor(Member successor);

  /// It has stopped for its successor. In a forced switchover, it does not.
  [[nodiscard]] const Holdup& reason_not_to_serve() const;
  [[nodiscard]] bool lacks_control() const;

  [[nodiscard]] bool has_yielded() const {
    return successor_ != Leadership::kNone && !rules_.replication.forces_switch_over;
  }

  void prepare_to_serve(bool is_promoted, bool is_new_to_callers);
  [[nodiscard]] Task<void> open_later(bool is_promoted);
  void open(bool is_promoted);
  void report_if_serving();
  void note_end_of_lease();
  void begin_restart();
  [[nodiscard]] Task<void> end_restart();
  void record(DecisionType type);
  void step_down();
  void resign();

  [[nodiscard]] bool leads_in(std::uint64_t term) const { return is_primary_ && term_ == term; }

  /// As the primary: it has applied the records of its predecessors.
  [[nodiscard]] bool is_up_to_date() const { return log_.applied >= led_from_ && replays_ == 0; }

  [[nodiscard]] const structures::Structure* content() const {
    return data_ ? &data_->structure() : nullptr;
  }

  [[nodiscard]] bool may_serve(OperationId operation) const;

  // The primary.
  Task<Reply> read(const Request& request) override;
  Task<Reply> write(const Request& request, Packet& packet) override;
  [[nodiscard]] Reply give_up(const Reply& result);
  [[nodiscard]] Position append(std::uint32_t bytes);
  Position show_committed();
  void apply_next();
  void publish(std::uint32_t bytes);
  [[nodiscard]] Request last_record(std::uint32_t bytes) const;
  [[nodiscard]] Request piece_of(Position from, Position to, std::uint64_t bytes) const;

  // The replicas that lack records, see shard_supply.cpp.
  void supply_new_members();
  [[nodiscard]] Task<void> supply(Member replica);
  [[nodiscard]] Task<void> connect(Member replica);
  /// True if it still keeps all records after `from`.
  [[nodiscard]] bool reaches_back_to(Position from) const;
  /// True if the replica can go on from the place that its answer to `join` names.
  [[nodiscard]] bool can_resume(Member replica, const Reply& joined) const;
  [[nodiscard]] Task<Reply> send_state(Endpoint& replica, Reply joined, bool resumes);
  [[nodiscard]] Task<Reply> catch_up(Endpoint& replica, Reply progress, std::uint64_t& sent);
  [[nodiscard]] Task<void> repeat(Member replica, std::uint64_t bytes);
  [[nodiscard]] Task<Reply> hand_over_state(Endpoint& receiver, std::uint64_t replays);
  /// The stream ends with the present term of this primary.
  [[nodiscard]] BulkStream stream_to(Endpoint& receiver, bool reads_disk);

  [[nodiscard]] Task<Reply> ask(Endpoint& peer, const Request& request) {
    return timeouts_[&peer].call(host(), peer, request);
  }

  void disconnect(Member replica);
  [[nodiscard]] Member number_of(const Endpoint* member) const;

  [[nodiscard]] bool is_connected(Member replica) const {
    return ((connected_ >> replica) & 1U) != 0;
  }

  // The wait of a write for replicas, see shard_commits.cpp.
  [[nodiscard]] bool waits_for_replicas() const;
  /// Applies `in_sync_min`, and records the first refusal.
  [[nodiscard]] bool refuses_writes();
  [[nodiscard]] Task<void> replicate(Position position, std::uint32_t bytes);
  [[nodiscard]] Task<void> await_late_answers(std::unique_ptr<Gather> copies,
                                              std::size_t needed,
                                              Time deadline);
  [[nodiscard]] Time end_of_wait(Time since) const;
  [[nodiscard]] bool commit(Position position);
  void learn(const Gather& copies, std::uint64_t term);
  void learn(Member replica, const Reply& reply);
  void release_commits();

  // The replica.
  [[nodiscard]] Reply receive(const Request& request);
  [[nodiscard]] Task<Reply> store(const Request& request);
  [[nodiscard]] Reply join(const LogHistory& history);
  [[nodiscard]] Task<Reply> receive_data(const Request& request);
  [[nodiscard]] Reply progress() const;
  [[nodiscard]] Reply refusal() const;
  void start_applying();
  void note_if_caught_up();
  [[nodiscard]] Task<void> apply_log();

  // Backups.
  [[nodiscard]] Task<Reply> send_backup();
  [[nodiscard]] Task<Reply> load_backup(const Request& request);
  void adopt_backup(const Content& backup);

  /// False while a backup replaces its data, and until the next term.
  [[nodiscard]] bool takes_part() const { return !restores_ && !needs_term_; }

  void forget_log();
  void host_crashed(DiskFate disk) override;
  void host_restarted() override;

  OperationId replicate_;
  OperationId join_;
  OperationId copy_;
  OperationId lead_;
  OperationId report_;
  OperationId send_backup_;
  OperationId load_backup_;
  HeartbeatTimes times_;
  RandomStream delays_;  // of promotions and restarts
  Duration phase_{0};    // of its heartbeats, with the key heartbeat_every

  // On disk.
  std::optional<MemberData> data_;  // the content of the log, if it has one
  std::uint64_t term_ = 1;          // the latest one that it knows
  /// Its log is that of a backup. It must not continue it in the present term, which has other
  /// records at the same positions.
  bool needs_term_ = false;
  bool lacks_data_ = false;
  std::uint64_t replays_ = 0;
  std::uint64_t restored_ = 0;  // number of the last restore that has ended
  std::uint64_t joined_ = 1;    // in which its log was last compared with that of the primary
  Member last_primary_ = 0;     // the last one that it has heard of
  std::uint32_t awaited_ = 0;   // bit n: writes of its last term as the primary wait for replica n

  Member successor_ = Leadership::kNone;  // it has named this member, until the next term

  // In memory.
  bool drains_ = false;  // it accepts no request, because it hands over
  bool is_planned_term_ = false;
  Member supplied_ = 0;  // the members below this number have a dump thread
  bool is_primary_ = false;
  Member known_primary_ = Leadership::kNone;
  Time confirmed_until_{0};           // until then, no other member becomes the primary
  const Endpoint* leader_ = nullptr;  // of the control group, as far as it knows
  Time answered_{0};                  // the leader has answered a heartbeat
  Position led_from_;                 // end of its log when it became the primary
  std::optional<algorithms::LogShipping> shipping_;  // the replicas that writes wait for
  std::uint32_t connected_ = 0;                      // bit n: replica n receives each record
  std::uint32_t behind_ = 0;  // bit n: replica n has its data, and catches up
  /// By replica: it counts for `in_sync_min` until then.
  std::array<Time, ShardAddresses::kNumbersMax> in_sync_until_{};
  /// By replica: its connection has been silent, and ends then.
  std::array<Time, ShardAddresses::kNumbersMax> buffers_until_{};
  std::uint32_t refusing_ = 0;   // bit n: replica n has refused its last message
  std::uint32_t strangers_ = 0;  // bit n: replica n has followed an earlier process of this primary
  bool starts_as_primary_ = false;  // it crashed as the primary, and has not stepped down since
  bool has_restarted_ = false;      // and has not followed a primary since
  bool has_refused_ = false;        // since its last accepted write
  std::deque<Time> written_at_;     // of the last records, which some replica has not applied
  BulkReceipt receipt_;
  bool applying_ = false;
  bool restores_ = false;     // a backup replaces its data
  bool is_demoted_ = false;   // its lease has ended, but it knows no later term
  bool lacks_shard_ = false;  // see Leadership
  Time crashed_at_{-1};
  Time started_at_{0};                 // the end of its restart
  Time opens_at_{0};                   // from then on, it works as the primary
  Time reachable_at_{0};               // from then on, callers reach it as the primary
  std::optional<Time> replaced_at_;    // when this primary first heard of a later term
  std::deque<WaitingCommit> commits_;  // in the order of the log
  Signal disconnected_;                // a replica has records missing
  Signal applied_;                     // a record was applied or removed

  std::map<const Endpoint*, PeerTimeout> timeouts_;  // never iterated
  std::optional<PrimaryVotes> votes_;                // only if the primaries vote

  std::optional<Time> caught_up_at_ = Time{0};
  std::int64_t relayed_ = 0;  // for reports
};

}  // namespace napkin::components
