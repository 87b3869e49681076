#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "reports/text/colour.h"

namespace napkin::reports {

/// A text table for a terminal, never wider than requested. Column widths use display widths. If
/// the table is too wide, some columns shrink, and their text continues on further lines.
class Table {
 public:
  enum class Align { kLeft, kRight };

  struct Column {
    std::string heading;
    Align align = Align::kLeft;
    std::size_t width_min = 0;  // minimum width when shrinking (at least 4); 0: never shrinks
    bool is_optional =
        false;  // a narrow terminal omits it, the last one first, before others shrink
  };

  struct Cell {
    std::string text;  // escaped
    Colour colour = Colour::kNone;
  };

  struct Options {
    std::size_t width = 80;
    std::size_t gap = 2;     // spaces between columns
    std::size_t indent = 0;  // spaces before each line
    bool colour = false;
    std::size_t lines_max = 0;  // without headings; further rows become "and 7 more"; 0: no limit
  };

  explicit Table(std::vector<Column> columns);

  /// Requires: one cell per column.
  void add_row(std::vector<Cell> cells);

  /// Adds a line of text below the last row, across all columns. Long notes are wrapped.
  void add_note(std::string text);

  [[nodiscard]] bool empty() const { return rows_.empty(); }

  /// Headings, if any, and rows. Each line ends with a line feed and has no trailing spaces.
  [[nodiscard]] std::string render(const Options& options) const;

  /// The whole table in HTML.
  [[nodiscard]] std::string markup() const;

  /// The whole table in Markdown. A note stands in the second column.
  [[nodiscard]] std::string markdown() const;

 private:
  struct Row {
    std::vector<Cell> cells;
    std::string note;  // instead of cells
  };

  [[nodiscard]] std::vector<std::size_t> widths(const Options& options) const;
  [[nodiscard]] std::string line(const std::vector<Cell>& cells,
                                 const std::vector<std::size_t>& widths,
                                 const Options& options) const;
  [[nodiscard]] std::string lines(std::vector<Cell> cells,
                                  const std::vector<std::size_t>& widths,
                                  const Options& options) const;

  std::vector<Column> columns_;
  std::vector<Row> rows_;
};

}  // namespace napkin::reports
