#pragma once

// A table with a row for each load.

#include <map>
#include <string>
#include <vector>

#include "import/formats/cpu_point.h"
#include "sim/base/quantity.h"
#include "sim/table/headed_table.h"

namespace napkin::traced {

/// `load1` is the name in the heading `load (1/s)`.
inline constexpr std::string_view kLoadNames =
    "load load1 rate rate1 rps qps targetrate offeredload arrivalrate requestrate requests "
    "requestspersecond reqs throughput";

/// A number with its own unit, or with that of its heading. Throws TableMistake, as all below.
[[nodiscard]] double quantity_at(const HeadedTable& table,
                                 const TableRow& row,
                                 std::size_t column,
                                 QuantityKind kind);

[[nodiscard]] std::optional<std::size_t> load_column(const HeadedTable& table);

/// The columns `utilisation(NAME)`, `cores(NAME)`, and `cpu_seconds(NAME)` with `seconds`.
class CpuColumns {
 public:
  explicit CpuColumns(const HeadedTable& table);

  [[nodiscard]] bool empty() const { return columns_.empty(); }

  [[nodiscard]] bool has(std::size_t column) const;

  /// By component.
  [[nodiscard]] std::map<std::string, CpuPoint> read(const TableRow& row, double load) const;

 private:
  struct Column {
    std::size_t index = 0;
    std::string measure;
    std::string component;
  };

  const HeadedTable& table_;
  std::vector<Column> columns_;
  std::optional<std::size_t> seconds_;
};

/// Reads a whole file of these columns. Throws ScenarioError.
[[nodiscard]] std::map<std::string, std::vector<CpuPoint>> read_cpu_table(const std::string& file);

}  // namespace napkin::traced
