#include "reports/text/table.h"

#include <algorithm>
#include <limits>
#include <numeric>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "sim/base/printable.h"
#include "sim/base/terminal_text.h"
#include "sim/base/text.h"

namespace napkin::reports {

namespace {

constexpr std::size_t kNoteIndent = 2;

// Shrinks the widest column that may shrink, until the table fits or no column can shrink further.
void shrink(std::vector<std::size_t>& widths,
            const std::vector<Table::Column>& columns,
            std::size_t available) {
  while (std::accumulate(widths.begin(), widths.end(), std::size_t{0}) > available) {
    std::size_t widest = widths.size();
    for (std::size_t index = 0; index < widths.size(); ++index) {
      const std::size_t least = columns[index].width_min;
      const bool can_shrink = least > 0 && widths[index] > std::max<std::size_t>(least, 4);
      if (can_shrink && (widest == widths.size() || widths[index] > widths[widest])) {
        widest = index;
      }
    }
    if (widest == widths.size()) {
      return;
    }
    --widths[widest];
  }
}

/// The lines of a cell that is wider than its column. Empty if one of its words is too.
std::vector<std::string> folded(const std::string& text, std::size_t width) {
  for (std::string_view rest = text; !rest.empty();) {
    if (columns_of(take_until(rest, " ")) > width) {
      return {};
    }
  }
  std::vector<std::string> lines;
  const std::string wrapped = wrap(text, width);
  for (std::string_view rest = wrapped; !rest.empty();) {
    lines.emplace_back(take_until(rest, "\n"));
  }
  return lines;
}

// Omits notes that consist only of spaces.
std::string note_line(const std::string& note, const Table::Options& options) {
  const std::size_t indent = options.indent + kNoteIndent;
  const std::string text = wrap(note, options.width, indent, indent);
  return text.empty() ? "" : std::string(indent, ' ') + text + "\n";
}

}  // namespace

Table::Table(std::vector<Column> columns) : columns_(std::move(columns)) {}

void Table::add_row(std::vector<Cell> cells) {
  if (cells.size() != columns_.size()) {
    throw std::logic_error("a table row needs one cell per column");
  }
  rows_.push_back({std::move(cells), ""});
}

void Table::add_note(std::string text) {
  rows_.push_back({{}, std::move(text)});
}

std::vector<std::size_t> Table::widths(const Options& options) const {
  std::vector<std::size_t> result;
  for (std::size_t index = 0; index < columns_.size(); ++index) {
    std::size_t width = columns_of(columns_[index].heading);
    for (const Row& row : rows_) {
      if (!row.cells.empty()) {
        width = std::max(width, columns_of(row.cells[index].text));
      }
    }
    result.push_back(width);
  }
  const std::size_t gaps = options.gap * (columns_.size() - 1) + options.indent;
  shrink(result, columns_, options.width > gaps ? options.width - gaps : 0);
  return result;
}

std::string Table::line(const std::vector<Cell>& cells,
                        const std::vector<std::size_t>& widths,
                        const Options& options) const {
  std::string result;
  std::size_t owed = options.indent;  // written only if text follows
  for (std::size_t index = 0; index < cells.size(); ++index) {
    const std::string& text = cells[index].text;
    const std::size_t padding = widths[index] - std::min(columns_of(text), widths[index]);
    const bool is_left = columns_[index].align == Align::kLeft;
    owed += is_left ? 0 : padding;
    if (!text.empty()) {
      result.append(owed, ' ');
      result += coloured(text, cells[index].colour, options.colour);
      owed = 0;
    }
    owed += (is_left ? padding : 0) + options.gap;
  }
  return result + "\n";
}

/// A cell that is too wide continues below itself. If a word would break, the cell gets a line of
/// its own, and the rest of the row follows. Only a text that is wider than two lines is cut.
std::string Table::lines(std::vector<Cell> cells,
                         const std::vector<std::size_t>& widths,
                         const Options& options) const {
  std::string text;
  std::vector<std::vector<Cell>> below;
  std::size_t start = options.indent;
  for (std::size_t index = 0; index < cells.size(); start += widths[index++] + options.gap) {
    if (columns_of(cells[index].text) <= widths[index]) {
      continue;
    }
    const std::string whole = shorten_middle(cells[index].text, 2 * options.width);
    const std::vector<std::string> pieces = folded(whole, widths[index]);
    if (!pieces.empty()) {
      cells[index].text = pieces.front();
      below.resize(std::max(below.size(), pieces.size() - 1), std::vector<Cell>(cells.size()));
      for (std::size_t piece = 1; piece < pieces.size(); ++piece) {
        below[piece - 1][index] = {pieces[piece], cells[index].colour};
      }
      continue;
    }
    std::vector<Cell> left(cells.size());
    std::swap_ranges(
        left.begin(), left.begin() + static_cast<std::ptrdiff_t>(index), cells.begin());
    const bool fits_beside = start + columns_of(whole) <= options.width;
    cells[index].text.clear();
    if (fits_beside) {
      std::vector<std::size_t> wider = widths;
      wider[index] = columns_of(whole);
      left[index] = {whole, cells[index].colour};
      text += line(left, wider, options);
    } else {
      const std::string before = line(left, widths, options);
      text += (before == "\n" ? "" : before) + std::string(options.indent, ' ') +
              wrap(whole, options.width, options.indent + kNoteIndent, options.indent) + "\n";
    }
  }
  const std::string first = line(cells, widths, options);
  text += first == "\n" && !text.empty() ? "" : first;
  for (const std::vector<Cell>& further : below) {
    text += line(further, widths, options);
  }
  return text;
}

std::string Table::render(const Options& options) const {
  Options unlimited = options;
  unlimited.width = std::numeric_limits<std::size_t>::max();
  const auto last =
      std::ranges::find(columns_.rbegin(), columns_.rend(), true, &Column::is_optional);
  if (last != columns_.rend() && widths(options) != widths(unlimited)) {
    const std::ptrdiff_t index = columns_.rend() - last - 1;
    Table narrower = *this;
    narrower.columns_.erase(narrower.columns_.begin() + index);
    for (Row& row : narrower.rows_) {
      if (!row.cells.empty()) {
        row.cells.erase(row.cells.begin() + index);
      }
    }
    return narrower.render(options);
  }
  std::vector<Cell> headings;
  headings.reserve(columns_.size());
  for (const Column& column : columns_) {
    headings.push_back({column.heading, Colour::kBold});
  }
  const std::vector<std::size_t> column_widths = widths(options);
  const bool has_headings =
      std::ranges::any_of(columns_, [](const Column& column) { return !column.heading.empty(); });
  std::string result = has_headings ? lines(headings, column_widths, options) : "";
  std::ptrdiff_t count = 0;
  for (auto row = rows_.begin(); row != rows_.end(); ++row) {
    const std::string text = row->cells.empty() ? note_line(row->note, options)
                                                : lines(row->cells, column_widths, options);
    count += std::ranges::count(text, '\n');
    if (options.lines_max > 0 && count > static_cast<std::ptrdiff_t>(options.lines_max)) {
      const auto left_out =
          std::count_if(row, rows_.end(), [](const Row& rest) { return !rest.cells.empty(); });
      return result + std::string(options.indent, ' ') +
             (left_out == 0 ? "  ...\n" : fmt::format("and {} more\n", left_out));
    }
    result += text;
  }
  return result;
}

}  // namespace napkin::reports
