#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/algorithms/transactions/lock_table.h"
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

  void report_notices(Notices& notices) const override;

 private:
  class Transaction;
  using Rows = std::vector<std::uint64_t>;

  /// Each write to a sorted table is a further row.
  [[nodiscard]] bool inserts_into(std::size_t table) const {
    return table < store_.tables.size() && store_.tables[table].second.sorted;
  }

  [[nodiscard]] Rows rows_of(const std::vector<structures::Change>& changes,
                             std::size_t table) const;
  Task<Reply> locked(const Request& request, Rows rows, Task<Reply> write);
  Task<Reply> sampled(const Request& request, std::uint64_t row, Task<Reply> write);

  Host& host_;
  Store store_;
  algorithms::LockTable table_;
  std::map<std::uint64_t, Transaction*> waiting_;
  std::uint64_t last_ = 0;
  KeyLoads loads_{1};
  HotKeys unlocked_;
};

}  // namespace napkin::components
