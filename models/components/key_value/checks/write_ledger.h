#pragma once

#include <cstddef>  // size_t
#include <cstdint>  // int64_t, uint32_t, uint64_t
#include <deque>
#include <functional>  // function
#include <map>         // map
#include <set>         // set
#include <span>        // span
#include <utility>     // pair
#include <vector>      // vector

#include "models/algorithms/base/id_slots.h"
#include "sim/kernel/time.h"

namespace napkin::components {

/// Finds acknowledged writes to a log that no disk holds any more. In a log, no write replaces
/// another one.
///
/// A write that all of its N nodes hold is settled and only counted. An acknowledged write with
/// fewer copies is kept here, with its holders, until the other nodes have it too. Memory grows
/// with the writes at risk, not with time.
class LogLedger {
 public:
  /// Maximum copies of one write.
  static constexpr std::size_t kCopiesMax = 16;

  explicit LogLedger(std::size_t copies) : copies_(copies) {}

  /// Records an acknowledged write after all its nodes were tried; `holders` have stored it.
  void record(std::uint64_t key, std::uint64_t version, std::span<const std::uint32_t> holders);

  /// Its acknowledgement has reached no caller.
  void withdraw(std::uint64_t key, std::uint64_t version) { at_risk_.erase({key, version}); }

  /// `node` has stored a copy after all.
  void add_holder(std::uint64_t key, std::uint64_t version, std::uint32_t node);
  /// The disk of `node` is lost, with all its copies.
  void lose_disk(std::uint32_t node);

  [[nodiscard]] std::size_t at_risk() const { return at_risk_.size(); }

  /// False once as many disks were lost as there are copies: the number of lost writes is then
  /// unknown.
  [[nodiscard]] bool is_known() const { return disks_lost_.size() < copies_; }

  /// Acknowledged writes that no disk holds.
  [[nodiscard]] std::int64_t lost() const;

 private:
  using Write = std::pair<std::uint64_t, std::uint64_t>;  // key, version

  std::size_t copies_;
  std::set<std::uint32_t> disks_lost_;
  std::map<Write, std::vector<std::uint32_t>> at_risk_;
};

/// Finds keys whose last acknowledged write is lost.
///
/// It is lost if no node holds its version, or one that may have replaced it. Nodes keep the
/// largest version, and a version is a time stamp of its coordinator. A wrong clock can therefore
/// lose a write that began after an acknowledged one with a larger version. A later write that was
/// never acknowledged may have replaced it as well; that is no loss.
class ValueLedger {
 public:
  /// Records that a write of `version` to `key`, which began at `begun`, was acknowledged at `now`.
  void record(std::uint64_t key, std::uint64_t version, Time begun, Time now);

  /// That acknowledgement has reached no caller. Only the last 4,096 can be withdrawn.
  void withdraw(std::uint64_t key, std::uint64_t version);

  /// The largest acknowledged version of a key; 0: none.
  [[nodiscard]] std::uint64_t newest(std::uint64_t key) const {
    const std::uint32_t slot = keys_.find(key);
    return slot == algorithms::IdSlots::kNone ? 0 : entries_[slot].largest.version;
  }

  struct Tally {
    std::int64_t lost = 0;
    std::int64_t at_risk = 0;  ///< some owner misses them; includes the lost ones
  };

  /// The versions that the owners of a key hold; 0 if an owner has none.
  using Held = std::function<std::span<const std::uint64_t>(std::uint64_t key)>;

  [[nodiscard]] Tally tally(const Held& held) const;

 private:
  struct Acknowledged {
    std::uint64_t version = 0;
    Time at{0};
  };

  struct Entry {
    Acknowledged last;        // the write that began last
    Time begun{0};            // its start
    Acknowledged largest;     // the write with the largest version
    std::uint64_t older = 0;  // largest version acknowledged before the last write began
  };

  /// A recent call of `record`.
  struct Change {
    std::uint32_t slot = 0;
    Acknowledged write;
    Time begun{0};
    Entry before;
  };

  void apply(Change& change);

  /// True if `version` is the last acknowledged write, or may be newer.
  [[nodiscard]] static bool holds(const Entry& entry, std::uint64_t version);

  std::deque<Change> recent_;
  algorithms::IdSlots keys_;
  std::deque<Entry> entries_;  // by slot of the key
};

}  // namespace napkin::components
