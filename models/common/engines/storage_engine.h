#pragma once

#include <algorithm>  // min
#include <cstdint>    // int64_t, uint64_t
#include <memory>

#include "models/algorithms/storage/row_order.h"
#include "models/common/engines/deferred_writes.h"
#include "sim/net/host.h"
#include "sim/station/signal.h"

namespace napkin::components {

class PoolTurnover;

/// The rows of a table on one server, for its storage engine.
struct StoredTable {
  std::uint64_t first_key = 0;     ///< smaller keys are on other servers
  std::uint64_t rows = 0;          ///< so many keys from there on exist from the start
  std::uint64_t servers = 1;       ///< that share them
  std::uint64_t copies = 1;        ///< of each row, on different servers
  std::uint64_t row_bytes = 200;   ///< at least 1
  std::uint64_t rows_per_key = 1;  ///< distinct places for the rows of one key

  [[nodiscard]] std::uint64_t rows_here() const { return (rows * copies + servers - 1) / servers; }
};

/// The work of a storage engine since the end of the warm-up.
struct EngineCounts {
  std::int64_t reads = 0;          ///< look-ups and scans
  std::int64_t disk_reads = 0;     ///< disk accesses that they needed
  std::int64_t bytes_changed = 0;  ///< of rows
  std::int64_t bytes_written = 0;  ///< to the disk for them, including the log
  std::int64_t page_splits = 0;

  void add(const EngineCounts& other);
};

/// Keeps the rows of a table on the disk of a server: knows which disk accesses a request needs,
/// and makes it wait for them. The values of the rows are elsewhere. Rows that exist from the start
/// need no memory.
///
/// The server is responsible for the write-ahead log. After a crash, the engine first reads the
/// part of the log whose changes were only in memory.
class StorageEngine : private HostListener {
 public:
  /// A row of a key; `further` is 0 for the first one, see RowOrder.
  struct Row {
    std::uint64_t key = 0;
    std::uint64_t further = 0;
  };

  virtual ~StorageEngine() = default;
  StorageEngine(const StorageEngine&) = delete;
  StorageEngine& operator=(const StorageEngine&) = delete;

  /// Ends when `rows` rows from this one on are in memory.
  [[nodiscard]] virtual Task<void> read(Row row, std::uint64_t rows) = 0;

  /// Adds or changes a row. Ends when the server may write it to its log.
  [[nodiscard]] virtual Task<void> change(Row row) = 0;

  [[nodiscard]] const EngineCounts& counts() const { return counts_; }

  void restart_statistics() { counts_ = {}; }

 protected:
  /// Of a record in the log, in addition to the row.
  static constexpr std::uint64_t kRecordOverhead = 40;

  /// Requires: `host` has a disk.
  StorageEngine(Host& host, const StoredTable& table, algorithms::RowIds ids);

  [[nodiscard]] Host& host() const { return host_; }

  [[nodiscard]] Disk& disk() const { return *host_.disk(); }

  [[nodiscard]] std::uint64_t place_of(Row row) const {
    return order_.place_of(row.key - std::min(row.key, table_.first_key), row.further);
  }

  [[nodiscard]] std::uint64_t record_bytes() const { return table_.row_bytes + kRecordOverhead; }

  /// The engine begins to rewrite its data after so many changes. Each change then needs these
  /// accesses and bytes of the disk.
  struct Rewriting {
    double after_changes = 1;
    double accesses = 0;
    double bytes = 0;
    bool in_bursts = false;
  };

  /// Each engine calls it once, before its first change.
  void defer_writes(const Rewriting& rewriting);

  void count_change();

  /// Each engine calls it once, before its first read.
  void watch_pool(std::uint64_t pages);

  /// A read has not found its page in the pool.
  void count_miss();

  /// Moves `bytes` from or to neighbouring blocks. Other accesses take turns with the parts.
  [[nodiscard]] Task<void> transfer(std::uint64_t bytes);

  /// False until the recovery after a crash has ended.
  [[nodiscard]] bool is_ready() const { return is_ready_; }

  [[nodiscard]] Task<void> until_ready();

  /// Reads the data that the recovery after a crash needs.
  [[nodiscard]] virtual Task<void> recover() = 0;

  EngineCounts counts_;

 private:
  [[nodiscard]] Task<void> restart();

  void host_crashed(DiskFate disk) override;
  void host_restarted() override;

  Host& host_;
  StoredTable table_;
  algorithms::RowOrder order_;
  std::uint64_t part_bytes_;  // of a transfer
  std::shared_ptr<DeferredWrites> deferred_;
  std::shared_ptr<PoolTurnover> turnover_;
  bool is_ready_ = true;
  Signal ready_;
};

}  // namespace napkin::components
