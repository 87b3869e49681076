#pragma once

#include <cstddef>      // size_t
#include <cstdint>      // int64_t, uint32_t, uint64_t
#include <deque>        // set
#include <optional>     // optional
#include <string>       // string
#include <string_view>  // string_view
#include <utility>      // pair
#include <vector>       // vector

#include "models/algorithms/base/id_slots.h"
#include "models/structures/digested.h"
#include "models/structures/movable.h"
#include "models/structures/sorted_ids.h"
#include "models/structures/structure.h"
#include "sim/schema/declaration.h"

namespace napkin::components {

/// A table of a relational database.
struct TableKeys {
  std::int64_t rows = 0;
  std::int64_t start = 0;
  std::int64_t bytes = 0;
  bool sorted = false;
};

void declare(Declaration<TableKeys>& keys);

/// The tables of a database by name, in the order of the scenario.
using TableList = std::vector<std::pair<std::string, TableKeys>>;

/// The size of the rows that exist from the start.
[[nodiscard]] double start_bytes_of(const TableList& tables);

/// The operations of a table. Those of all tables have consecutive numbers.
enum class TableOperation : std::uint8_t { kRead, kWrite, kDelete, kScan, kTransaction };

struct TableOperationInfo {
  TableOperation operation;
  std::string_view name;  ///< that of further tables ends with "_" and the name of the table
  bool changes = true;
};

/// The operations that a table has.
[[nodiscard]] std::vector<TableOperationInfo> operations_of(const TableKeys& table);

/// The name of an operation of table number `table`.
[[nodiscard]] std::string operation_name(const TableOperationInfo& operation,
                                         const TableList& tables,
                                         std::size_t table);

/// The rows of one shard. Rows that exist from the start are computed, not stored. Only changed
/// ones need memory, about 40 bytes each.
class Tables final : public structures::Structure,
                     public structures::Movable,
                     public structures::Digested {
 public:
  /// The number of the operation in commands.
  [[nodiscard]] static std::size_t number(std::size_t table, TableOperation operation) {
    return table * kOperations + static_cast<std::size_t>(operation);
  }

  [[nodiscard]] static std::size_t table_of(std::size_t number) { return number / kOperations; }

  /// Whether the operation with this number deletes a row.
  [[nodiscard]] static bool deletes(std::size_t number) {
    return static_cast<TableOperation>(number % kOperations) == TableOperation::kDelete;
  }

  explicit Tables(const TableList& tables);

  Reply apply(const structures::Command& command) override;

  [[nodiscard]] std::uint64_t digest() const override { return digest_; }

  [[nodiscard]] std::unique_ptr<structures::Structure> copy() const override {
    return std::make_unique<Tables>(*this);
  }

  /// The size of the rows that did not exist at the start.
  [[nodiscard]] std::uint64_t added_bytes() const;

  [[nodiscard]] std::optional<std::uint64_t> next_key(std::uint64_t key) const override;
  [[nodiscard]] Content data_of(std::uint64_t key) const override;
  void set_data(std::uint64_t key, const Content& data) override;
  [[nodiscard]] std::uint64_t digest_of(std::uint64_t key) const override;

 private:
  static constexpr std::size_t kOperations = 5;

  struct Row {
    std::uint64_t value = 0;
    std::uint32_t version = 0;  // number of changes
    bool exists = false;
  };

  /// A changed key in one table.
  struct KeyRows {
    Row row;
    structures::SortedIds list;
  };

  /// By table; nothing where the key is as at the start.
  using KeyContent = std::vector<std::optional<KeyRows>>;

  struct Table {
    std::string name;
    TableKeys keys;
    algorithms::IdSlots changed;              // keys of rows that are no longer as at the start
    std::vector<Row> rows;                    // by slot
    std::deque<structures::SortedIds> lists;  // by slot, of a sorted table: the values
  };

  [[nodiscard]] static Row at_start(const Table& table, std::uint64_t key);
  [[nodiscard]] static Row find(const Table& table, std::uint64_t key);
  std::uint32_t add_changed(Table& table, std::uint64_t key);
  void put(Table& table, std::uint64_t key, Row row);
  [[nodiscard]] static Reply reply_of(const Table& table, const Row& row);
  [[nodiscard]] Reply replace(Table& table, std::uint64_t key, std::uint64_t value, bool exists);
  [[nodiscard]] Table& find_table(const std::string& name, Table& present);
  [[nodiscard]] Reply change_all(Table& present, const std::vector<structures::Change>& changes);
  [[nodiscard]] Reply apply_sorted(Table& table,
                                   TableOperation operation,
                                   const structures::Command& command);
  [[nodiscard]] structures::SortedIds& list_of(Table& table, std::uint64_t key);
  [[nodiscard]] static structures::List scan(const Table& table,
                                             std::uint64_t key,
                                             std::size_t first);
  [[nodiscard]] static structures::List scan_start(const Table& table, std::uint64_t key);
  [[nodiscard]] static std::uint64_t digest_of(const std::optional<KeyRows>& rows);

  std::vector<Table> tables_;
  std::uint64_t digest_ = 0;  // of all changes
  /// All changed keys. Only a move of rows needs their order, so the first one creates it.
  mutable std::optional<structures::SortedIds> order_;
};

}  // namespace napkin::components
