#include "cli/commands/reference_rows.h"

#include <algorithm>
#include <cmath>
#include <fstream>
#include <iterator>
#include <map>
#include <set>
#include <stdexcept>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/files/atomic_file.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/table/table_reader.h"

namespace napkin::cli {

namespace {

/// The cells of a line, by the names of their columns.
using NamedCells = std::map<std::string, std::string>;

std::vector<NamedCells> read_named_cells(const std::filesystem::path& file) {
  std::ifstream stream(file, std::ios::binary);
  if (!stream || std::filesystem::is_directory(file)) {
    throw reports::FileError(file, "does not exist, or cannot be read");
  }
  std::vector<NamedCells> rows;
  try {
    TableReader reader(stream, "point");
    TableRow header;
    for (TableRow line; reader.next(line);) {
      if (line.is_comment) {
        continue;
      }
      if (header.cells.empty()) {
        header = line;
        continue;
      }
      if (line.width() > header.width()) {
        throw reports::FileError(
            file,
            fmt::format(
                "line {}: expected {} values, found {}", line.line, header.width(), line.width()));
      }
      NamedCells& row = rows.emplace_back();
      for (std::size_t index = 0; index < header.width(); ++index) {
        row[std::string(header.at(index))] = line.at(index);
      }
    }
  } catch (const TableMistake& mistake) {
    throw reports::FileError(
        file, fmt::format("line {}: {}", std::max(mistake.line, 1U), mistake.message));
  }
  return rows;
}

/// Empty if the row has no such column.
std::string cell_of(const NamedCells& row, const std::string& column) {
  const auto found = row.find(column);
  return found == row.end() ? "" : found->second;
}

[[noreturn]] void refuse_row(const RowChoice& choice,
                             const NamedCells& row,
                             const std::string& reason) {
  throw reports::FileError(choice.file, "row " + quote(cell_of(row, "id")) + ": " + reason);
}

/// The entry of row_ids.csv for a row. Refuses a row that asks another question under that id.
const NamedCells& known_row(const std::vector<NamedCells>& known,
                            const NamedCells& row,
                            const RowChoice& choice) {
  const auto found = std::ranges::find(
      known, cell_of(row, "id"), [](const NamedCells& one) { return one.at("id"); });
  if (found == known.end()) {
    refuse_row(choice, row, "unknown id; for a new model, give a scenario a table of cases");
  }
  for (const char* const column : {"model", "discipline", "parameters", "metric"}) {
    if (row.contains(column) && row.at(column) != found->at(column)) {
      refuse_row(
          choice, row, fmt::format("the column {} must be \"{}\"", column, found->at(column)));
    }
  }
  return *found;
}

/// The value that a user's row expects, as a cell of a table: "2ms within 3%".
std::string expected_cell(const NamedCells& row, const NamedCells& known, const RowChoice& choice) {
  const auto number = [&](const NamedCells& cells, const std::string& column) {
    const auto read = parse_number<double>(cell_of(cells, column));
    if (!read || !std::isfinite(*read) || (column == "tol" && *read < 0)) {
      refuse_row(choice,
                 row,
                 "expected a number as " + column + ", found " + quote(cell_of(cells, column)));
    }
    return *read;
  };
  const std::string type = cell_of(row, "tol_type");
  if (type != "rel" && type != "abs" && type != "exact") {
    refuse_row(choice, row, "expected rel, abs or exact as tol_type, found " + quote(type));
  }
  const double expected = number(row, "expected");
  const double allowed = type == "exact" ? 0 : number(row, "tol") * (type == "rel" ? expected : 1);
  const double value = (expected * number(known, "scale")) + number(known, "offset");
  if (value <= 0) {
    refuse_row(choice, row, "the expected value is too small for this measure");
  }
  return fmt::format("{:.6f}{} within {:.6f}%",
                     value,
                     known.at("unit"),
                     100 * allowed * number(known, "scale") / value);
}

/// The line of the shipped table for an id, with only one expected value. An empty `expected` keeps
/// the shipped value.
NamedCells case_of_row(const NamedCells& known, const std::string& expected) {
  for (NamedCells& row : read_named_cells("theory/tables/" + known.at("table") + ".csv")) {
    if (row.at("case") != known.at("case")) {
      continue;
    }
    for (auto& [column, cell] : row) {
      if (column.substr(0, column.find(" within ")) == known.at("measure")) {
        cell = expected.empty() ? cell : expected;
      } else if (column.find('(') != std::string::npos) {
        cell.clear();
      }
    }
    row["case"] = known.at("id");
    return row;
  }
  throw std::logic_error("no table has the case of " + known.at("id"));
}

std::string csv_cell(const std::string& text) {
  std::string cell;
  for (const char character : text) {
    cell.append(character == '"' ? 2 : 1, character);
  }
  return text.find_first_of(",\"") == std::string::npos ? cell : '"' + cell + '"';
}

/// Writes a copy of the scenario of a table that has these cases. Returns its file name.
std::string write_cases(const std::string& table, const std::vector<NamedCells>& cases) {
  const std::string stem = "theory/tables/" + table;
  std::vector<std::string> cells;
  for (const auto& [column, cell] : cases.front()) {
    cells.push_back(csv_cell(column));
  }
  std::string text = fmt::format("{}\n", fmt::join(cells, ","));
  for (const NamedCells& row : cases) {
    std::ranges::transform(
        row, cells.begin(), [](const auto& one) { return csv_cell(one.second); });
    text += fmt::format("{}\n", fmt::join(cells, ","));
  }
  reports::write_file_atomically(stem + "_rows.csv", text);
  std::ifstream stream(stem + ".yaml", std::ios::binary);
  std::string scenario(std::istreambuf_iterator<char>(stream), {});
  const std::string key = "cases: " + table;
  scenario.replace(scenario.find(key), key.size(), key + "_rows");
  reports::write_file_atomically(stem + "_rows.yaml", scenario);
  return stem + "_rows.yaml";
}

}  // namespace

RowScenarios write_row_scenarios(const RowChoice& choice) {
  const std::vector<NamedCells> known = read_named_cells("theory/row_ids.csv");
  RowScenarios scenarios;
  std::map<std::string, std::vector<NamedCells>> cases;  // by table
  std::set<std::string> models;
  for (const NamedCells& row : choice.file.empty() ? known : read_named_cells(choice.file)) {
    if (!cell_of(row, "id").starts_with(choice.prefix)) {
      continue;
    }
    const NamedCells& entry = known_row(known, row, choice);
    const std::string& table = entry.at("table");
    if (table.empty()) {
      scenarios.skipped.push_back(entry.at("id"));
    } else if (models.insert(entry.at("model")).second || !choice.quick) {
      cases[table].push_back(
          case_of_row(entry, choice.file.empty() ? "" : expected_cell(row, entry, choice)));
    }
  }
  for (const auto& [table, rows] : cases) {
    scenarios.files.push_back(write_cases(table, rows));
  }
  return scenarios;
}

}  // namespace napkin::cli
