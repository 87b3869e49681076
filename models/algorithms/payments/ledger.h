#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "models/algorithms/base/id_slots.h"

namespace napkin::algorithms {

/// A double-entry ledger: money only moves between accounts and is never created or lost. A
/// transaction has two or more entries, and their amounts add up to zero in every currency. It is
/// posted completely or not at all, and never changes; a reversal undoes it. Posting the same
/// transaction id again has no effect, so callers can retry after a lost reply.
///
///     Ledger ledger;
///     ledger.open({.account = kBuyer, .currency = kEuro, .balance_min = 0});
///     ledger.post(/*id=*/1, {{kBuyer, -1999}, {kSeller, 1899}, {kFees, 100}});
///
/// Amounts are whole minor units (cents), so sums are exact; a positive entry adds to an account.
/// Balances are calculated from the journal, which can be replayed from any position. O(entries *
/// log accounts) per posting; about 100 bytes per transaction of two entries. Source: the payment
/// chapter of Alex Xu, "System Design Interview" (debits and credits of Square's Books).
class Ledger final {
 public:
  using AccountId = std::uint64_t;
  using TransactionId = std::uint64_t;
  using Amount = std::int64_t;
  using Currency = std::uint32_t;

  struct Account {
    AccountId account = 0;
    Currency currency = 0;
    /// The minimum balance. Own accounts of the bank usually have none.
    Amount balance_min = std::numeric_limits<Amount>::min();
  };

  struct Entry {
    AccountId account = 0;
    Amount amount = 0;

    friend bool operator==(const Entry&, const Entry&) = default;
  };

  struct Transaction {
    TransactionId id = 0;
    std::vector<Entry> entries;
  };

  enum class Result : std::uint8_t {
    kPosted,
    kAlreadyPosted,  // repetition: the same id with the same entries
    kIdConflict,     // error of the caller: the same id with other entries
    kUnbalanced,  // fewer than two entries, an amount of 0, or a currency that does not add up to 0
    kUnknownAccount,
    kInsufficientFunds,
    kOverflow,
    kUnknownTransaction,  // no such transaction to reverse
  };

  /// Opens an account with a balance of 0. Returns false if it exists, or if balance_min is above
  /// 0.
  bool open(const Account& account);

  /// Posts a transaction. Unless the result is kPosted, nothing has changed.
  Result post(TransactionId id, std::span<const Entry> entries);

  Result post(TransactionId id, std::initializer_list<Entry> entries) {
    return post(id, std::span(entries.begin(), entries.size()));
  }

  /// Posts the opposite of the transaction `posted` under the id `id`.
  Result reverse(TransactionId id, TransactionId posted);

  /// Empty if the account does not exist.
  [[nodiscard]] std::optional<Amount> balance(AccountId account) const;

  /// The posted transaction of this id, or nullptr. Valid until the next posting.
  [[nodiscard]] const Transaction* find(TransactionId id) const;

  /// All transactions in the order of posting. A reader can continue from the number of
  /// transactions that it has read, or rebuild its view from the start.
  [[nodiscard]] const std::vector<Transaction>& journal() const { return journal_; }

  /// Checks that the balances match the journal, that none is below its minimum, and that every
  /// currency adds up to 0. False only after a programming error or data corruption. O(entries).
  [[nodiscard]] bool audit() const;

 private:
  struct State {
    Currency currency = 0;
    Amount balance_min = 0;
    Amount balance = 0;
  };

  using Changes = std::map<AccountId, Amount>;

  [[nodiscard]] Result check(std::span<const Entry> entries, Changes& changes) const;
  [[nodiscard]] Result check_balances(const Changes& changes) const;

  std::map<AccountId, State> accounts_;
  std::vector<Transaction> journal_;
  IdSlots positions_;  // in the journal; no id is erased, so slots count up from 0
};

}  // namespace napkin::algorithms
