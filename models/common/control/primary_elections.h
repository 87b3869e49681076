#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // int64_t, uint32_t, uint64_t, uint8_t
#include <deque>    // deque
#include <vector>   // vector

#include "models/common/control/control_host.h"
#include "models/common/control/membership.h"

namespace napkin::components {

/// The decisions of a control group about one shard, for reports and for addresses such as
/// `rows.shard[3].primary`. The hosts of the group write it, and never read it.
struct PrimaryRecord {
  std::uint64_t term = 1;
  std::size_t primary = 0;      ///< during an election, the previous one
  std::int64_t fail_overs = 0;  ///< how often another member became the primary
  bool lacked_votes = false;    ///< for a while, no member of the store reached most primaries

  void note(const Leadership& decision);
};

/// Chooses the primary of each shard of a store.
///
/// Every member sends heartbeats to the leader of the control group. When a primary has been silent
/// for too long, the leader asks all members of the shard how far their logs are. The question
/// carries a new term, after which they refuse records of the old primary. The most advanced one
/// becomes the primary. The terms and the primaries are in the log of the group.
///
/// A new leader counts the silence of all members from its own election, because it does not know
/// which heartbeats the previous one answered. Without a leader, the primaries stop when their
/// leases end.
class PrimaryElections final : public ControlTopic {
 public:
  /// How it chooses a primary. kFirst is a deliberate defect, see StoreFlaw.
  enum class Choice : std::uint8_t { kMostAdvanced, kFirst };

  struct Rules {
    Choice choice = Choice::kMostAdvanced;
    bool replaces_silent = true;    ///< false: a shard waits for the return of its primary
    bool replaces_empty = true;     ///< false: a primary that has lost its log keeps its role
    bool needs_all_shards = false;  ///< members learn whether each shard has a primary
    Duration round_trip{0};         ///< the longest one between the regions of the store
    bool is_forced = false;         ///< A named successor is promoted even if it lacks records.
    Duration pause{0};              ///< after an attempt that has found all replicas silent
  };

  /// `record` has a place for each of the `shards`. Both must outlive it.
  PrimaryElections(ControlHost& control,
                   HeartbeatTimes times,
                   const ShardList& shards,
                   std::vector<PrimaryRecord>& record,
                   Rules rules);

  /// A further one has been added to the list.
  void add_shard();

  void apply(const Content& entry) override;
  void reset() override;
  /// Receives a heartbeat, and answers with the latest decision.
  Task<Reply> handle(const Request& request) override;

 private:
  struct Shard {
    const ShardAddresses* addresses = nullptr;
    Leadership decision;
    std::vector<std::uint32_t> silence;  // by member: steps since its last heartbeat
    std::uint32_t empty = 0;             // bit n: member n has reported the loss of its data
    bool has_lost_log = false;           // the primary has restarted with an empty disk
    std::uint32_t successor = Leadership::kNone;  // that the primary has named
    bool has_reports = false;  // never with Raft, whose members elect their primary themselves
    bool elects = false;
    std::int64_t paused_steps = 0;  // until the next attempt to replace a silent primary
    std::uint32_t last_primary = 0;
    bool is_down = false;          // the primary was silent, and no primary has been ready since
    bool lacks_candidate = false;  // for reports: only members that must not be promoted report
  };

  /// An entry of the log.
  struct Decision {
    std::uint32_t shard = 0;
    Leadership leadership;
  };

  [[nodiscard]] Shard first_state(std::size_t number) const;
  static void meet(Shard& shard, std::uint32_t member);
  [[nodiscard]] Task<void> watch();
  [[nodiscard]] static bool is_silent(const Shard& shard);
  [[nodiscard]] bool needs_election(const Shard& shard) const;
  [[nodiscard]] std::size_t count_reporting(const Shard& shard) const;
  [[nodiscard]] std::uint32_t candidates_of(const Shard& shard) const;
  [[nodiscard]] bool has_candidate(const Shard& shard) const;
  [[nodiscard]] std::vector<std::uint32_t> voters() const;
  [[nodiscard]] bool lacks_votes();
  void count_pause(Shard& shard) const;
  void note_no_candidate(std::size_t number);
  void mark_down(std::size_t number, bool is_down);
  void begin_election(std::size_t number);
  [[nodiscard]] Task<void> elect(std::size_t number);
  [[nodiscard]] Task<void> announce(std::size_t number, Leadership leadership);
  [[nodiscard]] Task<std::vector<MemberReport>> ask_members(std::size_t number, Leadership term);
  [[nodiscard]] Task<bool> decide(std::size_t number, Leadership leadership);
  [[nodiscard]] Request message(const Leadership& leadership) const;

  HeartbeatTimes times_;
  Rules rules_;
  OperationId lead_;
  const ShardList& addresses_;
  std::vector<PrimaryRecord>& record_;
  std::deque<Shard> shards_;
  std::size_t shards_down_ = 0;  // only with Rules::needs_all_shards
  std::uint32_t steps_without_votes_ = 0;
  std::uint64_t counted_term_ = 0;  // the term of the group in which it counts the silence
};

}  // namespace napkin::components
