#pragma once

#include <cstddef>     // size_t
#include <cstdint>     // uint64_t
#include <deque>       // deque
#include <functional>  // function
#include <memory>      // unique_ptr
#include <utility>
#include <vector>  // vector

#include "models/algorithms/replication/write_ahead_log.h"
#include "models/common/replication/key_gate.h"
#include "models/common/replication/member_log.h"
#include "models/common/servers/placement.h"
#include "models/structures/structure.h"

namespace napkin::components {

/// The commands of a part of the log. The content of a message.
struct CommandBatch {
  algorithms::LogPosition from;  ///< the first command is the record after this one
  std::vector<structures::Command> commands;
};

/// Applies a record of a log, also one that replaces the data of keys.
[[nodiscard]] Reply apply_record(structures::Structure& structure,
                                 const structures::Command& command);

/// The data of a member: a structure, and the records of its log that it or another member may
/// still need. MemberLog knows which of them are durable and applied.
///
/// Only durable records are applied, so a crash leaves the structure as it is. If a new primary
/// does not have a record that is applied here, the member gets the state of that primary.
class MemberData {
 public:
  using Position = algorithms::LogPosition;
  using Command = structures::Command;
  using Factory = std::function<std::unique_ptr<structures::Structure>()>;

  /// `make` returns the structure before the first record. Other members may need the last `kept`
  /// records after they were applied here.
  MemberData(Factory make, std::size_t kept);

  [[nodiscard]] structures::Structure& structure() { return *structure_; }

  [[nodiscard]] const structures::Structure& structure() const { return *structure_; }

  /// Adds a record of this primary. `result` gets the reply when the record is applied, unless
  /// the caller gives up before.
  void append(Command command, Reply& result);

  /// The caller does not wait for this result any more.
  void give_up(const Reply& result);

  /// `gate` learns which records are applied. It must outlive this object.
  void report_to(KeyGate& gate) { gate_ = &gate; }

  /// The record at `position`. Requires: the log has it.
  [[nodiscard]] const Command& command(Position position) const { return commands_.at(position); }

  /// Applies the record at `position`, which is the next one.
  void apply(Position position);

  /// The log still has all records after this position.
  [[nodiscard]] Position begin() const { return commands_.purged(); }

  [[nodiscard]] bool has_all_after(Position position) const { return position >= begin(); }

  /// The records after `from`, up to `to`, as the content of a message. Requires: the log has them.
  [[nodiscard]] Content batch(Position from, Position to) const;

  /// Adds those records of a primary that are missing here. Requires: there is no gap.
  void receive(const CommandBatch& batch);

  /// Removes the records after `end`. Requires: none of them is applied.
  void cut(Position end);

  /// Goes back to the state before the first record.
  void clear() { replace(make_(), {}); }

  /// Continues with the data that another member had at `position`.
  void replace(std::unique_ptr<structures::Structure> structure, Position position);

 private:
  Factory make_;
  std::size_t kept_;                                  // number of applied records in `commands_`
  std::unique_ptr<structures::Structure> structure_;  // after the applied records
  algorithms::WriteAheadLog<Command> commands_;
  KeyGate* gate_ = nullptr;
  std::deque<Reply*> results_;  // of the records that are not applied yet; some are null
};

/// The data of a primary on its way to a member that cannot use the log.
struct DataCopy {
  std::uint64_t term = 0;
  MemberLog log;              ///< the copy has its applied records
  std::uint64_t replays = 0;  ///< records that it stands for, whose work the member still has to do
  std::unique_ptr<structures::Structure> structure;  ///< null if the log has no content
  const KeyPlacement* placement;  ///< of the keys at that time; it lives as long as the store

  DataCopy(std::uint64_t term,
           MemberLog log,
           std::uint64_t replays,
           const structures::Structure* structure,
           const KeyPlacement& placement)
      : term(term),
        log(std::move(log)),
        replays(replays),
        structure(structure == nullptr ? nullptr : structure->copy()),
        placement(&placement) {}

  DataCopy(const DataCopy& other)
      : DataCopy(other.term, other.log, other.replays, other.structure.get(), *other.placement) {}

  DataCopy(DataCopy&&) = default;
  DataCopy& operator=(const DataCopy&) = delete;
  DataCopy& operator=(DataCopy&&) = delete;
  ~DataCopy() = default;
};

}  // namespace napkin::components
