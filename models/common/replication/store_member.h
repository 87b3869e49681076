#pragma once

#include <algorithm>
#include <cstddef>   // size_t
#include <cstdint>   // int64_t, uint32_t, uint64_t
#include <memory>    // unique_ptr
#include <optional>  // optional
#include <utility>   // move
#include <vector>    // vector

#include "models/common/client/bulk_stream.h"
#include "models/common/control/membership.h"
#include "models/common/replication/acknowledged_writes.h"
#include "models/common/replication/member_data.h"
#include "models/common/replication/member_log.h"
#include "models/common/replication/member_rules.h"
#include "models/common/replication/member_storage.h"
#include "models/common/replication/store_observer.h"
#include "models/common/servers/keyed_server.h"
#include "models/structures/arguments.h"

namespace napkin::components {

class ConnectionTable;

/// The periods in which a condition was true, for reports.
struct Periods {
  std::optional<Time> since{};  ///< of the period that has not ended
  std::optional<Time> first{};
  Duration ended{0};  ///< of the others, in total

  void set(bool is_so, Time now);

  [[nodiscard]] Duration total(Time now) const {
    return ended + (since ? now - *since : Duration{0});
  }
};

/// Decides when a primary may begin a write.
class WriteGuard {
 public:
  /// `write` has not begun, and ends with its commit.
  [[nodiscard]] virtual Task<Reply> guarded(const Request& request, Task<Reply> write) = 0;

 protected:
  ~WriteGuard() = default;
};

/// A server of a store, one of the members of a shard. Classes derived from it know how the members
/// agree on the changes.
class StoreMember : public KeyedServer {
 public:
  using Position = algorithms::LogPosition;

  /// Gives the log content. Requires: it is empty.
  virtual void hold(MemberData::Factory make) = 0;

  /// From now on, commands wait for the disk.
  void keep_on_disk(std::unique_ptr<MemberStorage> storage) { storage_ = std::move(storage); }

  /// From now on, each request of a client needs a connection. `table` must outlive the member.
  void count_connections(ConnectionTable& table) { connections_ = &table; }

  /// `guard` must outlive the member.
  void guard_writes(WriteGuard& guard) { guard_ = &guard; }

  /// Null if all data is in memory.
  [[nodiscard]] MemberStorage* storage() const { return storage_.get(); }

  /// From now on, `gate` decides which requests this member serves, while keys move between shards.
  /// It must outlive the member.
  virtual void use_gate(KeyGate& gate) { gate_ = &gate; }

  /// False if another member is the primary, or may be it. With Raft, true as long as it does not
  /// know of another one.
  [[nodiscard]] virtual bool leads() const = 0;

  /// The latest term that it knows.
  [[nodiscard]] virtual std::uint64_t term() const = 0;

  /// Rejects a call for the primary, and names the primary that it knows, see CallerView.
  [[nodiscard]] virtual Reply redirection() const = 0;

  /// The data that readers of this member see. Requires: its structure is movable.
  [[nodiscard]] virtual const structures::Movable& movable() = 0;

  /// True if its readers see all records up to `position` of the log of the primary in `term`.
  [[nodiscard]] virtual bool has_applied(std::uint64_t term, Position position) const = 0;

  /// The last write of a key that readers see, in the history of the store.
  [[nodiscard]] std::uint64_t version_of(std::uint64_t key) const {
    return observer_.version_of(key, addresses_.shard, log_);
  }

  /// The members of its shard agree by Raft.
  [[nodiscard]] bool uses_raft() const { return rules_.replication.uses_raft(); }

  void on_unheard(const Receipt& receipt) override;

  [[nodiscard]] std::size_t shard() const { return addresses_.shard; }

  [[nodiscard]] std::size_t number() const { return number_; }

  // What the operator of the store asks of a primary, see MemberSteps.
  /// True if `other` is this primary and serves callers, or gets each of its records.
  [[nodiscard]] virtual bool is_followed_by(const StoreMember& other) const = 0;
  virtual void hand_over(const StoreMember& successor) = 0;
  /// True if no write waits for this member any more. Requires: the address book has it as gone.
  virtual bool dismiss(const StoreMember& other) = 0;

  /// The operator has stopped this replica for a while.
  virtual void release(const StoreMember& /*replica*/) {}

  /// False until the end of `restart_takes`.
  [[nodiscard]] virtual bool has_started() const { return true; }

  // For reports; no other member reads it.

  /// The share of its shard in the data that exists from the start.
  [[nodiscard]] std::uint64_t start_bytes() const;

  [[nodiscard]] double start_items() const { return start_share() * rules_.start_items; }

  /// True from the loss of that data until it has a new copy.
  [[nodiscard]] virtual bool lacks_data() const = 0;

  /// What has arrived of that copy.
  [[nodiscard]] virtual const BulkReceipt& new_copy() const = 0;

  /// When it had applied the writes of the time of that copy.
  [[nodiscard]] virtual std::optional<Time> caught_up_at() const {
    const CopyStream& copy = new_copy().meter.stream();
    return lacks_data() || copy.copied < copy.bytes ? std::nullopt : std::optional(copy.advanced);
  }

  /// True while it sends a replica the log as fast as it can, because that one is behind.
  [[nodiscard]] virtual bool streams_log_to(std::size_t /*replica*/) const { return false; }

  /// Records that count as applied, but whose work is still to do.
  [[nodiscard]] virtual std::uint64_t replays() const { return 0; }

  /// Transactions that it refused because a row is in another shard.
  [[nodiscard]] std::int64_t scattered() const { return scattered_; }

  /// Whether its log has content, see hold().
  [[nodiscard]] virtual bool has_structure() const = 0;

