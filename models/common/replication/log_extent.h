#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "sim/kernel/time.h"

namespace napkin::components {

/// The bytes of a log up to each record, and the time of the record. It is exact at the end of the
/// log and at a mark after each few records, and interpolates between them.
class LogExtent {
 public:
  /// The log now ends after this number of records. Requires: it is not shorter than before.
  void extend(std::uint64_t records, std::uint64_t bytes, Time now) {
    if (marks_.size() == 1 || records - marks_.end()[-2].records > kRecordsApart ||
        now - marks_.end()[-2].time > kTimeApart) {
      marks_.emplace_back();
    }
    marks_.back() = {records, bytes, now};
  }

  /// Removes the records after this number of them.
  void cut(std::uint64_t records);

  [[nodiscard]] std::uint64_t bytes() const { return marks_.back().bytes; }

  [[nodiscard]] std::uint64_t bytes_at(std::uint64_t records) const {
    return records >= marks_.back().records ? bytes() : mark_at(records).bytes;
  }

  [[nodiscard]] Time time_at(std::uint64_t records) const { return mark_at(records).time; }

  /// The records up to that time.
  [[nodiscard]] std::uint64_t records_before(Time time) const {
    const auto next = std::ranges::upper_bound(marks_, time, {}, &Mark::time);
    if (next == marks_.begin() || next == marks_.end()) {
      return next == marks_.end() ? marks_.back().records : 0;
    }
    const double share = to_seconds(time - next[-1].time) / to_seconds(next->time - next[-1].time);
    return next[-1].records + static_cast<std::uint64_t>(
                                  share * static_cast<double>(next->records - next[-1].records));
  }

  /// The number of records that fit into the first `bytes` of the log.
  [[nodiscard]] std::uint64_t records_in(std::uint64_t bytes) const;

 private:
  static constexpr std::uint64_t kRecordsApart = 256;
  static constexpr Duration kTimeApart = 1s;

  struct Mark {
    std::uint64_t records;
    std::uint64_t bytes;
    Time time;
  };

  [[nodiscard]] Mark mark_at(std::uint64_t value, std::uint64_t Mark::* of = &Mark::records) const;

  std::vector<Mark> marks_{Mark{}};
};

}  // namespace napkin::components
