// The CSV results of k6 and JMeter: for a recorded load, and for the load tests of `calibrate`.
#pragma once

#include <cstddef>
#include <optional>

#include "sim/table/headed_table.h"

namespace napkin {

/// k6 writes a row for each metric of a request, and JMeter a further row for each transaction. In
/// a table of another program, each row is a request.
class LoadToolColumns {
 public:
  /// Throws TableMistake.
  explicit LoadToolColumns(const HeadedTable& table);

  /// True if one of the two programs wrote the table.
  [[nodiscard]] bool are_present() const { return are_present_; }

  [[nodiscard]] bool are_of_k6() const { return metric_.has_value(); }

  /// True if the column `bytes` is that of the replies, as in JMeter.
  [[nodiscard]] bool has_bytes_of_replies() const { return has_bytes_of_replies_; }

  /// True for one row of each request.
  [[nodiscard]] bool is_request(const TableRow& row) const;

  /// True for the row of each request that has its latency.
  [[nodiscard]] bool has_latency(const TableRow& row) const;

  /// The column of that latency, in milliseconds.
  [[nodiscard]] std::optional<std::size_t> latency() const { return latency_; }

  [[nodiscard]] bool has_failed(const TableRow& row) const;

 private:
  [[nodiscard]] bool is_transaction(const TableRow& row) const;

  std::optional<std::size_t> metric_;   // of k6
  std::optional<std::size_t> message_;  // of JMeter
  std::optional<std::size_t> latency_;
  std::optional<std::size_t> success_;
  bool are_present_;
  bool has_bytes_of_replies_;
};

}  // namespace napkin
