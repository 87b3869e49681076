#include "import/formats/load_table.h"

#include "import/formats/input_file.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::traced {

double quantity_at(const HeadedTable& table,
                   const TableRow& row,
                   std::size_t column,
                   QuantityKind kind) {
  const std::string text = table.plain_number(row, column);
  std::string unit = read_heading(table.header().at(column), kind).unit;
  unit = unit.empty() && kind == QuantityKind::kRate ? "/s" : unit;
  const bool is_bare = parse_number<double>(text).has_value();
  if (is_bare && unit.empty()) {
    throw table.header().mistake(
        column, "the latencies have no unit", "write a heading such as p99 (ms)");
  }
  const Parsed<Quantity> read = parse_quantity(is_bare ? text + " " + unit : text, kind);
  if (!read || read->value <= 0) {
    throw row.mistake(
        column, read ? "expected more than 0" : read.mistake.message, read.mistake.hint);
  }
  return read->value;
}

std::optional<std::size_t> load_column(const HeadedTable& table) {
  std::optional<std::size_t> load = table.find(kLoadNames, QuantityKind::kRate);
  if (load && read_heading(table.header().at(*load), QuantityKind::kRate).unit.empty() &&
      read_heading(table.header().at(*load), QuantityKind::kRate).name == "requests") {
    load = table.find("throughput", QuantityKind::kRate);  // a number of requests is no load
  }
  return load;
}

CpuColumns::CpuColumns(const HeadedTable& table) : table_(table), seconds_(table.find("seconds")) {
  for (std::size_t index = 0; index < table.header().cells.size(); ++index) {
    std::string_view heading = table.header().at(index);
    std::string measure = lower_case(trimmed(take_until(heading, "(")));
    std::ranges::replace(measure, ' ', '_');
    const std::string component(trimmed(take_until(heading, ")")));
    if (component.empty() || !is_letter(component.front()) || measure.empty() ||
        !is_among(measure, "utilisation utilization cores cpu_seconds")) {
      continue;
    }
    if (measure == "cpu_seconds" && !seconds_) {
      throw table.header().mistake(
          index, "CPU seconds need the length of each measurement", "add a column seconds");
    }
    columns_.push_back({index, measure, component});
  }
}

bool CpuColumns::has(std::size_t column) const {
  return (!empty() && column == seconds_) || find_in(columns_, column, &Column::index) != nullptr;
}

std::map<std::string, CpuPoint> CpuColumns::read(const TableRow& row, double load) const {
  const auto number = [&](std::size_t column, QuantityKind kind) {
    std::string text = table_.plain_number(row, column);
    text += table_.header().at(column).find('%') != std::string::npos && !text.ends_with('%') ? "%"
                                                                                              : "";
    const Parsed<Quantity> value =
        parse_quantity(text.ends_with('s') ? text.substr(0, text.size() - 1) : text, kind);
    if (!value) {
      throw row.mistake(column, value.mistake.message, value.mistake.hint);
    }
    if (value->value <= 0 || value->value > (kind == QuantityKind::kRatio ? 1 : 1e12)) {
      throw row.mistake(column,
                        kind == QuantityKind::kRatio
                            ? "expected a share of all its cores, above 0% and up to 100%"
                            : "expected a positive number");
    }
    return value->value;
  };
  std::map<std::string, CpuPoint> points;
  for (const auto& [index, measure, component] : columns_) {
    if (!is_missing(row.at(index))) {
      const bool is_share = measure.starts_with("util");
      const double seconds =
          measure == "cpu_seconds" ? number(seconds_.value(), QuantityKind::kNumber) : 1;
      points[component] = {
          load,
          number(index, is_share ? QuantityKind::kRatio : QuantityKind::kNumber) / seconds,
          is_share};
    }
  }
  return points;
}

std::map<std::string, std::vector<CpuPoint>> read_cpu_table(const std::string& file) {
  std::ifstream input = open_input(file);
  std::map<std::string, std::vector<CpuPoint>> all;
  try {
    HeadedTable table(input, "", kLoadNames);
    const CpuColumns cpus(table);
    const std::optional<std::size_t> load = load_column(table);
    if (!load || cpus.empty()) {
      throw table.header().mistake(
          0,
          "expected loads with their CPU times",
          "write a header such as load,utilisation(web) or load,seconds,cpu_seconds(web)");
    }
    for (TableRow row; table.next(row);) {
      for (const auto& [component, point] :
           cpus.read(row, quantity_at(table, row, *load, QuantityKind::kRate))) {
        all[component].push_back(point);
      }
    }
  } catch (const TableMistake& mistake) {
    refuse_at({file, mistake.line, mistake.column}, mistake.message, mistake.hint);
  }
  return all;
}

}  // namespace napkin::traced
