#include "import/calibration/load_test.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "import/formats/input_file.h"
#include "import/traces/samples.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/table/json_stream.h"
#include "sim/table/json_tables.h"
#include "sim/table/load_tool_columns.h"
#include "sim/table/time_column.h"

namespace napkin::traced {

namespace {

/// `load1` is the name in the heading `load (1/s)`.
constexpr std::string_view kLoadNames =
    "load load1 rate rate1 rps qps targetrate offeredload arrivalrate requestrate requests "
    "requestspersecond "
    "reqs throughput";

/// The usual headings of a latency.
constexpr std::pair<std::string_view, double> kLatencyNames[] = {
    {"p50 median med 50 p50latency latencyp50", 0.5},
    {"p90 90 90line p90latency latencyp90", 0.9},
    {"p95 95 95line p95latency latencyp95", 0.95},
    {"p99 99 99line p99latency latencyp99", 0.99},
    {"mean average avg meanlatency avglatency latency", 0}};

/// A number with its own unit, or with that of its heading.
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

std::vector<LoadStep> read_ladder(HeadedTable& table) {
  std::optional<std::size_t> load = table.find(kLoadNames, QuantityKind::kRate);
  if (load && read_heading(table.header().at(*load), QuantityKind::kRate).unit.empty() &&
      read_heading(table.header().at(*load), QuantityKind::kRate).name == "requests") {
    load = table.find("throughput", QuantityKind::kRate);  // a number of requests is no load
  }
  std::vector<std::pair<std::size_t, double>> columns;
  for (const auto& [names, share] : kLatencyNames) {
    const std::optional<std::size_t> column = table.find(names, QuantityKind::kDuration);
    if (column && (share > 0 || columns.empty())) {
      columns.emplace_back(*column, share);
    }
  }
  if (!load || columns.empty()) {
    throw TableMistake{table.header().line,
                       1,
                       "expected the results of k6 or JMeter, or loads and latencies",
                       "write a header such as load (1/s),p50 (ms),p99 (ms)"};
  }
  std::vector<LoadStep> steps;
  for (TableRow row; table.next(row);) {
    LoadStep step{.load = quantity_at(table, row, *load, QuantityKind::kRate)};
    for (const auto& [column, share] : columns) {
      if (!is_missing(row.at(column))) {
        step.latencies.push_back({share, quantity_at(table, row, column, QuantityKind::kDuration)});
      }
    }
    if (step.latencies.empty()) {
      throw row.mistake(columns.front().first, "the row has no latency");
    }
    steps.push_back(std::move(step));
  }
  return steps;
}

/// The requests of one second.
struct Second {
  double requests = 0;
  Samples latencies{};  // of the successful ones
};

std::map<std::int64_t, Second> read_seconds(HeadedTable& table) {
  const LoadToolColumns tool(table);
  const std::optional<std::size_t> value = tool.latency();
  const std::optional<std::size_t> time = TimeColumn::find(table, {});
  if (!value || !time) {
    throw table.header().mistake(0,
                                 "expected columns with the time and the duration of each request");
  }
  TimeColumn times(table, *time, {});
  std::map<std::int64_t, Second> seconds;
  for (TableRow row; table.next(row);) {
    if (!tool.has_latency(row)) {
      continue;
    }
    const std::optional<double> milliseconds =
        parse_number<double>(table.plain_number(row, *value));
    if (!milliseconds || !(*milliseconds >= 0 && *milliseconds < 1e9)) {
      throw row.mistake(*value, "expected a number of milliseconds");
    }
    Second& second = seconds[times.read(row) / 1'000'000'000];
    ++second.requests;
    if (!tool.has_failed(row)) {
      second.latencies.push_back(1e6 * *milliseconds);
    }
  }
  return seconds;
}

/// Nothing if the period is too short, or if requests failed. The first fifth is a transition.
std::optional<LoadStep> step_of(const std::vector<Second>& period) {
  constexpr std::size_t kRequestsMin = 100;
  Samples counts;
  Samples latencies;
  for (std::size_t index = period.size() / 5; index < period.size(); ++index) {
    counts.push_back(period[index].requests);
    latencies = joined(std::move(latencies), period[index].latencies);
  }
  const double load = mean_of(counts);
  if (counts.size() < 4 || latencies.size() < kRequestsMin ||
      static_cast<double>(latencies.size()) < 0.9 * load * static_cast<double>(counts.size())) {
    return std::nullopt;
  }
  // For random arrivals, the changes from second to second have a median of 0.95 sqrt(load).
  Samples changes;
  for (std::size_t index = 1; index < counts.size(); ++index) {
    changes.push_back(std::abs(counts[index] - counts[index - 1]));
  }
  LoadStep step{.load = round_to_digits(load, 3),
                .is_even = quantile_of(changes, 0.5) < 0.3 * std::sqrt(load)};
  for (const double share : {0.5, 0.9, 0.99}) {
    const double latency = quantile_of(latencies, share);
    if (static_cast<double>(latencies.size()) * (1 - share) >= 5 && latency > 0) {
      step.latencies.push_back({share, latency});
    }
  }
  return step.latencies.empty() ? std::nullopt : std::optional(step);
}

/// A period ends where two seconds in a row differ from its mean by more than chance.
std::vector<LoadStep> steps_of(const std::map<std::int64_t, Second>& by_time) {
  constexpr std::int64_t kPauseSeconds = 5;
  std::vector<Second> seconds;
  std::int64_t previous = by_time.empty() ? 0 : by_time.begin()->first;
  for (const auto& [time, second] : by_time) {
    seconds.resize(seconds.size() + static_cast<std::size_t>(std::clamp<std::int64_t>(
                                        time - previous - 1, 0, kPauseSeconds)));
    seconds.push_back(second);
    previous = time;
  }
  std::vector<LoadStep> steps;
  std::vector<Second> period;
  double sum = 0;
  for (std::size_t index = 1; index < seconds.size();
       ++index) {  // the first and the last are partial
    const double mean =
        period.empty() ? seconds[index].requests : sum / static_cast<double>(period.size());
    const auto differs = [&](std::size_t at) {
      return std::abs(seconds[at].requests - mean) > std::max(0.1 * mean, 2.5 * std::sqrt(mean));
    };
    if (index + 1 == seconds.size() || (differs(index) && differs(index + 1))) {
      if (const std::optional<LoadStep> step = step_of(std::exchange(period, {}))) {
        steps.push_back(*step);
      }
      sum = 0;
    }
    period.push_back(seconds[index]);
    sum += seconds[index].requests;
  }
  // Short periods seem even by chance, so the majority decides.
  const bool is_even =
      2 * static_cast<std::size_t>(std::ranges::count(steps, true, &LoadStep::is_even)) >
      steps.size();
  for (LoadStep& step : steps) {
    step.is_even = is_even;
  }
  return steps;
}

/// The files of `--summary-export` and of `handleSummary`.
std::vector<LoadStep> read_k6_summary(const std::string& file) {
  std::vector<LoadStep> steps;
  read_json_file(file, "a summary of k6", [&](const JsonValue& object, std::string_view) {
    if (object["type"].text == "Point") {
      refuse_at(
          {file}, "expected a summary of k6, found its single values", "use k6 run --out csv=FILE");
    }
    const auto values_of = [&object](std::string_view name) -> const JsonValue& {
      const JsonValue& metric = object["metrics"][name];
      return metric.find("values") != nullptr ? metric["values"] : metric;
    };
    LoadStep step{.load = round_to_digits(values_of("http_reqs")["rate"].number().value_or(0), 3),
                  .is_even = true};
    for (const auto& [name, share] :
         {std::pair("med", 0.5), {"p(90)", 0.9}, {"p(95)", 0.95}, {"p(99)", 0.99}}) {
      if (const std::optional<double> milliseconds = values_of("http_req_duration")[name].number();
          milliseconds > 0) {
        step.latencies.push_back({share, 1e6 * *milliseconds});
      }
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

std::vector<LoadStep> read_load_test(const std::string& file) {
  std::ifstream input = open_input(file);
  try {
    if (is_json(input)) {
      return read_k6_summary(file);
    }
    HeadedTable table(input, "", fmt::format("{} metricname elapsed p50 p99", kLoadNames));
    const bool has_requests = LoadToolColumns(table).are_present();
    std::vector<LoadStep> steps = has_requests ? steps_of(read_seconds(table)) : read_ladder(table);
    if (steps.empty()) {
      refuse_at({file},
                "the test has no period of constant load",
                "hold each load for at least 10s and 200 successful requests");
    }
    return steps;
  } catch (const TableMistake& mistake) {
    refuse_at({file, mistake.line, mistake.column}, mistake.message, mistake.hint);
  }
}

}  // namespace napkin::traced
