#include "import/calibration/load_test.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "import/calibration/load_periods.h"
#include "import/calibration/locust.h"
#include "import/formats/input_file.h"
#include "import/formats/load_table.h"
#include "import/traces/samples.h"
#include "sim/base/parse_number.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/table/json_stream.h"
#include "sim/table/json_tables.h"
#include "sim/table/load_tool_columns.h"
#include "sim/table/request_records.h"
#include "sim/table/time_column.h"

namespace napkin::traced {

namespace {

/// The usual headings of a latency.
constexpr std::pair<std::string_view, double> kLatencyNames[] = {
    {"p50 median med 50 p50latency latencyp50", 0.5},
    {"p90 90 90line p90latency latencyp90", 0.9},
    {"p95 95 95line p95latency latencyp95", 0.95},
    {"p99 99 99line p99latency latencyp99", 0.99},
    {"mean average avg meanlatency avglatency latency", 0}};

/// A bare number may be a count, a share or a percentage, so it needs a unit unless it is 0.
std::optional<double> errors_at(const HeadedTable& table, const TableRow& row, std::size_t column) {
  if (is_missing(row.at(column))) {
    return std::nullopt;
  }
  const std::string text = table.plain_number(row, column);
  const std::string heading = lower_case(table.header().at(column));
  const std::optional<double> bare = parse_number<double>(text);
  const auto has = [&heading](const char* part) { return heading.find(part) != heading.npos; };
  const Parsed<Quantity> read = parse_quantity(
      bare && (has("%") || has("percent") || has("pct")) ? text + "%" : text, QuantityKind::kRatio);
  const bool is_percent = !bare || has("%") || has("percent") || has("pct");
  const double share = is_percent                ? (read ? read->value : -1)
                       : bare == 0 || has("rat") ? *bare
                                                 : -1;
  if (!(share >= 0 && share <= 1)) {
    throw row.mistake(column,
                      "expected the share of failed requests",
                      "write a heading such as errors (%), and values from 0 to 100");
  }
  return share;
}

bool heading_has(const HeadedTable& table,
                 std::size_t column,
                 std::initializer_list<const char*> parts) {
  const std::string heading = lower_case(table.header().at(column));
  return std::ranges::any_of(
      parts, [&heading](const char* part) { return heading.find(part) != heading.npos; });
}

/// One column may contain another, as errors contain timeouts, so the largest share counts.
std::optional<double> errors_in(const HeadedTable& table,
                                const TableRow& row,
                                const std::vector<std::size_t>& columns) {
  std::optional<double> largest;
  for (const std::size_t column : columns) {
    const std::optional<double> share = errors_at(table, row, column);
    const bool is_success =
        heading_has(table, column, {"success"}) && !heading_has(table, column, {"unsuccess"});
    largest = std::max(largest, share && is_success ? std::optional(1 - *share) : share);
  }
  return largest;
}

std::vector<LoadStep> read_ladder(HeadedTable& table, std::vector<std::string>& notes) {
  const std::optional<std::size_t> load = load_column(table);
  const CpuColumns cpus(table);
  std::vector<std::pair<std::size_t, double>> columns;
  for (const auto& [names, share] : kLatencyNames) {
    const std::optional<std::size_t> column = table.find(names, QuantityKind::kDuration);
    if (column && (share > 0 || columns.empty())) {
      columns.emplace_back(*column, share);
    }
  }
  if (!load || (columns.empty() && cpus.empty())) {
    throw TableMistake{
        table.header().line,
        1,
        "expected the results of k6, JMeter or Locust, a log, or loads and latencies",
        "write a header such as load (1/s),p50 (ms),p99 (ms)"};
  }
  std::vector<std::size_t> errors;
  for (std::size_t column = 0; column < table.header().cells.size(); ++column) {
    if (column == load || cpus.has(column) ||
        std::ranges::count(columns, column, &std::pair<std::size_t, double>::first) > 0) {
      continue;
    }
    if (heading_has(
            table, column, {"error", "fail", "5xx", "timeouts", "timed", "drop", "success"})) {
      errors.push_back(column);
    } else if (!table.header().at(column).empty()) {
      add_once(notes, fmt::format("The column {} is ignored.", quote(table.header().at(column))));
    }
  }
  // Beside a percentage, the other columns may be counts.
  const auto lacks_unit = [&table](std::size_t column) {
    return !heading_has(table, column, {"%", "percent", "pct", "rat"});
  };
  if (!std::ranges::all_of(errors, lacks_unit)) {
    std::erase_if(errors, lacks_unit);
  }
  std::vector<LoadStep> steps;
  for (TableRow row; table.next(row);) {
    LoadStep step{.load = quantity_at(table, row, *load, QuantityKind::kRate)};
    for (const auto& [column, share] : columns) {
      if (!is_missing(row.at(column))) {
        step.latencies.push_back({share, quantity_at(table, row, column, QuantityKind::kDuration)});
      }
    }
    step.errors = errors_in(table, row, errors);
    step.cpus = cpus.read(row, step.load);
    step.is_throughput = heading_has(table, *load, {"throughput"});
    if (step.latencies.empty() && step.cpus.empty() && step.errors.value_or(0) == 0) {
      throw row.mistake(columns.empty() ? *load : columns.front().first, "the row has no latency");
    }
    steps.push_back(std::move(step));
  }
  return steps;
}

std::vector<LoadStep> read_load_table(std::istream& input,
                                      LoadPeriods& periods,
                                      std::vector<std::string>& notes) {
  HeadedTable table(
      input, "", fmt::format("{} metricname elapsed p50 p99 usercount requestcount", kLoadNames));
  if (const std::optional<std::size_t> names = locust_names(table)) {
    return read_locust(table, *names);
  }
  const LoadToolColumns tool(table);
  if (!tool.are_present()) {
    return read_ladder(table, notes);
  }
  const std::optional<std::size_t> value = tool.latency();
  const std::optional<std::size_t> time = TimeColumn::find(table, {});
  if (!value || !time) {
    throw table.header().mistake(0,
                                 "expected columns with the time and the duration of each request");
  }
  TimeColumn times(table, *time, {});
  const std::string warning = read_table_records(
      table, &times, [&, column = *value](const RequestRecord& record, const TableRow& row) {
        if (!record.duration && !record.is_dropped) {
          throw row.mistake(column, "expected a number of milliseconds");
        }
        periods.add(record);
      });
  if (!warning.empty()) {
    add_once(notes, fmt::format("In the load test, {}.", warning));
  }
  return {};
}

/// The files of `--summary-export` and of `handleSummary`.
std::vector<LoadStep> read_k6_summary(const std::string& file) {
  std::vector<LoadStep> steps;
  read_json_file(file, "a summary of k6", [&](const JsonValue& object, std::string_view) {
    const auto values_of = [&object](std::string_view name) -> const JsonValue& {
      const JsonValue& metric = object["metrics"][name];
      return metric.find("values") != nullptr ? metric["values"] : metric;
    };
    LoadStep step{.load = round_to_digits(values_of("http_reqs")["rate"].number().value_or(0), 3),
                  .is_even = true,
                  .is_throughput = true};
    for (const auto& [name, share] :
         {std::pair("med", 0.5), {"p(90)", 0.9}, {"p(95)", 0.95}, {"p(99)", 0.99}}) {
      if (const std::optional<double> milliseconds = values_of("http_req_duration")[name].number();
          milliseconds > 0) {
        step.latencies.push_back({share, 1e6 * *milliseconds});
      }
    }
    const auto number = [&](std::string_view metric, std::string_view name) {
      return values_of(metric)[name].number();
    };
    step.errors = number("http_req_failed",
                         values_of("http_req_failed").find("rate") != nullptr ? "rate" : "value");
    if (const double dropped = number("dropped_iterations", "rate").value_or(0);
        dropped > 0 && step.load > 0) {
      const double offered =
          1 + dropped / std::max(number("iterations", "rate").value_or(step.load), 1e-9);
      step.load = round_to_digits(step.load * offered, 3);
      step.errors = 1 - (1 - step.errors.value_or(0)) / offered;
    }
    step.errors = step.errors ? std::optional(std::clamp(*step.errors, 0.0, 1.0)) : std::nullopt;
    constexpr double kFewUsers = 10;  // a constant rate also needs a changing number
    if (const double fewest = number("vus", "min").value_or(0),
        most = number("vus", "max").value_or(0);
        most > std::max(kFewUsers, 3 * fewest)) {
      step.doubt =
          fmt::format("{} is left out: its users change from {} to {}", file, fewest, most);
    }
    if (step.load > 0 && !step.latencies.empty()) {
      steps.push_back(std::move(step));
    }
    return true;
  });
  if (steps.empty()) {
    refuse_at({file},
              "expected a summary of k6 with http_reqs and http_req_duration",
              "other results must be CSV");
  }
  return steps;
}

}  // namespace

std::vector<LoadStep> read_load_test(const std::vector<std::string>& files,
                                     std::vector<std::string>& notes) {
  std::vector<LoadStep> steps;
  LoadPeriods periods;  // each node of a balancer or of a load tool writes its own file
  const std::string* without_steps = nullptr;
  for (const std::string& file : files) {
    std::ifstream input = open_input(file);
    const std::size_t before = steps.size();
    try {
      const std::optional<std::string> skipped =
          read_log_records(input, [&periods](const RequestRecord& record) { periods.add(record); });
      if (!skipped) {
        steps =
            joined(std::move(steps),
                   is_json(input) ? read_k6_summary(file) : read_load_table(input, periods, notes));
      } else if (!skipped->empty()) {
        notes.push_back(fmt::format("{}: {}.", file, *skipped));
      }
    } catch (const TableMistake& mistake) {
      refuse_at({file, mistake.line, mistake.column}, mistake.message, mistake.hint);
    }
    without_steps = steps.size() == before ? &file : without_steps;
  }
  const std::vector<LoadStep> found = periods.steps(notes);
  if (without_steps != nullptr && found.empty()) {
    refuse_at({*without_steps},
              "the test has no period of constant load",
              "hold each load for at least 10s and 200 requests with their durations");
  }
  return joined(std::move(steps), found);
}

LoadStep step_from(const MeasuredLoad& measured) {
  LoadStep step{.load = measured.load,
                .is_even = measured.is_even,
                .errors = measured.errors,
                .mix = {measured.mix.begin(), measured.mix.end()},
                .unseen = measured.unseen,
                .is_throughput = measured.is_throughput};
  for (const MeasuredKey& key : kMeasuredKeys) {
    if (const std::optional<Duration>& time = measured.*key.member) {
      step.latencies.push_back({key.share, static_cast<double>(time->count())});
    }
  }
  return step;
}

MeasuredLoad measured_from(const LoadStep& step) {
  MeasuredLoad measured{.load = step.load,
                        .errors = step.errors,
                        .is_even = step.is_even.value_or(false),
                        .mix = {step.mix.begin(), step.mix.end()},
                        .is_throughput = step.is_throughput};
  for (const MeasuredLatency& latency : step.latencies) {
    measured.*find_in(kMeasuredKeys, latency.share, &MeasuredKey::share)->member =
        Law::to_duration(std::max(latency.nanoseconds, 1.0));
  }
  return measured;
}

}  // namespace napkin::traced
