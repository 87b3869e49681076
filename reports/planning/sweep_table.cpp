#include "reports/planning/sweep_table.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports {

namespace {

using planning::SweepRow;
using planning::SweepValue;

constexpr std::size_t kPercentilesMax = 3;
constexpr std::size_t kObjectiveColumnsMax = 4;

/// A column: its heading, and the name of its value in a row.
using MeasureColumn = std::pair<std::string, std::string>;

/// The measures of the first objectives, and in the room that they leave the p99 of the first
/// operations. The objectives in `measured` have their columns already.
std::vector<MeasureColumn> shown_measures(const std::vector<SweepRow>& rows,
                                          const std::vector<std::string>& measured) {
  std::vector<MeasureColumn> shown;
  for (const bool of_objectives : {true, false}) {
    for (const SweepRow& row : rows) {
      for (const SweepValue& value : row.measures) {
        const std::string heading = value.measure.substr(0, value.measure.rfind(')') + 1);
        if (value.value && value.name.function == (of_objectives ? "" : "p99") &&
            shown.size() < (of_objectives ? kObjectiveColumnsMax : kPercentilesMax) &&
            find_in(measured, value.measure) == nullptr &&
            find_in(shown, heading, &MeasureColumn::first) == nullptr) {
          shown.emplace_back(heading.empty() ? value.measure : heading, value.measure);
        }
      }
    }
  }
  return shown;
}

const SweepValue* find_value(const SweepRow& row, const std::string& measure) {
  return find_in(row.measures, measure, &SweepValue::measure);
}

/// "25.7ms +-3%".
std::string sweep_value_text(const SweepValue* value) {
  if (value == nullptr || !value->value) {
    return "-";
  }
  std::string text = with_unit(*value->value, value->unit);
  if (!value->lowest || !value->highest || *value->value == 0) {
    return text;
  }
  const double half = (*value->highest - *value->lowest) / 2 / *value->value;
  return fmt::format("{} +-{}", text, whole_percent(half));
}

/// "rows 97%".
std::string busiest_in(const SweepRow& row) {
  const SweepValue* busiest = nullptr;
  for (const SweepValue& value : row.measures) {
    const bool is_part = value.name.function == "utilisation" && value.value;
    if (is_part && (busiest == nullptr || *value.value > *busiest->value)) {
      busiest = &value;
    }
  }
  if (busiest == nullptr) {
    return "-";
  }
  return busiest->name.target + " " + whole_percent(*busiest->value);
}

Table::Cell verdict_cell(const SweepRow& row) {
  return row.verdict == "met"      ? Table::Cell{"met", Colour::kGreen}
         : row.verdict == "missed" ? Table::Cell{"MISSED", Colour::kRed}
         : row.verdict.empty()     ? Table::Cell{"-"}
                                   : Table::Cell{"inconclusive", Colour::kYellow};
}

}  // namespace

Table sweep_table(const std::vector<SweepRow>& rows,
                  const std::vector<std::string>& headings,
                  const std::vector<std::string>& measured) {
  const std::vector<MeasureColumn> shown = shown_measures(rows, measured);
  std::vector<Table::Column> columns;
  columns.reserve(headings.size() + shown.size() + 2);
  for (const std::string& heading : headings) {
    columns.push_back({printable(heading), Table::Align::kRight, 8});
  }
  columns.push_back({"verdict"});
  for (const auto& [heading, measure] : shown) {
    columns.push_back({printable(heading), Table::Align::kRight, 8, true});
  }
  for (const std::string& heading : measured) {
    columns.push_back({printable(heading), Table::Align::kRight, 8});
  }
  columns.push_back({"busiest", Table::Align::kLeft, 8, true});
  Table table(std::move(columns));
  for (const SweepRow& row : rows) {
    std::vector<Table::Cell> cells;
    cells.reserve(row.values.size() + shown.size() + 2);
    const auto text = [](const std::string& value) { return Table::Cell{printable(value)}; };
    const auto first_measured = row.values.end() - std::ssize(measured);
    std::transform(row.values.begin(), first_measured, std::back_inserter(cells), text);
    cells.push_back(verdict_cell(row));
    for (const auto& [heading, measure] : shown) {
      cells.push_back({sweep_value_text(find_value(row, measure))});
    }
    std::transform(first_measured, row.values.end(), std::back_inserter(cells), text);
    cells.push_back({printable(busiest_in(row))});
    table.add_row(std::move(cells));
    if (!row.trouble.empty()) {
      table.add_note(printable(row.trouble));
    }
  }
  return table;
}

}  // namespace napkin::reports
