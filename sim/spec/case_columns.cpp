#include "sim/spec/case_columns.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sim/base/decimal.h"
#include "sim/base/nearest_name.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/measure/expectation.h"
#include "sim/scenario/setting.h"
#include "sim/table/headed_table.h"

namespace napkin {
namespace {

using ColumnRole = CaseColumn::Role;

constexpr std::string_view kCapacityStart = "capacity(";
constexpr std::size_t kCaseTitleRowsMax = 10;
constexpr std::string_view kNoteNames =
    "# id no nr note notes comment comments remark remarks description owner author date link url "
    "ticket";

/// The names in a scenario, to spell a header of any letter case as the scenario does.
class ScenarioNames {
 public:
  explicit ScenarioNames(const Node& root) { add(root); }

  [[nodiscard]] std::string respelled(std::string_view text) const {
    std::string result;
    while (!text.empty()) {
      const auto length =
          static_cast<std::size_t>(std::ranges::find_if_not(text, is_name_letter) - text.begin());
      const std::string word(text.substr(0, std::max<std::size_t>(length, 1)));
      const auto known = by_lower_case_.find(lower_case(word));
      const bool is_exact = length == 0 || exact_.contains(word) || is_digit(word.front());
      result += is_exact ? word : known != by_lower_case_.end() ? known->second : lower_case(word);
      text.remove_prefix(word.size());
    }
    return result;
  }

 private:
  void add(const Node& node) {
    for (const NodeEntry& entry : node.entries()) {
      add(entry.key);
      if (entry.key == "as" || entry.key == "call" || entry.key == "calls") {
        add(entry.value.text().substr(entry.value.text().rfind('.') + 1));
      }
    }
    for_each_child(node, [this](const Node& child) { add(child); });
  }

  void add(const std::string& name) {
    exact_.insert(name);
    by_lower_case_.emplace(lower_case(name), name);
  }

  std::set<std::string> exact_;
  std::map<std::string, std::string> by_lower_case_;
};

/// Takes ` (ms)` or ` [req/s]` off the end of a header.
std::string take_unit(std::string& text) {
  const std::size_t open = text.find_last_of("([");
  const bool follows_name =
      open != std::string::npos && open > 0 && (text[open - 1] == ' ' || text[open - 1] == ')');
  if (!follows_name || !(text.ends_with(')') || text.ends_with(']'))) {
    return {};
  }
  std::string unit = text.substr(open + 1, text.size() - open - 2);
  if (unit.empty() || is_digit(unit.front()) || !parse_any_quantity("1 " + unit)) {
    return {};
  }
  text = std::string(trimmed(text.substr(0, open)));
  return unit;
}

class CaseHeaderReader {
 public:
  CaseHeaderReader(const TableReader& table, const Node& root, const DataFile& file)
      : table_(table), root_(root), file_(file), names_(root) {}

  CaseHeader read() {
    const TableRow header = find_header();
    CaseHeader result{header.line, {}};
    std::set<std::string> taken;
    for (std::size_t index = 0; index < header.cells.size(); ++index) {
      const CaseColumn& column = result.columns.emplace_back(read_column(header, index));
      const std::string name = column.header.substr(column.header.starts_with("params.")       ? 7
                                                    : column.header.starts_with("components.") ? 11
                                                                                               : 0);
      if (column.role != ColumnRole::kIgnored && !column.is_expected() &&
          !taken.insert(name).second) {
        throw header.mistake(
            index, "two columns have the name " + quote(column.header), "remove one of them");
      }
    }
    return result;
  }

 private:
  /// The first row with the most names of columns. `#` may head a column of row numbers.
  [[nodiscard]] TableRow find_header() const {
    TableRow best;
    std::pair<std::ptrdiff_t, bool> best_score{-1, false};
    std::size_t rows = 0;
    for (const TableRow& row : table_.sample()) {
      if (row.is_comment && (!row.at(0).empty() || rows > 0)) {
        continue;
      }
      const std::pair score{
          std::ranges::count_if(
              row.cells, [this](const TableCell& cell) { return is_column_name(cell.text); }),
          row.filled_cells() > 1};
      if (score > best_score && (score.first > 0 || best.cells.empty())) {
        best = row;
        best_score = score;
      }
      if (++rows == kCaseTitleRowsMax) {
        break;
      }
    }
    if (best.cells.empty()) {
      throw TableMistake{.message = "the file has no values"};
    }
    return best;
  }

  [[nodiscard]] bool is_setting_name(std::string_view path) const {
    const std::string_view first = path.substr(0, path.find_first_of(".["));
    const bool is_path = first.size() < path.size() && !first.empty() && is_letter(first.front()) &&
                         path.find(' ') == path.npos;
    return is_path || root_.find(first) != nullptr ||
           std::ranges::any_of(
               std::array{"params", "components", "groups"},
               [&](const char* section) { return root_.at(section).find(first) != nullptr; });
  }

