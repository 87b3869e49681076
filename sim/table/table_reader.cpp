#include "sim/table/table_reader.h"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "sim/base/decimal.h"
#include "sim/base/encoding.h"
#include "sim/base/text.h"

namespace napkin {
namespace {

constexpr std::size_t kSampleRows = 200;
constexpr std::size_t kSampleCellsMax = 500'000;
constexpr std::size_t kCellsMax = 10'000;
constexpr std::string_view kSeparators = ",;\t|";
constexpr std::string_view kDeclaration = "sep=";  // the first line of a file for Excel

bool declares_separator(std::string_view line) {
  return line.starts_with(kDeclaration) && line.size() == kDeclaration.size() + 1;
}

bool is_blank(char letter) {
  return letter == ' ' || letter == '\t';
}

/// The separators of a line outside quotes and brackets, in order. A comma between two digits may
/// be a decimal comma, and a tab beside a comma or a semicolon only aligns the text.
std::string separators_in(std::string_view line) {
  std::string found;
  bool is_quoted = false;
  int depth = 0;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const char letter = line[at];
    const char before = at > 0 ? line[at - 1] : ',';
    const char after = at + 1 < line.size() ? line[at + 1] : ' ';
    is_quoted = is_quoted != (letter == '"');
    if (is_quoted) {
      continue;
    }
    if (letter == '#' && is_blank(before) && is_blank(after)) {
      break;
    }
    depth += letter == '(' || letter == '{'                  ? 1
             : (letter == ')' || letter == '}') && depth > 0 ? -1
                                                             : 0;
    const bool is_decimal = letter == ',' && is_digit(before) && is_digit(after);
    const bool aligns = letter == '\t' && (before == ',' || before == ';' || before == '\t' ||
                                           after == ',' || after == ';');
    if (depth == 0 && !is_decimal && !aligns && kSeparators.find(letter) != kSeparators.npos) {
      found += letter;
    }
  }
  return found;
}

/// Whether the text behind a number may be its exponent or its unit, and not the rest of a date.
bool may_be_unit(std::string_view rest) {
  rest = without_spaces(rest);
  return rest.empty() || (!is_digit(rest.front()) && rest.find_first_of(":,.") == rest.npos);
}

}  // namespace

std::string_view TableRow::at(std::size_t index) const {
  return index < cells.size() ? std::string_view(cells[index].text) : std::string_view();
}

std::size_t TableRow::width() const {
  std::size_t width = cells.size();
  while (width > 0 && cells[width - 1].text.empty()) {
    --width;
  }
  return width;
}

std::size_t TableRow::filled_cells() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(cells, [](const TableCell& cell) { return !cell.text.empty(); }));
}

void TableRow::require_text(std::size_t index) const {
  if (index < cells.size()) {
    require_utf8(cells[index].text, line, cells[index].column);
  }
}

TableMistake TableRow::mistake(std::size_t index, std::string message, std::string hint) const {
  if (const std::size_t byte = find_not_utf8(at(index)); byte != std::string_view::npos) {
    message = not_utf8_message(at(index)[byte]);
    hint = kSaveAsUtf8;
  }
  return {
      line, index < cells.size() ? cells[index].column : 1, std::move(message), std::move(hint)};
}

TableReader::TableReader(std::istream& input, std::string_view decimal) : lines_(input) {
  find_separator();
  rewind();
  std::size_t rows = 0;
  std::size_t cells = 0;
  for (TableRow row; rows < kSampleRows && cells < kSampleCellsMax && next(row);) {
    rows += row.is_comment ? 0 : 1;
    for (const TableCell& cell : row.cells) {
      cells += 1 + cell.text.size() / sizeof(TableCell);
    }
    sample_.push_back(row);
  }
  rewind();
  if (decimal.empty()) {
    find_decimal_mark();
  } else {
    decimal_mark_ = decimal == "comma" ? ',' : '.';
  }
}

/// Each line votes for its separators, and most for the first one.
void TableReader::find_separator() {
  std::array<std::size_t, kSeparators.size()> votes{};
  std::size_t rows = 0;
  bool is_one_column = false;
  while (rows < kSampleRows && lines_.next(line_)) {
    const std::string_view text = trimmed(line_);
    if (lines_.number() == 1 && declares_separator(line_)) {
      separator_ = line_.back();
      return;
    }
    if (text.empty() || text.starts_with('#')) {
      continue;
    }
    const std::string found = separators_in(line_);
    for (std::size_t index = 0; index < votes.size(); ++index) {
      const std::size_t first = found.find(kSeparators[index]);
      votes[index] += first == 0 ? 3U : first != std::string::npos ? 2U : 0U;
    }
    const std::string_view unit = split_number(text).rest;
    is_one_column =
        is_one_column || text.find(',') == text.npos || (!unit.empty() && may_be_unit(unit));
    ++rows;
  }
  const auto best = std::ranges::max_element(votes);
  separator_ = *best == 0 && is_one_column
                   ? '\n'
                   : kSeparators[static_cast<std::size_t>(best - votes.begin())];
}

