// Reads tables as people and programs write them.
//
// TextLines undoes compression and encoding. TableReader splits the text into cells (RFC 4180) and
// finds the separator and the decimal mark. HeadedTable finds the header. The readers of requests,
// rates and values give the columns their meaning. A file with two readings is never guessed: the
// message names the key of TableOptions that settles it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <istream>
#include <string>
#include <string_view>
#include <vector>

#include "sim/table/table_mistake.h"
#include "sim/table/text_lines.h"

namespace napkin {

struct TableCell {
  std::string text;          ///< without quotes and surrounding spaces
  std::uint32_t column = 1;  ///< of the first byte in the line, from 1
};

struct TableRow {
  std::uint32_t line = 0;
  std::vector<TableCell> cells;
  bool is_comment = false;  ///< the line starts with `#`, which the first cell does not contain

  /// The text of a cell; empty beyond the last cell.
  [[nodiscard]] std::string_view at(std::size_t index) const;

  /// The number of cells up to the last one that is not empty.
  [[nodiscard]] std::size_t width() const;

  [[nodiscard]] std::size_t filled_cells() const;

  /// Throws unless the cell is UTF-8. Only the cells that a reader uses have to be.
  void require_text(std::size_t index) const;

  /// If the cell is not UTF-8, the mistake says that instead.
  [[nodiscard]] TableMistake mistake(std::size_t index,
                                     std::string message,
                                     std::string hint = {}) const;
};

/// Streams the rows of a table that is separated by commas, semicolons, tabs or bars. Skips empty
/// rows. Throws TableMistake.
class TableReader final {
 public:
  /// `decimal` is "point", "comma", or empty to derive the decimal mark from the first rows.
  /// Requires: `input` can seek, and outlives the reader.
  explicit TableReader(std::istream& input, std::string_view decimal = {});

  /// The first 200 rows that are not comments, and the comments between them.
  [[nodiscard]] const std::vector<TableRow>& sample() const { return sample_; }

  /// Reads the next row, which may be a comment; false at the end of the file.
  bool next(TableRow& row);

  void rewind() { lines_.rewind(); }

  /// By default, a `#` after a space may start a comment at the end of a row.
  void keep_number_signs() { has_trailing_comments_ = false; }

  /// A cell with its leading number in plain form: `1.234,5 ms` gives `1234.5 ms`. Another text is
  /// returned as it is. Throws if the number has two readings, or if the cell is not UTF-8.
  [[nodiscard]] std::string plain_number(const TableRow& row, std::size_t index) const;

 private:
  void find_separator();
  void find_decimal_mark();
  void split(TableRow& row);
  void read_quoted(std::size_t& at, TableRow& row);
  [[nodiscard]] std::size_t end_of_cell(std::size_t at) const;

  TextLines lines_;
  std::string line_;
  char separator_ = ',';   // a line feed in a table of one column
  char decimal_mark_ = 0;  // 0 if the rows do not show it
  bool has_trailing_comments_ = true;
  std::vector<TableRow> sample_;
};

}  // namespace napkin
