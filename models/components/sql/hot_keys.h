#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/kernel/time.h"

namespace napkin::components {

/// Tells from a sample of the writes without a lock how busy the lock of the hottest key would be.
class HotKeys {
 public:
  /// Counts a write. True if it belongs to the sample. The period is a prime number, so that it
  /// does not follow the steps of a request.
  [[nodiscard]] bool wants_next() { return ++writes_ % kPeriod == 0; }

  /// A write has committed after `taken`. Its mean CPU time is `work`.
  void add(std::uint64_t row, Time arrived, Duration taken, Duration work) {
    // The fastest write has not waited for a core.
    fastest_ = std::min(fastest_, taken);
    hold_ = std::max(fastest_, work);
    first_ = rows_.empty() ? arrived : std::min(first_, arrived);
    last_ = std::max(last_, arrived);
    rows_.push_back(row);
    if (rows_.size() >= kBatch && last_ - first_ >= 1s) {
      busiest_ = busy();
      rows_.clear();
    }
  }

  /// The time for which a write would hold the lock.
  [[nodiscard]] Duration hold() const { return hold_; }

  /// The share of the time, in the worst stretch of the run. It may exceed 1.
  [[nodiscard]] double busy() const {
    constexpr std::int64_t kBeyondChance = 16;
    std::vector<std::uint64_t> rows = rows_;
    std::ranges::sort(rows);
    std::int64_t most = 0;
    for (auto row = rows.begin(); row != rows.end();) {
      const auto next = std::upper_bound(row, rows.end(), *row);
      most = std::max<std::int64_t>(most, next - row);
      row = next;
    }
    const double held = static_cast<double>(most * kPeriod) * to_seconds(hold_);
    const double span = to_seconds(std::max<Duration>(last_ - first_, 1ms));
    return std::max(busiest_, most >= kBeyondChance ? held / span : 0);
  }

 private:
  static constexpr std::int64_t kPeriod = 7;
  static constexpr std::size_t kBatch = 1024;

  std::int64_t writes_ = 0;
  std::vector<std::uint64_t> rows_;
  Time first_{0};
  Time last_{0};
  Duration fastest_ = Duration::max();
  Duration hold_{0};
  double busiest_ = 0;
};

}  // namespace napkin::components