void TableReader::find_decimal_mark() {
  bool has_point = false;
  bool has_comma = false;
  for (const TableRow& row : sample_) {
    for (const TableCell& cell : row.cells) {
      const WrittenNumber number = split_number(cell.text);
      if (!row.is_comment && may_be_unit(number.rest)) {
        has_point = has_point ||
                    (number.with_comma.empty() && number.with_point.find('.') != std::string::npos);
        has_comma = has_comma ||
                    (number.with_point.empty() && number.with_comma.find('.') != std::string::npos);
      }
    }
  }
  decimal_mark_ = has_point == has_comma ? '\0' : has_point ? '.' : ',';
}

std::string TableReader::plain_number(const TableRow& row, std::size_t index) const {
  row.require_text(index);
  const std::string_view text = row.at(index);
  WrittenNumber number = split_number(text);
  if ((number.with_point.empty() && number.with_comma.empty()) || !may_be_unit(number.rest)) {
    return std::string(text);
  }
  const bool has_two_readings = !number.with_point.empty() && !number.with_comma.empty() &&
                                number.with_point != number.with_comma;
  // Semicolons are the separator of countries with a decimal comma, where 1.500 may be 1500.
  if (has_two_readings && decimal_mark_ == 0 &&
      (separator_ == ';' || text.find(',') != text.npos)) {
    throw row.mistake(
        index,
        fmt::format(
            "this number is ambiguous: it may mean {} or {}", number.with_point, number.with_comma),
        "write {file: FILE, decimal: point} or {file: FILE, decimal: comma}");
  }
  const bool takes_comma = number.with_point.empty() || (has_two_readings && decimal_mark_ == ',');
  return std::move((takes_comma ? number.with_comma : number.with_point).append(number.rest));
}

bool TableReader::next(TableRow& row) {
  while (lines_.next(line_)) {
    if (lines_.number() > 1 || !declares_separator(line_)) {
      split(row);
      if (row.width() > 0) {
        return true;
      }
    }
  }
  return false;
}

/// The position of the next separator, of a comment, or of the end of the line. `USER#7` and
/// `run #1` are text, while `17 # hot` and `17 #hot` end with a comment.
std::size_t TableReader::end_of_cell(std::size_t at) const {
  const std::string_view line = line_;
  const std::size_t end = std::min(line.find(separator_, at), line.size());
  for (std::size_t sign = at; has_trailing_comments_ && sign < end; ++sign) {
    if (line[sign] != '#' || sign == 0 || !is_blank(line[sign - 1])) {
      continue;
    }
    const char after = sign + 1 < line.size() ? line[sign + 1] : ' ';
    if (is_blank(after) || (sign > at && end == line.size() && !is_digit(after))) {
      return sign;
    }
  }
  return end;
}

/// Reads from an opening quotation mark to the closing one, which may be in a later line.
void TableReader::read_quoted(std::size_t& at, TableRow& row) {
  std::string& text = row.cells.back().text;
  for (++at;;) {
    const std::size_t end = std::min(line_.find('"', at), line_.size());
    text.append(line_, at, end - at);
    if (end < line_.size()) {
      at = end + 1;
      if (at == line_.size() || line_[at] != '"') {
        return;
      }
      text += line_[at++];
    } else if (row.is_comment) {
      at = end;
      return;
    } else if (text.size() < TextLines::kLineBytesMax && lines_.next(line_)) {
      text += '\n';
      at = 0;
    } else {
      throw row.mistake(row.cells.size() - 1,
                        "a quotation mark is not closed",
                        "write a quotation mark inside a quoted cell twice");
    }
  }
}

void TableReader::split(TableRow& row) {
  const auto skip_padding = [this](std::size_t at) {
    while (at < line_.size() && is_blank(line_[at]) && line_[at] != separator_) {
      ++at;
    }
    return at;
  };
  std::size_t at = skip_padding(0);
  row.line = lines_.number();
  row.cells.clear();
  row.is_comment = at < line_.size() && line_[at] == '#';
  for (at += row.is_comment ? 1 : 0;; ++at) {
    at = skip_padding(at);
    row.cells.push_back({{}, static_cast<std::uint32_t>(at + 1)});
    if (at < line_.size() && line_[at] == '"') {
      read_quoted(at, row);
    }
    const std::size_t end = end_of_cell(at);
    std::string& text = row.cells.back().text;
    text.append(line_, at, end - at);
    if (const std::string_view bare = without_spaces(text); bare.size() < text.size()) {
      text = std::string(bare);
    }
    at = end;
    if (at == line_.size() || line_[at] != separator_) {
      return;
    }
    if (row.cells.size() == kCellsMax) {
      throw row.mistake(0, "the row has too many cells", "at most 10000");
    }
  }
}

}  // namespace napkin