  [[nodiscard]] bool is_column_name(std::string text) const {
    take_unit(text);
    text = names_.respelled(text);
    std::size_t position = 0;
    try {
      return is_among(text, "case source") || text.starts_with(kCapacityStart) ||
             is_setting_name(text) || !read_measure(text, position).function.empty();
    } catch (const Mistake&) {
      return false;
    }
  }

  CaseColumn read_column(const TableRow& header, std::size_t index) const {
    CaseColumn column{.header = std::string(header.at(index))};
    const auto is_listed = [&](const std::string& name) {
      return matches_pattern(column.header, name);
    };
    if (column.header.empty() || std::ranges::any_of(file_.options.ignore, is_listed)) {
      return {.header = column.header};
    }
    header.require_text(index);
    column.unit = take_unit(column.header);
    if (column.header.find('(') != std::string::npos) {
      take_within(column.header, column.within, header, index);
      column.unit = column.unit.empty() ? take_unit(column.header) : column.unit;
    }
    column.header = names_.respelled(column.header);
    if (column.header.find('(') != std::string::npos) {
      read_expected_column(column, header, index);
    } else if (is_among(lower_case(column.header), "case source")) {
      column.role = lower_case(column.header) == "case" ? ColumnRole::kName : ColumnRole::kSource;
    } else if (is_setting_name(column.header) || !is_further_column(column.header, header, index)) {
      check_setting(column.header, header, index);
      column.role = ColumnRole::kSetting;
    }
    return column;
  }

  void read_expected_column(CaseColumn& column, const TableRow& header, std::size_t index) const {
    if (column.header.starts_with(kCapacityStart) && column.header.ends_with(')')) {
      column.role = ColumnRole::kCapacity;
      column.parameter = column.header.substr(kCapacityStart.size());
      column.parameter.pop_back();
      check_setting("params." + column.parameter, header, index);
      return;
    }
    Diagnostics mistakes;
    const std::optional<Measure> measure = read_measure(Node::scalar(column.header, {}), mistakes);
    if (!measure) {
      const Diagnostic first = mistakes.sorted().front();
      throw header.mistake(index, first.message, first.hint);
    }
    column.role = ColumnRole::kMeasure;
    column.kind = measure->kind;
  }

  /// A column of notes. A column of quantities, or one whose name is nearly that of a parameter,
  /// is more probably a misspelled setting.
  [[nodiscard]] bool is_further_column(const std::string& name,
                                       const TableRow& header,
                                       std::size_t index) const {
    if (is_among(name, kNoteNames)) {
      return true;
    }
    std::vector<std::string> names = {"case", "source"};
    for (const NodeEntry& entry : root_.at("params").entries()) {
      names.push_back(entry.key);
    }
    const auto has_quantity = [&](const TableRow& row) {
      return row.line > header.line && !row.is_comment &&
             (row.at(index).starts_with('{') || !split_number(row.at(index)).with_point.empty() ||
              parse_any_quantity(row.at(index)));
    };
    if (header.filled_cells() == 1 || !nearest_name(name, names).empty() ||
        std::ranges::any_of(table_.sample(), has_quantity)) {
      return false;
    }
    file_.warn(
        fmt::format("the column {} is no setting and no measure, so it is ignored", quote(name)),
        header.line,
        header.cells[index].column);
    return true;
  }

  void check_setting(const std::string& path, const TableRow& header, std::size_t index) const {
    Diagnostics mistakes;
    const Node changed = apply_setting(root_, {path, "0"}, {}, mistakes);
    const auto size_of = [&path](const Node& root) {
      const bool is_short = path.find('.') == std::string::npos;  // a parameter or a component
      return root.at("params").entries().size() + (is_short ? root.entries().size() : 0);
    };
    if (!mistakes.empty()) {
      const Diagnostic first = mistakes.sorted().front();
      throw header.mistake(index, first.message, first.hint);
    }
    // A column `users` with numbers does not replace the component of that name.
    const bool misses_component =
        root_.at("components").at(path) && !root_.at("params").at(path) &&
        std::ranges::none_of(table_.sample(), [index](const TableRow& row) {
          return row.at(index).starts_with('{');
        });
    if (misses_component || size_of(changed) != size_of(root_)) {
      throw header.mistake(
          index,
          "there is no parameter " + quote(path),
          "write a setting as with --set, a measure, or {file: FILE, ignore: [COLUMN]}");
    }
  }

  const TableReader& table_;
  const Node& root_;
  const DataFile& file_;
  ScenarioNames names_;
};

}  // namespace

CaseHeader read_case_header(const TableReader& table, const Node& root, const DataFile& file) {
  return CaseHeaderReader(table, root, file).read();
}

void take_within(std::string& text, double& within, const TableRow& row, std::size_t index) {
  constexpr std::string_view kWithin = " within ";
  const std::size_t at = lower_case(text).find(kWithin);
  if (at == std::string::npos) {
    return;
  }
  const std::string share = text.substr(at + kWithin.size());
  const Parsed<Quantity> read = parse_quantity(share, QuantityKind::kRatio);
  if (!read || read->value < 0) {
    throw row.mistake(index, "expected a share after within, found " + quote(share), "write 25%");
  }
  within = read->value;
  text.resize(at);
}

}  // namespace napkin
