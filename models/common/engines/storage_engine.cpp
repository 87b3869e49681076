#include "models/common/engines/storage_engine.h"

#include <algorithm>

#include "models/common/engines/pool_turnover.h"

namespace napkin::components {

namespace {

const std::optional<DiskOptions>& disk_options_of(const Host& host) {
  return host.options().disk || host.machine() == nullptr ? host.options().disk
                                                          : host.machine()->options().disk;
}

/// The size of one part of a long transfer. The disk spends four fifths of the time on transferring
/// a part, and the rest on its access latency.
std::uint64_t part_bytes_of(const Host& host) {
  constexpr double kLeast = 65'536;
  const std::optional<DiskOptions>& disk = disk_options_of(host);
  const double in_latency = disk ? to_seconds(disk->latency) * disk->bytes_per_second : 0;
  return static_cast<std::uint64_t>(std::max(kLeast, 4 * in_latency));
}

}  // namespace

void EngineCounts::add(const EngineCounts& other) {
  reads += other.reads;
  disk_reads += other.disk_reads;
  bytes_changed += other.bytes_changed;
  bytes_written += other.bytes_written;
  page_splits += other.page_splits;
}

StorageEngine::StorageEngine(Host& host, const StoredTable& table, algorithms::RowIds ids)
    : host_(host),
      table_(table),
      order_(table.rows, ids, table.rows_per_key),
      part_bytes_(part_bytes_of(host)) {
  host.add_listener(*this);
}

void StorageEngine::defer_writes(const Rewriting& rewriting) {
  const DiskOptions disk = disk_options_of(host_).value_or(DiskOptions::memory());
  // A disk with credits makes only the accesses of its baseline in the long run.
  const double access =
      std::max(to_seconds(disk.latency), disk.credits ? 1 / disk.credits->baseline : 0);
  const double seconds = rewriting.accesses * access +
                         (disk.bytes_per_second > 0 ? rewriting.bytes / disk.bytes_per_second : 0);
  deferred_ = std::make_shared<DeferredWrites>(
      DeferredWrites::Options{rewriting.after_changes, seconds, rewriting.in_bursts},
      host_.kernel().now());
  host_.resources().push_back(deferred_);
}

void StorageEngine::watch_pool(std::uint64_t pages) {
  turnover_ = std::make_shared<PoolTurnover>(pages);
  host_.resources().push_back(turnover_);
}

void StorageEngine::count_miss() {
  ++counts_.disk_reads;
  turnover_->count_miss(host_.kernel().now());
}

void StorageEngine::count_change() {
  deferred_->count_change();
  counts_.bytes_changed += static_cast<std::int64_t>(table_.row_bytes);
  counts_.bytes_written += static_cast<std::int64_t>(record_bytes());
}

Task<void> StorageEngine::transfer(std::uint64_t bytes) {
  for (std::uint64_t rest = bytes; rest > 0;) {
    const std::uint64_t part = std::min(rest, part_bytes_);
    rest -= part;
    co_await disk().access(part);
  }
}

Task<void> StorageEngine::until_ready() {
  while (!is_ready_) {
    co_await ready_.wait(host_.tasks());
  }
}

void StorageEngine::host_crashed(DiskFate) {
  turnover_->restart();
  is_ready_ = false;
}

void StorageEngine::host_restarted() {
  host_.tasks().spawn(restart());
}

Task<void> StorageEngine::restart() {
  co_await recover();
  is_ready_ = true;
  ready_.notify();
}

}  // namespace napkin::components
