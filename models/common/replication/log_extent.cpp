#include "models/common/replication/log_extent.h"

#include <algorithm>

#include "sim/base/int128.h"

namespace napkin::components {

LogExtent::Mark LogExtent::mark_at(std::uint64_t value, std::uint64_t Mark::* of) const {
  const auto next = std::ranges::upper_bound(marks_, value, {}, of);
  const Mark& before = next[-1];
  if (next == marks_.end()) {
    return before;
  }
  const auto between = [&](auto low, auto high) {
    const Int128 part = (Int128{high} - low) * (value - before.*of) / ((*next).*of - before.*of);
    return static_cast<decltype(low)>(low + part);
  };
  return {between(before.records, next->records),
          between(before.bytes, next->bytes),
          Time{between(before.time.count(), next->time.count())}};
}

void LogExtent::cut(std::uint64_t records) {
  if (records < marks_.back().records) {
    const Mark last = mark_at(records);
    marks_.erase(std::ranges::lower_bound(marks_, records, {}, &Mark::records), marks_.end());
    marks_.push_back(last);
  }
}

std::uint64_t LogExtent::records_in(std::uint64_t bytes) const {
  return mark_at(bytes, &Mark::bytes).records;
}

}  // namespace napkin::components
