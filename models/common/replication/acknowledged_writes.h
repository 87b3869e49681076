#pragma once

#include <algorithm>
#include <cstdint>  // uint64_t
#include <vector>   // vector

#include "models/common/replication/member_log.h"
#include "sim/kernel/time.h"

namespace napkin::components {

/// For reports: the writes of a primary in one term whose acknowledgements reached their callers.
class AcknowledgedWrites {
 public:
  using Position = algorithms::LogPosition;

  explicit AcknowledgedWrites(std::uint64_t term) : term_(term) {}

  /// The primary acknowledges the record that ends at `position`.
  void add(Position position, Time now);
  /// The acknowledgement of an added record has reached no caller.
  void withdraw(Position position);

  [[nodiscard]] std::uint64_t term() const { return term_; }

  [[nodiscard]] bool empty() const { return end_ - begin_ == unheard_.size(); }

  /// Their mean rate, over at least a second.
  [[nodiscard]] double per_second() const {
    return static_cast<double>(end_ - begin_) / std::max(to_seconds(last_ - first_), 1.0);
  }

  /// The times of the first and the last `add`.
  [[nodiscard]] Time first() const { return first_; }

  [[nodiscard]] Time last() const { return last_; }

  /// The number of these writes that `log` does not have.
  [[nodiscard]] std::uint64_t missing_in(const MemberLog& log) const;
  /// The number of them that `log` has, but a restore has undone.
  [[nodiscard]] std::uint64_t undone_in(const MemberLog& log) const;

 private:
  std::uint64_t term_;
  Position begin_;  // the writes are the records after it, up to `end_`
  Position end_;
  std::vector<std::uint64_t> unheard_;  // the exceptions, in ascending order
  Time first_{0};
  Time last_{0};
};

}  // namespace napkin::components
