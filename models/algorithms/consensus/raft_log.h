#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "models/algorithms/base/contract.h"
#include "models/algorithms/consensus/raft_members.h"

namespace napkin::algorithms {

/// A period with at most one leader; terms only rise.
using RaftTerm = std::uint64_t;
/// A position in the log; the first entry has index 1.
using RaftIndex = std::uint64_t;
/// No group reaches this value, so a larger term or index in a message is invalid.
inline constexpr std::uint64_t kRaftNumberMax = std::uint64_t{1} << 62U;

/// One command, and the term of the leader that accepted it.
template <class Command>
struct BasicRaftEntry {
  RaftTerm term = 0;
  Command command{};
  bool is_no_op = false;  ///< written by the protocol itself; nothing to apply
  RaftMembers members{};  ///< not empty: the group consists of these servers from this entry on

  friend bool operator==(const BasicRaftEntry&, const BasicRaftEntry&) = default;
};

/// The log of one Raft server, with the queries that the protocol needs.
///
/// Entries at the front can be dropped once a snapshot covers them. O(1) per entry. Memory: the
/// entries that were not dropped. Requirements on indices are checked.
/// Source: Ongaro and Ousterhout, "In search of an understandable consensus algorithm", extended
/// version, 2014, sections 5.3, 5.4.1 and 7.
///
///     RaftLog log;
///     log.append({.term = 1, .command = "x = 1"});
///     log.merge_behind(/*previous=*/1, entries_of_the_leader);
template <class Command>
class BasicRaftLog final {
 public:
  using Entry = BasicRaftEntry<Command>;

  /// The first entry that was not dropped; last_index() + 1 if there is none.
  [[nodiscard]] RaftIndex first_index() const { return dropped_index_ + 1; }

  [[nodiscard]] RaftIndex last_index() const { return dropped_index_ + entries_.size(); }

  [[nodiscard]] RaftTerm last_term() const { return term_at(last_index()); }

  /// The term of the entry at `index`; 0 at index 0. Also known of the last dropped entry.
  /// Requires first_index() - 1 <= index <= last_index().
  [[nodiscard]] RaftTerm term_at(RaftIndex index) const {
    return index == dropped_index_ ? dropped_term_ : at(index).term;
  }

  /// Requires first_index() <= index <= last_index().
  [[nodiscard]] const Entry& at(RaftIndex index) const {
    NAPKIN_CONTRACT(index >= first_index());
    NAPKIN_CONTRACT(index <= last_index());
    return entries_[offset(index)];
  }

  /// Up to `count_max` entries from `first` on. Requires first >= first_index().
  [[nodiscard]] std::vector<Entry> slice(RaftIndex first, std::size_t count_max) const {
    NAPKIN_CONTRACT(first >= first_index());
    const std::size_t begin = std::min(offset(first), entries_.size());
    const std::size_t count = std::min(count_max, entries_.size() - begin);
    const auto from = entries_.begin() + static_cast<std::ptrdiff_t>(begin);
    return {from, from + static_cast<std::ptrdiff_t>(count)};
  }

  /// True if an entry of this term is at this index. Term 0 is always at index 0. Dropped entries
  /// were committed, so they match those of every leader.
  [[nodiscard]] bool matches(RaftIndex index, RaftTerm term) const {
    return index < dropped_index_ || (index <= last_index() && term_at(index) == term);
  }

  /// True if a log that ends with this index and term is at least as up to date (section 5.4.1).
  [[nodiscard]] bool is_not_ahead_of(RaftIndex other_last_index, RaftTerm other_last_term) const {
    return std::tuple(last_term(), last_index()) <= std::tuple(other_last_term, other_last_index);
  }

  /// The first index of the term that is at `index`, as far as the log goes back.
  /// Requires first_index() <= index <= last_index().
  [[nodiscard]] RaftIndex first_index_of_term_at(RaftIndex index) const {
    const RaftTerm term = at(index).term;
    while (index > first_index() && term_at(index - 1) == term) {
      --index;
    }
    return index;
  }

  /// The newest entry up to `index` that changed the members; 0 if the log has none.
  [[nodiscard]] RaftIndex member_change_until(RaftIndex index) const {
    const auto behind = std::ranges::upper_bound(member_changes_, index);
    return behind == member_changes_.begin() ? 0 : *(behind - 1);
  }

  RaftIndex append(Entry entry) {
    if (!entry.members.empty()) {
      member_changes_.push_back(last_index() + 1);
    }
    entries_.push_back(std::move(entry));
    return last_index();
  }

  /// The first index behind `previous` at which the log lacks one of `entries` or has another one;
  /// previous + entries.size() + 1 if it has them all.
  [[nodiscard]] RaftIndex first_difference(RaftIndex previous,
                                           const std::vector<Entry>& entries) const {
    RaftIndex index = previous + 1;
    for (const Entry& entry : entries) {
      if (!matches(index, entry.term)) {
        break;
      }
      ++index;
    }
    return index;
  }

  /// Adds a leader's entries after `previous` and removes conflicting entries. Returns true if
  /// anything changed. A late message with fewer entries does not shorten the log (section 5.3).
  /// Requires previous <= last_index().
  bool merge_behind(RaftIndex previous, const std::vector<Entry>& entries) {
    NAPKIN_CONTRACT(previous <= last_index());
    const RaftIndex difference = first_difference(previous, entries);
    const auto known = static_cast<std::size_t>(difference - previous - 1);
    if (known == entries.size()) {
      return false;
    }
    truncate_from(difference);
    for (std::size_t next = known; next < entries.size(); ++next) {
      append(entries[next]);
    }
    return true;
  }

  /// Removes the entries from `index` on. Requires index >= first_index().
  void truncate_from(RaftIndex index) {
    NAPKIN_CONTRACT(index >= first_index());
    if (index <= last_index()) {
      entries_.erase(entries_.begin() + static_cast<std::ptrdiff_t>(offset(index)), entries_.end());
      std::erase_if(member_changes_, [index](RaftIndex change) { return change >= index; });
    }
  }

  /// Forgets the entries up to `index`. Requires index <= last_index().
  void drop_until(RaftIndex index) {
    if (index > dropped_index_) {
      dropped_term_ = term_at(index);
      entries_.erase(entries_.begin(),
                     entries_.begin() + static_cast<std::ptrdiff_t>(offset(index) + 1));
      dropped_index_ = index;
      std::erase_if(member_changes_, [index](RaftIndex change) { return change <= index; });
    }
  }

  /// Starts again, without entries, behind a snapshot that ends with this index and term.
  void restart_behind(RaftIndex index, RaftTerm term) {
    *this = {};
    dropped_index_ = index;
    dropped_term_ = term;
  }

  friend bool operator==(const BasicRaftLog&, const BasicRaftLog&) = default;

 private:
  [[nodiscard]] std::size_t offset(RaftIndex index) const {
    return static_cast<std::size_t>(index - first_index());
  }

  std::deque<Entry> entries_;
  RaftIndex dropped_index_ = 0;  // the entry before the first one that is kept
  RaftTerm dropped_term_ = 0;
  std::vector<RaftIndex> member_changes_;  // indices of the kept entries that change the members
};

using RaftEntry = BasicRaftEntry<std::string>;
using RaftLog = BasicRaftLog<std::string>;

}  // namespace napkin::algorithms
