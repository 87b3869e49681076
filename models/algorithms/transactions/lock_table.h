#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace napkin::algorithms {

/// Locks of transactions on keys, shared by readers or exclusive to one writer, with the detection
/// of deadlocks.
///
/// Requests for a key are granted in order, so that readers cannot starve a writer; only a reader
/// that wants to write goes first. A transaction that waits makes no other request until it is
/// granted or given up. For the usual guarantees it keeps its locks until it ends (strict two-phase
/// locking).
///
/// O(log keys + requests for the key) per request; deadlock_victim: O(transactions it waits for,
/// directly or through others, and their locks). The same requests in the same order give the same
/// results.
/// Source: Gray and Reuter, "Transaction processing", 1992, sections 7.8 and 8.5.
///
///     LockTable locks;
///     if (!locks.acquire(transaction, key, LockTable::Mode::kExclusive))
///       while (const auto victim = locks.deadlock_victim(transaction)) roll_back(*victim);
///     for (const auto next : locks.release_all(transaction)) resume(next);
class LockTable final {
 public:
  enum class Mode : std::uint8_t { kShared, kExclusive };

  /// Returns true if the transaction now holds the lock, false if it waits. A shared lock that it
  /// holds becomes exclusive if it asks for that. Requires a transaction that does not wait.
  bool acquire(std::uint64_t transaction, std::uint64_t key, Mode mode);

  /// Ends a transaction: its locks are released, and its waiting request is withdrawn. Returns the
  /// transactions whose requests are granted by that, in order.
  std::vector<std::uint64_t> release_all(std::uint64_t transaction);

  /// If `waiting` is in a cycle of waiting transactions, returns the one to roll back. This is the
  /// one with the fewest locks, since it has probably done the least work. Among equals, it is the
  /// newest (the highest number). Several cycles are found one after the other.
  [[nodiscard]] std::optional<std::uint64_t> deadlock_victim(std::uint64_t waiting) const;

  [[nodiscard]] bool is_waiting(std::uint64_t transaction) const;
  /// The transactions that hold the lock of `key`, in order of their numbers.
  [[nodiscard]] std::vector<std::uint64_t> holders(std::uint64_t key) const;

  /// Keys with a lock.
  [[nodiscard]] std::size_t size() const { return locks_.size(); }

 private:
  struct Request {
    std::uint64_t transaction = 0;
    Mode mode = Mode::kShared;
  };

  struct Lock {
    std::map<std::uint64_t, Mode> holders;
    std::deque<Request> waiting;
  };

  struct Transaction {
    std::set<std::uint64_t> keys;            // of the locks it holds
    std::optional<std::uint64_t> waits_for;  // a key
  };

  static bool is_compatible(const Lock& lock, const Request& request);
  void grant_waiting(std::uint64_t key, std::vector<std::uint64_t>* granted);
  /// The transactions that have to end before this one's request can be granted.
  [[nodiscard]] std::vector<std::uint64_t> blockers(std::uint64_t transaction) const;

  std::map<std::uint64_t, Lock> locks_;
  std::map<std::uint64_t, Transaction> transactions_;
};

}  // namespace napkin::algorithms
