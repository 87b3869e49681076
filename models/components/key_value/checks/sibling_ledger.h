#pragma once

#include <cstdint>     // int64_t, uint64_t
#include <functional>  // function
#include <set>         // set
#include <span>        // span
#include <vector>      // vector

#include "models/algorithms/base/id_slots.h"
#include "models/components/key_value/checks/write_ledger.h"
#include "models/structures/list.h"

namespace napkin::components {

/// The versions that a client gets or keeps when it reads these ones: they themselves, those that
/// their writers had read and replaced, and so on. `replaced_by(version)` returns the list of a
/// write, or null where the search may end.
[[nodiscard]] std::set<std::uint64_t> included_in(
    std::span<const std::uint64_t> versions,
    const std::function<const structures::List*(std::uint64_t)>& replaced_by);

/// Finds acknowledged writes that are lost in a store with vector clocks.
///
/// A write is lost if no owner of the key has its version, or the version of a client that had read
/// it. The ledger tracks the reads of the clients. It does not use the clocks, so it can check
/// them.
///
/// A write that an acknowledged one replaces is forgotten. So memory grows with the siblings of a
/// key, not with its writes.
class SiblingLedger {
 public:
  /// A write begins. Its client has read `replaced`, if that is not null.
  void begin(std::uint64_t key, std::uint64_t version, const structures::List* replaced);
  void acknowledge(std::uint64_t key, std::uint64_t version);

  /// The acknowledgement has reached no caller. The write still stands for those that it replaced.
  void withdraw(std::uint64_t key, std::uint64_t version);

  /// The acknowledged writes of a key that no acknowledged write replaces.
  [[nodiscard]] structures::List newest(std::uint64_t key) const;

  /// The siblings of a key on each of its owners.
  using Held = std::function<std::vector<structures::List>(std::uint64_t key)>;

  /// Counts acknowledged writes.
  [[nodiscard]] ValueLedger::Tally tally(const Held& held) const;

 private:
  struct Write {
    std::uint64_t version = 0;
    bool is_acknowledged = false;
    bool is_replaced = false;  // by an acknowledged one
    bool replaces_acknowledged = false;
    structures::List replaced;
  };

  using Writes = std::vector<Write>;

  [[nodiscard]] static std::set<std::uint64_t> included_in(std::span<const std::uint64_t> versions,
                                                           const Writes& writes);

  algorithms::IdSlots keys_;
  std::vector<Writes> writes_;  // by slot of the key
  structures::List open_;       // empty between calls; keeps its memory
};

}  // namespace napkin::components
