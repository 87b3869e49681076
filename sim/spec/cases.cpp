#include "sim/spec/cases.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/json_text.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/spec/case_columns.h"

namespace napkin {

namespace {

constexpr std::size_t kCasesMax = 1000;

class CaseReader {
 public:
  CaseReader(const Node& root, const DataFile& file)
      : file_(file),
        table_(file.input, file.options.decimal),
        header_(read_case_header(table_, root, file)) {}

  std::vector<Case> read() {
    for (TableRow row; table_.next(row);) {
      if (row.line > header_.line && is_row(row)) {
        check_cells(row);
        read_row(row);
      }
    }
    if (cases_.empty()) {
      throw TableMistake{.message = "the table has no rows below its header"};
    }
    return std::move(cases_);
  }

 private:
  using Role = CaseColumn::Role;

  /// `#1` is the name of a case. Another line that starts with `#` is a comment.
  bool is_row(TableRow& row) const {
    const std::vector<CaseColumn>& columns = header_.columns;
    if (!row.is_comment) {
      return true;
    }
    if (columns.size() == 1 || row.cells.size() != columns.size() || row.cells.front().column > 2) {
      return false;
    }
    const bool is_numbered = !row.at(0).empty() && is_digit(row.at(0).front());
    if (is_numbered &&
        (columns.front().role == Role::kName || columns.front().role == Role::kIgnored)) {
      row.cells.front().text.insert(0, "#");
      return true;
    }
    file_.warn(
        "this line is a comment, but looks like a row; quote its first cell, or write a space "
        "after the #",
        row.line);
    return false;
  }

  void check_cells(const TableRow& row) const {
    const std::vector<CaseColumn>& columns = header_.columns;
    std::size_t named = columns.size();
    while (named > 0 && columns[named - 1].header.empty()) {
      --named;
    }
    if (row.cells.size() < named || row.width() > named) {
      throw row.mistake(0,
                        fmt::format("expected {} values, found {}",
                                    named,
                                    row.cells.size() < named ? row.cells.size() : row.width()),
                        "write one value for each column; an empty one is allowed");
    }
    for (std::size_t index = 1; index < named; ++index) {  // the first column may number the rows
      if (columns[index].header.empty() && !row.at(index).empty()) {
        throw row.mistake(index, "this value is in a column without a name");
      }
    }
    if (cases_.size() == kCasesMax) {
      throw row.mistake(0, "the table has too many rows", "write at most 1000");
    }
  }

  /// A quantity with a decimal point and with the unit of its column, or another text as it is.
  [[nodiscard]] std::string value_of(const TableRow& row,
                                     std::size_t index,
                                     std::string text) const {
    if (text == "TRUE" || text == "FALSE") {  // as spreadsheets write them
      return text == "TRUE" ? "true" : "false";
    }
    TableRow cell{.line = row.line, .cells = {{text, row.cells[index].column}}};
    const std::string& unit = header_.columns[index].unit;
    std::string plain = table_.plain_number(cell, 0);
    if (!unit.empty() && parse_number<double>(plain)) {
      return plain + (parse_any_quantity(plain + unit) ? "" : " ") + unit;
    }
    return parse_any_quantity(plain) ? plain : text;
  }

  /// A cell with the expected value of a capacity or a measure: "5ms" or "5ms within 4%".
  void read_expected(const TableRow& row, std::size_t index, const std::string& source, Case& one) {
    const CaseColumn& column = header_.columns[index];
    double within = column.within;
    std::string cell(row.at(index));
    take_within(cell, within, row, index);
    cell = value_of(row, index, std::move(cell));
    const bool is_capacity = column.role == Role::kCapacity;
    const Parsed<Quantity> read =
        is_capacity ? parse_any_quantity(cell) : parse_quantity(cell, column.kind);
    if (!read) {
      throw row.mistake(index, column.header + ": " + read.mistake.message, read.mistake.hint);
    }
    if (!is_capacity) {
      claims_.push_back(fmt::format("{{says: {}, measure: {}, value: {}, within: {}%, from: {}}}",
                                    json_quote(one.name),
                                    json_quote(column.header),
                                    json_quote(cell),
                                    100 * within,
                                    json_quote(source)));
    } else if (one.capacity) {
      throw row.mistake(index, "a row can expect only one capacity", "write another row");
    } else if (read->value > 0) {
      one.capacity = {column.parameter, *read, within};
    } else {
      throw row.mistake(index, column.header + ": expected a value above 0, found " + quote(cell));
    }
  }

  /// Keeps the name, the source and the settings for the rows that continue the case. Returns the
  /// own settings of such a row: ", load 2600/s".
  std::string begin_row(const TableRow& row) {
    const std::vector<CaseColumn>& columns = header_.columns;
    const auto name = std::ranges::find(columns, Role::kName, &CaseColumn::role);
    const bool is_new = name == columns.end() || kept_.empty() ||
                        !row.at(static_cast<std::size_t>(name - columns.begin())).empty();
    if (is_new) {
      kept_.assign(columns.size(), "");
    }
    std::string own;
    for (std::size_t index = 0; index < columns.size(); ++index) {
      if (columns[index].role != Role::kIgnored) {
        row.require_text(index);
      }
      std::string text(row.at(index));
      std::ranges::replace(text, '\n', ' ');
      if (!text.empty()) {
        const bool is_setting = columns[index].role == Role::kSetting;
        kept_[index] = is_setting ? value_of(row, index, std::move(text)) : std::move(text);
        own += is_setting && !is_new ? ", " + columns[index].header + " " + kept_[index] : "";
      }
    }
    return own;
  }

  void read_row(const TableRow& row) {
    const std::vector<CaseColumn>& columns = header_.columns;
    const std::string own = begin_row(row);
    Case one{.name = fmt::format("row {}", cases_.size() + 1), .mark = file_.mark_at(row.line, 1)};
    std::string source;
    for (std::size_t index = 0; index < columns.size(); ++index) {
      const Role role = kept_[index].empty() ? Role::kIgnored : columns[index].role;
      if (role == Role::kName) {
        one.name = kept_[index] + own;
      } else if (role == Role::kSource) {
        source = kept_[index];
      } else if (role == Role::kSetting) {
        one.settings.push_back(columns[index].header + "=" + kept_[index]);
      }
    }
    claims_.clear();
    for (std::size_t index = 0; index < columns.size(); ++index) {
      if (columns[index].is_expected() && !row.at(index).empty()) {
        read_expected(row, index, source, one);
      }
    }
    if (!claims_.empty()) {
      one.settings.push_back(fmt::format("claims=[{}]", fmt::join(claims_, ", ")));
    }
    cases_.push_back(std::move(one));
  }

  const DataFile& file_;
  TableReader table_;
  CaseHeader header_;
  std::vector<Case> cases_;
  std::vector<std::string> kept_;    // the cells of the present case
  std::vector<std::string> claims_;  // of the present row, as YAML
};

}  // namespace

std::vector<Case> read_cases(const Node& root, const ReadContext& context) {
  std::vector<Case> cases;
  if (root.at("cases")) {
    read_data_file(root.at("cases"), TableKind::kCases, context, [&](const DataFile& file) {
      cases = CaseReader(root, file).read();
    });
  }
  return cases;
}

}  // namespace napkin