  /// Requires: it holds one.
  [[nodiscard]] virtual structures::Structure& structure() = 0;

  [[nodiscard]] const MemberLog& log() const { return log_; }

  /// The records whose effect is in its structure.
  [[nodiscard]] virtual Position data_position() const { return log_.applied; }

  [[nodiscard]] const std::vector<AcknowledgedWrites>& acknowledged() const {
    return acknowledged_;
  }

  /// The periods in which it was the primary and did not wait for the required replicas.
  [[nodiscard]] const Periods& alone() const { return alone_; }

  /// The last term in which it was the primary; 0 if it never was.
  [[nodiscard]] std::uint64_t last_led() const {
    return acknowledged_.empty() ? 0 : acknowledged_.back().term();
  }

  /// Records that it had to apply as a replica.
  [[nodiscard]] virtual std::int64_t relayed() const = 0;

  /// Those of them that it has not applied.
  [[nodiscard]] virtual std::int64_t backlog() const = 0;

  /// The use of its apply thread over time.
  [[nodiscard]] const TimeAverage& applying() const { return applying_time_; }

  /// The time since a record of this primary was written, the first of the last `count` ones.
  [[nodiscard]] virtual Duration age_of_last(std::uint64_t count) const = 0;

 protected:
  [[nodiscard]] bool returns_lists() const override { return true; }

  [[nodiscard]] StoreHistory* history() const override { return observer_.history(); }

  /// `number` is its place among the members. The other arguments must outlive it.
  StoreMember(Host& host,
              const MemberRules& rules,
              const ShardAddresses& addresses,
              std::uint32_t number,
              StoreObserver& observer);

  virtual Task<Reply> read(const Request& request) = 0;
  virtual Task<Reply> write(const Request& request, Packet& packet) = 0;

  /// Executes an operation as soon as the gate is open.
  [[nodiscard]] Task<Reply> serve(const Request& request, Packet& packet);
  /// Executes an operation of the store, for one key or for several.
  [[nodiscard]] Task<Reply> execute(const Request& request, Packet& packet);
  [[nodiscard]] Duration work_of(const Request& request);
  /// The CPU time of a primary to send one record to this number of replicas.
  [[nodiscard]] Duration work_to_ship(std::size_t replicas);

  /// With statement_timeout: does the work of a query, or fails at the end of its time.
  [[nodiscard]] Task<Reply> work_in_time(const Request& request, Duration work, Reply reply);
  [[nodiscard]] Task<Reply> serve_in_time(Request request, Packet& packet);
  [[nodiscard]] structures::Command command_of(const Request& request);

  /// The size of the record of a change.
  [[nodiscard]] std::uint32_t record_bytes(const Request& request) const {
    const StoreOperation& operation = rules_.of(request.operation);
    return std::max({kLeastRecordBytes,
                     request.bytes,
                     operation.number == structures::kSetData
                         ? request.content.as<structures::Arguments>().moved_bytes
                         : operation.row_bytes});
  }

  /// The bytes that a state has beyond those of the start. `structure` may be null.
  [[nodiscard]] std::uint64_t added_bytes(const structures::Structure* structure,
                                          const MemberLog& log) const;
  /// Counts a transaction with rows of other shards, which must be refused.
  [[nodiscard]] bool is_scattered(const Request& request);
  /// The failure of a change that this primary refuses. It names this member, so the caller does
  /// not look for another primary, see CallerView.
  [[nodiscard]] Reply refusal_as_primary() const;
  /// Records that the reply in `packet` acknowledges the change at this position of its log.
  void note_acknowledged(const Request& request, Position position, Packet& packet);
  /// A backup begins to replace its data.
  void note_restore();
  /// The distribution of the keys, as far as it knows.
  [[nodiscard]] const KeyPlacement& placement() const;
  [[nodiscard]] double start_share() const;

  /// True if `log_size` keeps all records of this log after `from`.
  [[nodiscard]] bool fits_log_size(const MemberLog& log, Position from) const {
    const std::optional<std::int64_t>& most = rules_.replication.log_size;
    return !most || std::cmp_less_equal(log.bytes_between(from, log.end), *most);
  }

  /// True if a member with an empty disk needs a copy.
  [[nodiscard]] bool needs_copy() const {
    return start_bytes() > 0 || (rules_.start_bytes > 0 && !addresses_.is_listed(number_));
  }

  const MemberRules& rules_;
  const ShardAddresses& addresses_;
  const std::uint32_t number_;
  StoreObserver& observer_;
  RandomStream costs_;
  KeyGate* gate_ = nullptr;                       // null if keys have never moved
  MemberLog log_;                                 // on disk
  std::vector<AcknowledgedWrites> acknowledged_;  // for reports, as the next one
  Periods alone_;
  TimeAverage applying_time_;  // 1 while the apply thread runs

 private:
  [[nodiscard]] Task<Reply> serve_connected(const Request& request, Packet& packet);
  [[nodiscard]] Task<Reply> serve_admitted(const Request& request, Packet& packet);
  [[nodiscard]] Task<Reply> serve_when_open(const Request& request, Packet& packet);
  [[nodiscard]] Task<Reply> execute_together(const Request& request, Packet& packet);
  [[nodiscard]] Task<Reply> execute_on_disk(const Request& request, Packet& packet);
  [[nodiscard]] Task<Reply> guarded_write(const Request& request, Packet& packet);

  WriteGuard* guard_ = nullptr;
  RandomStream random_;
  std::int64_t scattered_ = 0;
  std::vector<Receipt> imports_;  // of rows from other shards; only with backups
  std::unique_ptr<MemberStorage> storage_;
  ConnectionTable* connections_ = nullptr;  // null without a limit
};

}  // namespace napkin::components
