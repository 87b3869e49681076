#include "models/common/engines/b_tree_engine.h"

#include <algorithm>

#include "models/algorithms/storage/btree_cost.h"

namespace napkin::components {

using algorithms::BufferPool;
using algorithms::LeafMap;
using algorithms::RowIds;

namespace {

/// From this share of the log on, changed pages are written in the background.
constexpr double kWriteFrom = 0.5;

/// Processes that write pages, as many as InnoDB has.
constexpr int kWriters = 4;

}  // namespace

void declare(Declaration<BTreeKeys>& keys) {
  keys.about("A B-tree: rows in pages, which change in place");
  keys.choice<RowIds>(
          "ids", &BTreeKeys::ids, {{"ordered", RowIds::kOrdered}, {"random", RowIds::kRandom}})
      .otherwise("ordered")
      .help(
          "order of the rows; ordered: by key, so that new ids are at the end, such as those of "
          "snowflake; random: new rows are anywhere, as with UUIDs")
      .design();
  keys.bytes("pool", &BTreeKeys::pool)
      .at_least("1MiB")
      .otherwise("128MiB")
      .role(KeyRole::kMemory)
      .help("buffer pool: memory for the pages that were used last")
      .capacity("busy");
  keys.bytes("page", &BTreeKeys::page)
      .at_least("1KiB")
      .at_most("1MiB")
      .otherwise("16KiB")
      .help("size of a page")
      .design();
  keys.bytes("log", &BTreeKeys::log)
      .at_least("64KiB")
      .otherwise("100MiB")
      .help(
          "size of the log; changed pages are written before it is full, a large log collects more "
          "changes of a page, and makes the restart after a crash longer")
      .setting()
      .more("busy", "the log takes more space")
      .lumps(Lumping::kSteady);
}

/// A page has two rows or more. A longer row is partly on pages of its own, which are left out.
BTreeEngine::Layout BTreeEngine::layout_of(const StoredTable& table, const BTreeKeys& keys) {
  const algorithms::BTreeCost tree({.page_bytes = keys.page,
                                    .row_bytes = std::min(table.row_bytes, keys.page / 3),
                                    .fill_ratio = 1},
                                   table.rows_here());
  return {.rows_per_leaf = tree.rows_per_leaf(), .inner_pages = tree.inner_pages()};
}

BTreeEngine::BTreeEngine(Host& host, const StoredTable& table, const BTreeKeys& keys)
    : BTreeEngine(host, table, keys, layout_of(table, keys)) {}

BTreeEngine::BTreeEngine(Host& host,
                         const StoredTable& table,
                         const BTreeKeys& keys,
                         const Layout& layout)
    : StorageEngine(host, table, keys.ids),
      keys_(keys),
      rows_per_leaf_(layout.rows_per_leaf),
      leaves_({.rows = table.rows_here(), .rows_per_leaf = layout.rows_per_leaf, .ids = keys.ids}),
      pool_(std::max(keys.pool / keys.page, layout.inner_pages + 1) - layout.inner_pages,
            leaves_.pages()) {
  watch_pool(keys.pool / keys.page);
  defer_writes({.after_changes = kWriteFrom * static_cast<double>(keys.log) /
                                 static_cast<double>(record_bytes()),
                .accesses = 1,
                .bytes = 2 * static_cast<double>(keys.page)});
  for (int writer = 0; writer < kWriters; ++writer) {
    host.run_in_background([this] { return write_pages(); });
  }
}

Task<void> BTreeEngine::read(Row row, std::uint64_t rows) {
  if (!is_ready()) [[unlikely]] {
    co_await until_ready();
  }
  ++counts_.reads;
  const std::uint64_t first = leaves_.page_of(place_of(row));
  const std::uint64_t pages = std::min(1 + (rows - 1) / rows_per_leaf_, leaves_.pages());
  for (std::uint64_t page = first; page < first + pages; ++page) {
    // Pages with the next numbers stand for the next leaves. Only existing pages enter the pool.
    const BufferPool::Use use = pool_.use(page % leaves_.pages());
    if (use.evicts_change) {
      co_await write_page();
    }
    if (use.is_missing) {
      count_miss();
      co_await disk().access(keys_.page);
    }
  }
}

Task<void> BTreeEngine::change(Row row) {
  if (!is_ready()) [[unlikely]] {
    co_await until_ready();
  }
  while (log_in_use() >= 1) {
    co_await written_.wait(host().tasks());
  }
  count_change();
  const LeafMap::Insertion rows = leaves_.insert(place_of(row));
  const BufferPool::Use use = pool_.use(rows.page);
  mark_changed(rows.page);
  bool evicts_change = use.evicts_change;
  if (rows.new_page) {
    ++counts_.page_splits;
    evicts_change |= pool_.create(*rows.new_page).evicts_change;
    mark_changed(*rows.new_page);
  }
  log_end_ += record_bytes();
  if (log_in_use() >= kWriteFrom) {
    changed_.notify();
  }
  if (evicts_change) {
    co_await write_page();
  }
  if (use.is_missing) {
    co_await disk().access(keys_.page);
  }
}

double BTreeEngine::log_in_use() {
  const std::uint64_t begin = pool_.oldest_change().value_or(log_end_);
  return static_cast<double>(log_end_ - begin) / static_cast<double>(keys_.log);
}

void BTreeEngine::mark_changed(std::uint64_t page) {
  pool_.change(page, log_end_);
}

/// The first copy goes to a common place on disk, so it takes no access of its own.
Task<void> BTreeEngine::write_page() {
  const std::uint64_t bytes = 2 * keys_.page;
  counts_.bytes_written += static_cast<std::int64_t>(bytes);
  co_await disk().access(bytes);
}

Task<void> BTreeEngine::write_pages() {
  while (true) {
    while (log_in_use() < kWriteFrom) {
      co_await changed_.wait(host().tasks());
    }
    pool_.clean_oldest();
    co_await write_page();
    written_.notify();
  }
}

/// Repeats the changes of the log whose pages are not on disk.
Task<void> BTreeEngine::recover() {
  const std::uint64_t begin = pool_.oldest_change().value_or(log_end_);
  co_await transfer(log_end_ - begin);
  for (std::size_t pages = pool_.crash(); pages > 0; --pages) {
    co_await disk().access(keys_.page);
  }
}

}  // namespace napkin::components
