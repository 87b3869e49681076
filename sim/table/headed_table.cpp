#include "sim/table/headed_table.h"

#include <algorithm>
#include <iterator>
#include <numeric>

#include <fmt/format.h>

#include "sim/base/decimal.h"
#include "sim/base/encoding.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/table/dates.h"

namespace napkin {
namespace {

constexpr std::size_t kTitleRowsMax = 30;
constexpr std::size_t kListedMax = 12;
constexpr std::size_t kHeadingBytesMax = 30;

std::string letters_of(std::string_view text) {
  std::string name = lower_case(text);
  std::erase_if(name, [](char letter) {
    return static_cast<unsigned char>(letter) < 0x80U && !is_letter(letter) && !is_digit(letter);
  });
  return name;
}

/// The part of a heading before its bytes of another encoding. It shows whether the column is
/// wanted, as with `time (µs)` in Latin-1.
std::string_view readable_start(std::string_view heading) {
  while (find_not_utf8(heading) == 0) {
    heading.remove_prefix(1);
  }
  return heading.substr(0, find_not_utf8(heading));
}

bool starts_with_number(std::string_view text) {
  const WrittenNumber number = split_number(text.substr(text.starts_with('$') ? 1 : 0));
  return !number.with_point.empty() || !number.with_comma.empty();
}

bool is_value(const TableCell& cell) {
  return starts_with_number(cell.text) || read_date(cell.text);
}

bool has_value(const TableRow& row) {
  return std::ranges::any_of(row.cells, is_value);
}

bool starts_with_value(const TableRow& row) {
  const auto first =
      std::ranges::find_if(row.cells, [](const TableCell& cell) { return !cell.text.empty(); });
  return first != row.cells.end() && is_value(*first);
}

/// Whether a row has a known name. The other headings may be numbers, such as `50%` or `200`.
bool has_known_name(const TableRow& row, std::string_view names) {
  const auto is_known = [names](const TableCell& cell) {
    return is_among(read_heading(cell.text, QuantityKind::kDuration).name, names);
  };
  const auto is_date = [](const TableCell& cell) { return read_date(cell.text).has_value(); };
  return !starts_with_value(row) && std::ranges::any_of(row.cells, is_known) &&
         std::ranges::none_of(row.cells, is_date);
}

std::string_view without_brackets(std::string_view text) {
  const bool has_brackets = text.size() > 2 && (text.starts_with('(') || text.starts_with('['));
  return has_brackets ? text.substr(1, text.size() - 2) : text;
}

/// The columns that JMeter writes by default, if `row` is such a result; else no cells. Versions
/// differ after the eighth one.
TableRow jmeter_header_for(const TableRow& row) {
  constexpr std::size_t kEpochDigits = 13;
  constexpr std::size_t kPresentColumns = 17;
  TableRow header{.line = row.line, .cells = {}};
  if (row.at(0).size() != kEpochDigits || !parse_number<std::uint64_t>(row.at(0)) ||
      !parse_number<std::uint64_t>(row.at(1)) || (row.at(7) != "true" && row.at(7) != "false")) {
    return header;
  }
  std::string_view names =
      "timeStamp elapsed label responseCode responseMessage threadName dataType success "
      "failureMessage bytes sentBytes grpThreads allThreads URL Latency IdleTime Connect";
  for (std::size_t index = 0; index < row.cells.size(); ++index) {
    header.cells.push_back({std::string(
        index < 8 || row.cells.size() == kPresentColumns ? take_until(names, " ") : "")});
  }
  return header;
}

bool is_row_of_units(const TableRow& row) {
  return std::ranges::all_of(row.cells, [](const TableCell& cell) {
    return cell.text.empty() || cell.text == "-" ||
           (!is_value(cell) &&
            parse_any_quantity(fmt::format("1 {}", without_brackets(cell.text))));
  });
}

}  // namespace

Heading read_heading(std::string_view text, QuantityKind kind) {
  constexpr std::size_t kUnitBytesMax = 32;
  const bool is_closed = text.ends_with(')') || text.ends_with(']');
  const std::string_view open = text.substr(0, text.size() - (is_closed ? 1 : 0));
  for (std::size_t at = open.size() - std::min(open.size(), kUnitBytesMax); at < open.size();
       ++at) {
    const char before = at == 0 ? ' ' : open[at - 1];
    const bool starts_word = std::string_view(" _-.([").find(before) != text.npos ||
                             open[at] == '/' ||
                             (before >= 'a' && before <= 'z' && open[at] >= 'A' && open[at] <= 'Z');
    std::string unit(open.substr(at));
    std::ranges::replace(unit, '_', ' ');
    // `5m` in `rate(requests[5m])` and the `min` of `latency_min` are no units.
    const bool is_statistic = !is_closed && is_among(lower_case(unit), "m min");
    if (starts_word && (at > 0 || unit.size() > 1) && !is_statistic && unit.front() != ' ' &&
        readings_of(kind, unit).size() == 1) {
      std::string_view name = open.substr(0, at);
      name.remove_suffix(name.ends_with(" in ") || name.ends_with("_in_") ? 4 : 0);
      return {letters_of(at == 0 ? text : name), std::move(unit)};
    }
  }
  return {letters_of(text), {}};
}

bool matches_pattern(std::string_view text, std::string_view pattern) {
  const std::string lower = lower_case(text);
  const std::string wanted = lower_case(pattern);
  const std::size_t last_star = wanted.rfind('*');
  if (last_star == std::string::npos) {
    return lower == wanted;
  }
  std::string_view parts = std::string_view(wanted).substr(0, last_star);
  const std::string_view first = take_until(parts, "*");
  std::size_t at = lower.starts_with(first) ? first.size() : std::string::npos;
  while (at != std::string::npos && !parts.empty()) {
    const std::string_view part = take_until(parts, "*");
    at = lower.find(part, at);
    at += at == std::string::npos ? 0 : part.size();
  }
  return at != std::string::npos && std::string_view(lower).substr(at).ends_with(
                                        std::string_view(wanted).substr(last_star + 1));
}

bool is_missing(std::string_view cell) {
  return cell.empty() || (!is_digit(cell.front()) &&
                          is_among(lower_case(cell), "nan null na n/a #n/a none undefined -"));
}

HeadedTable::HeadedTable(std::istream& input,
                         std::string_view decimal,
                         std::string_view known_names)
    : reader_(input, decimal) {
  find_header(known_names);
  if (!has_header() && !reader_.sample().empty()) {
    if (TableRow implied = jmeter_header_for(reader_.sample().front()); !implied.cells.empty()) {
      header_ = std::move(implied);
    }
  }
  is_header_utf8_ = std::ranges::all_of(header_.cells, [](const TableCell& cell) {
    return find_not_utf8(cell.text) == std::string_view::npos;
  });
  std::ranges::copy_if(reader_.sample(), std::back_inserter(sample_), [this](const TableRow& row) {
    return is_value_row(row);
  });
  if (sample_.empty()) {
    const bool is_text = has_header() && !has_known_name(header_, known_names);
    throw TableMistake{.message =
                           is_text ? "the file has no numbers or times" : "the file has no values"};
  }
  if (has_header() && header_.filled_cells() > 1) {
    reader_.keep_number_signs();
  }
}

/// The header is the last row of names before the values. A title may have values too, such as the
/// date of an export, but then it is narrower than the header or starts with a label.
void HeadedTable::find_header(std::string_view known_names) {
  std::size_t widest_values = 0;
  bool are_labelled = true;
  bool is_known = false;
  std::size_t count = 0;
  const TableRow* comment = nullptr;
  const TableRow* first_values = nullptr;
  for (const TableRow& row : reader_.sample()) {
    if (row.is_comment) {
      comment = first_values == nullptr ? &row : comment;
      continue;
    }
    const bool is_name_row = has_known_name(row, known_names) &&
                             (!is_known || row.filled_cells() > header_.filled_cells());
    const bool is_wide =
        row.filled_cells() > widest_values || (are_labelled && row.filled_cells() == widest_values);
    if (has_header() && first_values == nullptr && !is_name_row && is_row_of_units(row)) {
      for (std::size_t index = 0; index < std::min(row.width(), header_.cells.size()); ++index) {
        header_.cells[index].text +=
            is_missing(row.at(index)) ? "" : fmt::format(" ({})", without_brackets(row.at(index)));
      }
      last_heading_line_ = row.line;
    } else if (is_wide && (is_name_row || (!is_known && !has_value(row) &&
                                           row.filled_cells() >= header_.filled_cells()))) {
      header_ = row;
      last_heading_line_ = row.line;
      is_known = is_name_row;
      first_values = nullptr;
    } else if (is_known || has_value(row)) {
      first_values = first_values == nullptr ? &row : first_values;
      widest_values = std::max(widest_values, row.filled_cells());
      are_labelled = are_labelled && !is_known && !starts_with_value(row);
    }
    if (++count == kTitleRowsMax) {
      break;
    }
  }
  if (first_values == nullptr) {
    return;
  }
  if (header_.filled_cells() == 1 &&
      first_values->filled_cells() > (header_.width() == 1 ? 1U : 2U)) {
    header_.cells.clear();  // a title
  }
  // NumPy and cache traces put the header into a comment. Values with units need no header.
  const bool has_unit = parse_quantity(first_values->at(0), QuantityKind::kDuration).has_value();
  if (!has_header() && comment != nullptr && !has_unit &&
      comment->width() == first_values->width() && has_known_name(*comment, known_names)) {
    header_ = *comment;
  }
}

bool HeadedTable::is_value_row(const TableRow& row) const {
  return !row.is_comment && row.line > last_heading_line_ &&
         !std::ranges::equal(
             row.cells, header_.cells, {}, &TableCell::text, &TableCell::text);  // of a joined file
}

bool HeadedTable::next(TableRow& row) {
  while (reader_.next(row)) {
    if (!is_value_row(row)) {
      continue;
    }
    if (has_header() && row.width() > header_.cells.size()) {
      throw row.mistake(
          header_.cells.size(),
          fmt::format("expected {} values, found {}", header_.cells.size(), row.width()),
          "put a value that contains the separator into double quotes");
    }
    return true;
  }
  return false;
}

std::size_t HeadedTable::first_column() const {
  const auto is_empty = [this](std::size_t index) {
    return std::ranges::all_of(sample_,
                               [index](const TableRow& row) { return row.at(index).empty(); });
  };
  std::size_t index = 0;
  while (is_empty(index)) {
    ++index;
  }
  return index;
}

std::optional<std::size_t> HeadedTable::find(std::string_view names, QuantityKind kind) const {
  std::vector<std::string> headings;
  headings.reserve(header_.cells.size());
  for (const TableCell& cell : header_.cells) {
    headings.push_back(read_heading(readable_start(cell.text), kind).name);
  }
  while (!names.empty()) {
    const std::string_view name = take_until(names, " ");
    const auto first = std::ranges::find(headings, name);
    if (first == headings.end()) {
      continue;
    }
    if (const auto second = std::find(first + 1, headings.end(), name); second != headings.end()) {
      throw header_.mistake(static_cast<std::size_t>(second - headings.begin()),
                            "two columns have the name " + quote(name),
                            "rename one of them");
    }
    const auto index = static_cast<std::size_t>(first - headings.begin());
    header_.require_text(index);
    return index;
  }
  return std::nullopt;
}

std::vector<std::size_t> HeadedTable::named(std::string_view key, std::string_view name) const {
  std::vector<std::size_t> all(has_header() ? header_.cells.size() : sample_.front().width());
  std::iota(all.begin(), all.end(), 0);
  std::vector<std::size_t> found;
  std::ranges::copy_if(all, std::back_inserter(found), [&](std::size_t index) {
    return matches_pattern(header_.at(index), name);
  });
  const std::size_t number = parse_number<std::size_t>(name).value_or(0);
  if (found.empty() && number >= 1 && number <= all.size()) {
    found.push_back(number - 1);
  }
  if (found.empty()) {
    throw header_.mistake(
        0, fmt::format("{}: there is no column {}", key, quote(name)), "one of: " + list(all));
  }
  return found;
}

std::size_t HeadedTable::only_named(std::string_view key, std::string_view name) const {
  const std::vector<std::size_t> found = named(key, name);
  if (found.size() > 1) {
    throw header_.mistake(found[1],
                          fmt::format("{}: several columns match {}", key, quote(name)),
                          "write the number of the column, counted from 1");
  }
  return found.front();
}

std::vector<std::size_t> HeadedTable::number_columns() const {
  std::vector<std::size_t> columns;
  const std::size_t width = has_header() ? header_.cells.size() : sample_.front().width();
  for (std::size_t index = 0; index < width; ++index) {
    const auto first = std::ranges::find_if(
        sample_, [index](const TableRow& row) { return starts_with_number(row.at(index)); });
    const bool is_row_number = index == 0 && has_header() && header_.at(0).empty();  // of pandas
    if (first != sample_.end() && !read_date(first->at(index)) && !is_row_number) {
      header_.require_text(index);  // the caller chooses by the headings
      columns.push_back(index);
    }
  }
  return columns;
}

std::string HeadedTable::list(const std::vector<std::size_t>& columns) const {
  const bool may_quote = header_.filled_cells() > 1 && !number_columns().empty();
  std::string text;
  // The labels of series often differ only near their ends. A pattern names such a column too.
  const std::string_view first = columns.size() > 1 ? header_.at(columns.front()) : "";
  std::size_t common = first.size();
  for (const std::size_t column : columns) {
    header_.require_text(column);
    const auto end = std::ranges::mismatch(first, header_.at(column)).in1;
    common = std::min(common, static_cast<std::size_t>(end - first.begin()));
  }
  common = common < kHeadingBytesMax / 2 ? 0 : first.find_last_of(" ,:={", common - 1) + 1;
  for (std::size_t index = 0; index < std::min(columns.size(), kListedMax); ++index) {
    std::string heading(header_.at(columns[index]).substr(common));
    if (common > 0) {
      heading =
          "*" + (heading.size() < kHeadingBytesMax ? heading
                                                   : heading.substr(0, kHeadingBytesMax - 2) + "*");
    }
    text += index == 0 ? "" : ", ";
    text += may_quote && !heading.empty() ? quote(heading, kHeadingBytesMax)
                                          : std::to_string(columns[index] + 1);
  }
  return columns.size() > kListedMax ? text + ", …" : text;
}

}  // namespace napkin
