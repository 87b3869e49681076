#include "models/components/sql/tables.h"

#include <algorithm>
#include <utility>

#include "models/algorithms/hash/mix.h"
#include "sim/component/simulator_limit.h"

namespace napkin::components {

using algorithms::IdSlots;
using structures::Change;
using structures::Command;
using structures::List;

void declare(Declaration<TableKeys>& keys) {
  keys.about("A table: a key and a number for each row");
  keys.count("rows", &TableKeys::rows)
      .scales_as(Scaling::kAmount)
      .at_most("1T")
      .otherwise("0")
      .help("the keys below this number have a row from the start, which costs no memory")
      .given()
      .lumps(Lumping::kSteady);
  keys.integer("start", &TableKeys::start)
      .at_least(0)
      .at_most("1T")
      .otherwise("0")
      .help("value of these rows")
      .design();
  keys.bytes("bytes", &TableKeys::bytes)
      .at_most("1GB")
      .otherwise("200B")
      .help("size of a row: in replies, in the log and in copies")
      .given()
      .lumps(Lumping::kSteady);
  keys.boolean("sorted", &TableKeys::sorted)
      .otherwise("false")
      .help(
          "a key has many rows, in the order of their values, such as the orders of a user; scan "
          "returns them, the largest value first")
      .design();
}

double start_bytes_of(const TableList& tables) {
  double bytes = 0;
  for (const auto& [name, table] : tables) {
    bytes += static_cast<double>(table.rows) * static_cast<double>(table.bytes);
  }
  return bytes;
}

std::vector<TableOperationInfo> operations_of(const TableKeys& table) {
  return {{TableOperation::kRead, "read", false},
          {TableOperation::kWrite, "write"},
          {TableOperation::kDelete, "delete"},
          table.sorted ? TableOperationInfo{TableOperation::kScan, "scan", false}
                       : TableOperationInfo{TableOperation::kTransaction, "transaction"}};
}

std::string operation_name(const TableOperationInfo& operation,
                           const TableList& tables,
                           std::size_t table) {
  std::string name(operation.name);
  return table == 0 ? name : name + "_" + tables[table].first;
}

Tables::Tables(const TableList& tables) {
  for (const auto& [name, keys] : tables) {
    tables_.push_back({.name = name, .keys = keys, .changed = {}, .rows = {}, .lists = {}});
  }
}

Reply Tables::apply(const Command& command) {
  Table& table = tables_[command.operation / kOperations];
  const auto operation = static_cast<TableOperation>(command.operation % kOperations);
  if (table.keys.sorted) {
    return apply_sorted(table, operation, command);
  }
  switch (operation) {
    case TableOperation::kRead:
      return reply_of(table, find(table, command.key));
    case TableOperation::kWrite:
      return replace(table, command.key, command.value, true);
    case TableOperation::kDelete:
      return find(table, command.key).exists ? replace(table, command.key, 0, false)
                                             : Reply::failed(Status::kNotFound);
    default:
      return change_all(table, command.arguments().changes);
  }
}

Tables::Row Tables::at_start(const Table& table, std::uint64_t key) {
  return {.value = static_cast<std::uint64_t>(table.keys.start),
          .exists = key < static_cast<std::uint64_t>(table.keys.rows)};
}

Tables::Row Tables::find(const Table& table, std::uint64_t key) {
  const std::uint32_t slot = table.changed.find(key);
  return slot == IdSlots::kNone ? at_start(table, key) : table.rows[slot];
}

/// The slot of a key that is no longer as at the start.
std::uint32_t Tables::add_changed(Table& table, std::uint64_t key) {
  const std::uint32_t slot = table.changed.insert(key);
  if (order_) [[unlikely]] {
    order_->insert(key);
  }
  const std::size_t needed = table.keys.sorted ? table.lists.size() : table.rows.size();
  if (slot >= needed) {
    table.keys.sorted ? table.lists.resize(slot + 1) : table.rows.resize(slot + 1);
  }
  return slot;
}

void Tables::put(Table& table, std::uint64_t key, Row row) {
  table.rows[add_changed(table, key)] = row;
  digest_ = algorithms::mix64(digest_, algorithms::mix64(key, row.value) + row.exists);
}

Reply Tables::reply_of(const Table& table, const Row& row) {
  return {.status = row.exists ? Status::kOk : Status::kNotFound,
          .bytes = static_cast<std::uint32_t>(row.exists ? table.keys.bytes : 0),
          .value = row.value,
          .version = row.version};
}

Reply Tables::replace(Table& table, std::uint64_t key, std::uint64_t value, bool exists) {
  const Row row{.value = value, .version = find(table, key).version + 1, .exists = exists};
  put(table, key, row);
  return {.value = row.value, .version = row.version};
}

Tables::Table& Tables::find_table(const std::string& name, Table& present) {
  const auto found = std::ranges::find(tables_, name, &Table::name);
  return name.empty() || found == tables_.end() ? present : *found;
}

/// Changes all rows or none. Later changes see the earlier ones. A sorted table gets further rows.
Reply Tables::change_all(Table& present, const std::vector<Change>& changes) {
  struct Changed {
    Table* table;
    std::uint64_t key;
    Row row;
  };

  std::vector<Changed> changed;
  const auto current = [&](const Table& table, std::uint64_t key) {
    const auto last = std::find_if(changed.rbegin(), changed.rend(), [&](const Changed& one) {
      return one.table == &table && one.key == key;
    });
    return last == changed.rend() ? find(table, key) : last->row;
  };
  for (const Change& change : changes) {
    Table& table = find_table(change.table, present);
    const Row row = table.keys.sorted ? Row() : current(table, change.key);
    if (!row.exists && !change.value) {
      return Reply::failed(Status::kNotFound);
    }
    const std::uint64_t value =
        change.value.value_or(row.value + static_cast<std::uint64_t>(change.add));
    const std::int64_t lowest = std::max<std::int64_t>(change.at_least.value_or(0), 0);
    const bool has_lowest = !change.value || change.at_least;  // a new value may be any id
    const bool is_too_low = has_lowest && static_cast<std::int64_t>(value) < lowest;
    if (is_too_low || change.if_version.value_or(row.version) != row.version) {
      return Reply::failed(Status::kConflict);
    }
    changed.push_back(
        {&table, change.key, {.value = value, .version = row.version + 1, .exists = true}});
  }
  for (const auto& [table, key, row] : changed) {
    if (table->keys.sorted) {
      (void)apply_sorted(*table, TableOperation::kWrite, {.key = key, .value = row.value});
    } else {
      put(*table, key, row);
    }
  }
  return {.value = changed.size()};
}

/// A row is a key with a value. Writing it again changes nothing.
Reply Tables::apply_sorted(Table& table, TableOperation operation, const Command& command) {
  if (operation == TableOperation::kRead) {
    const List newest = scan(table, command.key, 1);
    return newest.empty() ? Reply::failed(Status::kNotFound)
                          : reply_of(table, {.value = newest.front(), .exists = true});
  }
  if (operation == TableOperation::kScan) {
    const std::size_t first = command.arguments().first;
    Reply reply = structures::list_reply(scan(table, command.key, first), first);
    const std::uint64_t bytes = reply.value * static_cast<std::uint64_t>(table.keys.bytes);
    if (bytes > kMessageBytesMax) {
      reach_limit(kMessageBytesLimit);
    }
    reply.bytes = static_cast<std::uint32_t>(std::min(bytes, kMessageBytesMax));
    return reply;
  }
  structures::SortedIds& list = list_of(table, command.key);
  const bool writes = operation == TableOperation::kWrite;
  const bool exists = writes ? !list.insert(command.value) : list.erase(command.value);
  if (writes == exists) {
    return {.status = exists ? Status::kOk : Status::kNotFound, .value = command.value};
  }
  digest_ = algorithms::mix64(digest_, algorithms::mix64(command.key, command.value) + exists);
  return {.value = command.value};
}

structures::SortedIds& Tables::list_of(Table& table, std::uint64_t key) {
  const bool is_new = table.changed.find(key) == IdSlots::kNone;
  structures::SortedIds& list = table.lists[add_changed(table, key)];
  if (is_new) {
    list = {};
    for (const std::uint64_t value : scan_start(table, key)) {
      list.insert(value);
    }
  }
  return list;
}

List Tables::scan_start(const Table& table, std::uint64_t key) {
  const Row row = at_start(table, key);
  return row.exists ? List{row.value} : List{};
}

List Tables::scan(const Table& table, std::uint64_t key, std::size_t first) {
  const std::uint32_t slot = table.changed.find(key);
  if (slot != IdSlots::kNone) {
    return table.lists[slot].largest(first);
  }
  return scan_start(table, key);
}

std::uint64_t Tables::added_bytes() const {
  std::uint64_t bytes = 0;
  for (const Table& table : tables_) {
    table.changed.for_each([&](std::uint64_t key, std::uint32_t slot) {
      const std::uint64_t rows = table.keys.sorted         ? table.lists[slot].size()
                                 : table.rows[slot].exists ? 1
                                                           : 0;
      const std::uint64_t old = rows > 0 && at_start(table, key).exists ? 1 : 0;
      bytes += (rows - old) * static_cast<std::uint64_t>(table.keys.bytes);
    });
  }
  return bytes;
}

std::optional<std::uint64_t> Tables::next_key(std::uint64_t key) const {
  if (!order_) {
    order_.emplace();
    for (const Table& table : tables_) {
      table.changed.for_each([this](std::uint64_t id, std::uint32_t) { order_->insert(id); });
    }
  }
  return order_->first_from(key);
}

Content Tables::data_of(std::uint64_t key) const {
  KeyContent content(tables_.size());
  bool has_changed = false;
  for (std::size_t number = 0; number < tables_.size(); ++number) {
    const Table& table = tables_[number];
    const std::uint32_t slot = table.changed.find(key);
    if (slot != IdSlots::kNone) {
      has_changed = true;
      content[number] = table.keys.sorted ? KeyRows{.row = {}, .list = table.lists[slot]}
                                          : KeyRows{.row = table.rows[slot], .list = {}};
    }
  }
  return has_changed ? Content::of(std::move(content)) : Content();
}

void Tables::set_data(std::uint64_t key, const Content& data) {
  const KeyContent content = data.empty() ? KeyContent(tables_.size()) : data.as<KeyContent>();
  for (std::size_t number = 0; number < tables_.size(); ++number) {
    Table& table = tables_[number];
    const std::optional<KeyRows>& rows = content[number];
    if (!rows) {
      table.changed.erase(key);
    } else if (table.keys.sorted) {
      table.lists[add_changed(table, key)] = rows->list;
    } else {
      table.rows[add_changed(table, key)] = rows->row;
    }
    digest_ = algorithms::mix64(digest_, digest_of(rows));
  }
  if (data.empty() && order_) {
    order_->erase(key);
  }
}

std::uint64_t Tables::digest_of(std::uint64_t key) const {
  const Content data = data_of(key);
  std::uint64_t digest = 0;
  for (const std::optional<KeyRows>& rows : data.empty() ? KeyContent() : data.as<KeyContent>()) {
    digest = algorithms::mix64(digest, digest_of(rows));
  }
  return digest;
}

std::uint64_t Tables::digest_of(const std::optional<KeyRows>& rows) {
  std::uint64_t digest = 0;
  if (rows) {
    digest = algorithms::mix64(rows->row.version, rows->row.value) + rows->row.exists;
    digest += rows->list.digest();
  }
  return digest;
}

}  // namespace napkin::components
