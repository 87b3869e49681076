#pragma once

#include <cstddef>
#include <istream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/quantity.h"
#include "sim/table/table_reader.h"

namespace napkin {

/// The heading of a column, split into its name and its unit.
struct Heading {
  std::string name;  ///< only the letters and digits, in lower case: `Time (ms)` gives `time`
  std::string unit;  ///< a unit of the wanted kind; empty if the heading has none
};

/// Finds the unit in `latency (ms)`, `latency_ms`, `latencyMs`, `Requests/s` and the like.
[[nodiscard]] Heading read_heading(std::string_view text, QuantityKind kind);

/// Whether a text matches a pattern in which `*` stands for any text. Ignores the letter case.
[[nodiscard]] bool matches_pattern(std::string_view text, std::string_view pattern);

/// Whether a cell has no value: it is empty, `NaN`, `null`, `N/A` or the like.
[[nodiscard]] bool is_missing(std::string_view cell);

/// A table of recorded numbers or times, with an optional title and an optional header above its
/// rows. Throws TableMistake.
class HeadedTable final {
 public:
  /// `known_names` are the names of columns that mark a row as the header, separated by spaces.
  HeadedTable(std::istream& input, std::string_view decimal, std::string_view known_names);

  [[nodiscard]] bool has_header() const { return !header_.cells.empty(); }

  /// Without cells if the table has no header.
  [[nodiscard]] const TableRow& header() const { return header_; }

  /// The first rows below the header; at least one.
  [[nodiscard]] const std::vector<TableRow>& sample() const { return sample_; }

  /// The first column that is not empty.
  [[nodiscard]] std::size_t first_column() const;

  /// The column with the first of these names that the header has. The names are separated by
  /// spaces, and the heading may also have a unit of `kind`. Throws if two columns have the name.
  [[nodiscard]] std::optional<std::size_t> find(std::string_view names,
                                                QuantityKind kind = QuantityKind::kRatio) const;

  /// The columns that the scenario names under `key`: by heading, by pattern, or by number from 1.
  /// Throws if there is none.
  [[nodiscard]] std::vector<std::size_t> named(std::string_view key, std::string_view name) const;

  /// The same for exactly one column.
  [[nodiscard]] std::size_t only_named(std::string_view key, std::string_view name) const;

  /// The columns whose first values are numbers, with or without a unit.
  [[nodiscard]] std::vector<std::size_t> number_columns() const;

  /// The headings of these columns for a message, or their numbers.
  [[nodiscard]] std::string list(const std::vector<std::size_t>& columns) const;

  /// Reads the next row of values; false at the end of the file.
  bool next(TableRow& row);

  void rewind() { reader_.rewind(); }

  /// The heading must be UTF-8 too, because it may have the unit.
  [[nodiscard]] std::string plain_number(const TableRow& row, std::size_t index) const {
    if (!is_header_utf8_) {
      header_.require_text(index);
    }
    return reader_.plain_number(row, index);
  }

 private:
  void find_header(std::string_view known_names);
  [[nodiscard]] bool is_value_row(const TableRow& row) const;

  TableReader reader_;
  TableRow header_;
  bool is_header_utf8_ = true;
  std::uint32_t last_heading_line_ = 0;  // of the title, the header and a row of units
  std::vector<TableRow> sample_;
};

}  // namespace napkin
