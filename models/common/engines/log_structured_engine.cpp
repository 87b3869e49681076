#include "models/common/engines/log_structured_engine.h"

#include <algorithm>
#include <utility>

namespace napkin::components {

using algorithms::RowIds;
using algorithms::SortedRuns;

namespace {

constexpr std::uint64_t kBlockBytes = 4096;

/// Level 1 has four memtables, and each further level ten times as much as the one above it.
constexpr std::uint64_t kMemtablesInLevel1 = 4;

/// With this many runs in level 0, changes wait for the compaction.
constexpr std::size_t kNewRunsMax = 12;

}  // namespace

void declare(Declaration<LogStructuredKeys>& keys) {
  keys.about("A log-structured merge tree: sorted runs, which are merged in the background");
  keys.choice<RowIds>("ids",
                      &LogStructuredKeys::ids,
                      {{"ordered", RowIds::kOrdered}, {"random", RowIds::kRandom}})
      .otherwise("ordered")
      .help(
          "order of the rows; ordered: by key, so that new ids are at the end, such as those of "
          "snowflake; random: new rows are anywhere, as with UUIDs")
      .design();
  keys.bytes("pool", &LogStructuredKeys::pool)
      .at_least("1MiB")
      .otherwise("128MiB")
      .role(KeyRole::kMemory)
      .help("memory for the blocks that were used last")
      .capacity("busy");
  keys.bytes("memtable", &LogStructuredKeys::memtable)
      .at_least("64KiB")
      .otherwise("64MiB")
      .role(KeyRole::kMemory)
      .help("new rows in memory; then they are written as a sorted run, and merged later")
      .setting()
      .more("", "new rows take more memory")
      .lumps(Lumping::kSteady);
  keys.boolean("filters", &LogStructuredKeys::filters)
      .otherwise("true")
      .help("each run has a Bloom filter, so that a read finds the run with the row")
      .setting()
      .to("true", "busy", "the filters take memory");
}

LogStructuredEngine::LogStructuredEngine(Host& host,
                                         const StoredTable& table,
                                         const LogStructuredKeys& keys)
    : StorageEngine(host, table, keys.ids),
      runs_({.rows = table.rows_here(),
             .ids = keys.ids,
             .row_bytes = table.row_bytes,
             .memtable_bytes = keys.memtable,
             .block_bytes = kBlockBytes,
             .has_filters = keys.filters,
             .compaction = {.level_1_bytes_max = kMemtablesInLevel1 * keys.memtable}}),
      pool_(keys.pool / kBlockBytes, runs_.first_blocks()) {
  watch_pool(keys.pool / kBlockBytes);
  constexpr double kRewritesOfRow = 10;
  const auto row_bytes = static_cast<double>(table.row_bytes);
  defer_writes(
      {.after_changes = static_cast<double>((kMemtablesInLevel1 + 1) * keys.memtable) / row_bytes,
       .bytes = kRewritesOfRow * row_bytes,
       .in_bursts = true});
  host.run_in_background([this] { return flush(); });
  host.run_in_background([this] { return compact(); });
}

Task<void> LogStructuredEngine::read(Row row, std::uint64_t rows) {
  if (!is_ready()) [[unlikely]] {
    co_await until_ready();
  }
  ++counts_.reads;
  blocks_.clear();
  if (rows == 1) {
    runs_.find(place_of(row), blocks_);
  } else {
    runs_.scan(place_of(row), rows, blocks_);
  }
  std::size_t missing = 0;
  for (const std::uint64_t block : blocks_) {
    if (pool_.use(block).is_missing) {
      count_miss();
      ++missing;
    }
  }
  for (; missing > 0; --missing) {
    co_await disk().access(kBlockBytes);
  }
}

Task<void> LogStructuredEngine::change(Row row) {
  if (!is_ready()) [[unlikely]] {
    co_await until_ready();
  }
  while (runs_.new_runs() >= kNewRunsMax || (runs_.memtable_is_full() && !runs_.can_flush())) {
    co_await progressed_.wait(host().tasks());
  }
  count_change();
  runs_.put(place_of(row));
  start_flush();
}

void LogStructuredEngine::start_flush() {
  if (runs_.memtable_is_full() && runs_.can_flush()) {
    flushing_ = runs_.begin_flush();
    filled_.notify();
  }
}

/// Continues after a crash, because the log still has the changes.
Task<void> LogStructuredEngine::flush() {
  while (true) {
    while (flushing_ == 0) {
      co_await filled_.wait(host().tasks());
    }
    co_await write(flushing_);
    flushing_ = 0;
    runs_.end_flush();
    flushed_.notify();
    progressed_.notify();
    start_flush();
  }
}

Task<void> LogStructuredEngine::compact() {
  while (true) {
    std::optional<SortedRuns::Merge> merge = runs_.begin_compaction();
    if (!merge) {
      co_await flushed_.wait(host().tasks());
      continue;
    }
    co_await transfer(merge->bytes_read);
    co_await write(merge->bytes_written);
    runs_.end_compaction(std::move(*merge));
    progressed_.notify();
  }
}

Task<void> LogStructuredEngine::write(std::uint64_t bytes) {
  counts_.bytes_written += static_cast<std::int64_t>(bytes);
  co_await transfer(bytes);
}

/// Fills the memtable again from the log.
Task<void> LogStructuredEngine::recover() {
  pool_.crash();
  co_await transfer(runs_.unflushed_bytes());
}

}  // namespace napkin::components
