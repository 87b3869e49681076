#include "sim/table/measured_values.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "sim/base/parse_number.h"
#include "sim/base/units.h"
#include "sim/table/json_tables.h"
#include "sim/table/load_tool_columns.h"
#include "sim/table/request_records.h"
#include "sim/table/time_column.h"

namespace napkin {
namespace {

constexpr std::size_t kValuesMax = 20'000'000;
constexpr std::string_view kValueNames = "latency duration elapsed responsetime value size bytes";

constexpr std::string_view kSummaryNames = "total total: totals sum average mean median aggregated";

struct ValueColumn {
  std::size_t index = 0;
  std::string unit{};  // of numbers without one
};

std::size_t choose_value_column(const HeadedTable& table, QuantityKind kind) {
  const std::vector<std::size_t> all = table.number_columns();
  if (all.size() <= 1) {
    return all.empty() ? table.first_column() : all.front();
  }
  std::vector<std::size_t> with_unit;
  std::vector<std::size_t> with_name;
  for (const std::size_t index : table.has_header() ? all : std::vector<std::size_t>()) {
    const Heading heading = read_heading(table.header().at(index), kind);
    const bool is_time = heading.name != "time" && is_among(heading.name, kTimeNames);
    if (!is_time &&
        (!heading.unit.empty() || parse_quantity(table.sample().front().at(index), kind))) {
      with_unit.push_back(index);
    } else if (is_among(heading.name, kValueNames)) {
      with_name.push_back(index);
    }
  }
  const std::vector<std::size_t>& fitting = with_unit.empty() ? with_name : with_unit;
  if (fitting.size() != 1) {
    throw table.sample().front().mistake(
        0,
        "several columns may have the values: " + table.list(all),
        table.has_header()
            ? "write {file: FILE, column: NAME}"
            : "write {file: FILE, column: NUMBER}, or a header if the commas are decimal commas");
  }
  return fitting.front();
}

ValueColumn find_value_column(const HeadedTable& table,
                              QuantityKind kind,
                              const TableOptions& options) {
  const LoadToolColumns tool(table);
  const bool is_of_tool = kind == QuantityKind::kDuration && tool.are_present() &&
                          (tool.are_of_k6() || table.find("responsecode label"));
  const std::optional<std::size_t> usual = is_of_tool ? tool.latency() : std::nullopt;
  ValueColumn column;
  column.index = !options.column.empty() ? table.only_named("column", options.column)
                 : usual                 ? *usual
                                         : choose_value_column(table, kind);
  column.unit = !options.unit.empty() ? options.unit
                : usual               ? "ms"
                                      : read_heading(table.header().at(column.index), kind).unit;
  return column;
}

double read_value(const HeadedTable& table,
                  const TableRow& row,
                  const ValueColumn& column,
                  QuantityKind kind,
                  bool is_quotable) {
  std::string text = table.plain_number(row, column.index);
  if (!table.has_header()) {
    text.erase(std::min(text.find('#'), text.size()));
  }
  const bool is_bare = parse_number<double>(text).has_value();
  const Parsed<Quantity> read =
      parse_quantity(is_bare && !column.unit.empty() ? text + " " + column.unit : text, kind);
  if (read) {
    return read->value;
  }
  if (is_bare && column.unit.empty() && !is_quotable && kind != QuantityKind::kCount) {
    throw row.mistake(
        column.index,
        "the values have no unit",
        fmt::format("write {{file: FILE, unit: UNIT}}, or each value as {}", description_of(kind)));
  }
  throw is_quotable ? row.mistake(column.index, read.mistake.message, read.mistake.hint)
                    : row.mistake(column.index, fmt::format("expected {}", description_of(kind)));
}

}  // namespace

MeasuredValues read_measured_values(std::istream& input,
                                    QuantityKind kind,
                                    const TableOptions& options) {
  MeasuredValues measured;
  std::size_t missing = 0;
  std::size_t failed = 0;
  const auto add = [&](double value, std::uint32_t line, const RequestRecord& record) {
    if (measured.values.size() == kValuesMax) {
      throw TableMistake{line, 1, "the file has too many values", "at most 20M"};
    }
    measured.values.push_back(value);
    failed += record.has_failed ? 1 : 0;
  };
  const auto skipped = read_log_records(input, [&](const RequestRecord& record) {
    if (record.duration && kind == QuantityKind::kDuration) {
      add(static_cast<double>(*record.duration), record.line, record);
    } else {
      ++missing;
    }
  });
  const auto finish = [&] {
    if (measured.values.empty()) {
      throw TableMistake{
          .message = "the file has no values",
          .hint = skipped ? "a log gives only durations; in nginx, add rt=$request_time" : ""};
    }
    measured.warning += skipped.value_or("");
    for (const auto& [count, text] : {std::pair(missing, "rows without a value are left out"),
                                      {failed, "the values include those of failed requests"}}) {
      if (count > 0) {
        measured.warning +=
            fmt::format("{}{}; the file has {}", measured.warning.empty() ? "" : "; ", text, count);
      }
    }
    return std::move(measured);
  };
  if (skipped) {
    return finish();
  }
  if (is_json(input)) {
    throw TableMistake{.message = "expected a table, found JSON",
                       .hint = "export the values as CSV"};
  }
  HeadedTable table(input, options.decimal, kValueNames);
  if (options.column.empty()) {
    refuse_statistics(table);
  }
  const ValueColumn column = find_value_column(table, kind, options);
  const std::size_t width = table.sample().front().width();
  const std::size_t first_column = table.first_column();
  const bool is_of_k6 = LoadToolColumns(table).are_of_k6();
  const auto take = [&](const RequestRecord& record, const TableRow& row) {
    if (is_of_k6 && !record.duration) {
      return;
    }
    if (!table.has_header() && row.width() > width) {
      throw row.mistake(width, fmt::format("expected {} values, found {}", width, row.width()));
    }
    if (is_among(lower_case(row.at(first_column)), kSummaryNames)) {
      throw row.mistake(0, "this row seems to summarise the others", "remove the row");
    }
    if (is_missing(row.at(column.index))) {
      ++missing;
    } else {
      add(read_value(table, row, column, kind, !measured.values.empty()), row.line, record);
    }
  };
  measured.warning = read_table_records(table, nullptr, take);
  return finish();
}

}  // namespace napkin
