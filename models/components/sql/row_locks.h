#pragma once

#include <array>
#include <cstdint>
#include <list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/algorithms/base/id_slots.h"
#include "models/common/locks/key_loads.h"
#include "models/common/replication/store_member.h"
#include "models/components/sql/hot_keys.h"
#include "models/components/sql/tables.h"
#include "sim/component/constant_keys.h"

namespace napkin::components {

/// The row locks of one server. A transaction takes them in one order, so it never deadlocks.
class RowLocks final : public HostResource, public WriteGuard {
 public:
  static constexpr std::string_view kName = "row_lock";

  struct Store {
    const MemberRules& rules;
    const TableList& tables;
    const OperationKeys& named_rows;
    bool locks_all = false;
  };

  RowLocks(Host& host, Store store) : host_(host), store_(store) {}

  [[nodiscard]] Task<Reply> guarded(const Request& request, Task<Reply> write) override;

  [[nodiscard]] ResourceState state(Time now) const override;

  [[nodiscard]] bool is_limit() const override { return !loads_.empty(); }

  [[nodiscard]] const HotKeys& unlocked() const { return unlocked_; }

 private:
  class Transaction;
  using Rows = std::vector<std::uint64_t>;
  using OneRow = std::array<std::uint64_t, 1>;

  /// A candidate for a popular row. Its writes raise the score, and those of others lower it.
  struct Recent {
    std::uint64_t row = 0;
    int score = 0;
  };

  /// Each write to a sorted table is a further row.
  [[nodiscard]] bool inserts_into(std::size_t table) const {
    return table < store_.tables.size() && store_.tables[table].second.sorted;
  }

  [[nodiscard]] Rows rows_of(const std::vector<structures::Change>& changes,
                             std::size_t table) const;

  [[nodiscard]] bool is_stated(std::size_t table, std::uint64_t key) const {
    return table < store_.tables.size() && std::cmp_less(key, store_.tables[table].second.rows);
  }

  [[nodiscard]] bool note_write(std::uint64_t row);
  template <class SortedRows>
  Task<Reply> locked(const Request& request, SortedRows rows, bool is_measured, Task<Reply> write);
  Task<Reply> sampled(const Request& request, std::uint64_t row, Task<Reply> write);

  Host& host_;
  Store store_;
  algorithms::IdSlots held_;                     // the rows whose locks are taken
  std::vector<std::list<Transaction*>> queues_;  // by slot of `held_`
  std::int64_t waiting_ = 0;
  std::vector<Recent> recent_;  // by the hash of a row
  KeyLoads loads_{1};
  HotKeys unlocked_;
};

/// Adds a gap if the writes without a lock have a hot key at one of these servers.
void note_unlocked_writes(const std::string& store,
                          const std::vector<const HotKeys*>& servers,
                          Notices& notices);

}  // namespace napkin::components
