#include "sim/table/rate_curve.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <optional>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "sim/base/units.h"
#include "sim/table/json_tables.h"
#include "sim/table/load_tool_columns.h"
#include "sim/table/time_column.h"

namespace napkin {
namespace {

constexpr std::size_t kPointsMax = 1'000'000;
constexpr std::int64_t kCurveSpanMax = std::int64_t{10} * 365 * 86'400 * 1'000'000'000;
constexpr std::string_view kCounts = "count";     // of each interval
constexpr std::string_view kCounter = "counter";  // the total so far
constexpr const char* kUnitHint =
    "write {file: FILE, unit: /s}, or unit: /min, count (of each interval) or counter (a total)";

struct CurveSample {
  std::int64_t at = 0;
  double value = 0;
  std::uint32_t line = 0;
};

/// The unit that a heading states or implies; empty if it may be a rate or a count.
std::string unit_of_heading(std::string_view text) {
  const Heading heading = read_heading(text, QuantityKind::kRate);
  const std::string lower = lower_case(text);
  const bool is_query = lower.find("rate(") != std::string::npos;  // of Prometheus
  if (is_query) {
    const std::string_view end =
        std::string_view(lower).substr(std::min(lower.rfind(']'), lower.size()));
    return lower.find('*') == std::string::npos && end.find('/') == end.npos ? "/s" : "";
  }
  if (!heading.unit.empty()) {
    return heading.unit;
  }
  const bool is_count =
      is_among(heading.name, "count sum requestcount requestcountsum invocations");
  return std::string(is_count ? kCounts : "");
}

std::vector<std::size_t> rate_columns(const HeadedTable& table,
                                      const TimeColumn& times,
                                      const TableOptions& options) {
  std::vector<std::size_t> columns =
      options.column.empty() ? table.number_columns() : table.named("column", options.column);
  std::erase_if(columns, [&times](std::size_t index) { return times.is_column(index); });
  if (columns.empty()) {
    throw table.sample().front().mistake(
        0, "the table has no column of rates", "write a time and a rate in each row");
  }
  if (!options.column.empty()) {
    return columns;
  }
  const std::vector<std::size_t> all = columns;
  const auto prefer = [&](auto is_better) {
    if (std::ranges::any_of(columns, is_better)) {
      std::erase_if(columns, [&](std::size_t index) { return !is_better(index); });
    }
  };
  prefer([&](std::size_t index) {
    return !unit_of_heading(table.header().at(index)).empty() ||
           is_among(lower_case(table.header().at(index)), "rate value") ||
           parse_quantity(table.sample().front().at(index), QuantityKind::kRate);
  });
  prefer([&](std::size_t index) { return table.header().at(index) != "Failures/s"; });  // of Locust
  if (columns.size() > 1) {
    throw table.header().mistake(
        0,
        "several columns may be the rate: " + table.list(all),
        "write {file: FILE, column: NAME}; column: \"*\" adds all of them");
  }
  return columns;
}

/// Reads the values of the rows, as rates per second or as counts.
class RateCells {
 public:
  RateCells(const HeadedTable& table, std::vector<std::size_t> columns, const TableOptions& options)
      : table_(table), columns_(std::move(columns)) {
    for (const std::size_t index : columns_) {
      units_.push_back(options.unit.empty() ? unit_of_heading(table.header().at(index))
                                            : options.unit);
    }
  }

  /// The sum of the columns; nothing if all are missing.
  std::optional<double> read(const TableRow& row) {
    std::optional<double> sum;
    for (std::size_t index = 0; index < columns_.size(); ++index) {
      if (!is_missing(row.at(columns_[index]))) {
        sum = sum.value_or(0) + read_cell(row, columns_[index], units_[index]);
      }
    }
    return sum;
  }

  /// "/s", "count", "counter", or empty for numbers without a unit.
  [[nodiscard]] std::string meaning() const { return meaning_.value_or(""); }

 private:
  double read_cell(const TableRow& row, std::size_t index, const std::string& unit) {
    const std::string text = table_.plain_number(row, index);
    Parsed<Quantity> read = parse_quantity(text, QuantityKind::kNumber);
    const bool is_rate = !read || (!unit.empty() && unit != kCounts && unit != kCounter);
    if (is_rate) {
      read = parse_quantity(read ? text + " " + unit : text, QuantityKind::kRate);
    }
    if (!read || read->value < 0) {
      throw row.mistake(
          index, read ? "the rate is negative" : read.mistake.message, read.mistake.hint);
    }
    const std::string meaning = is_rate ? "/s" : unit;
    if (read->value > 0 && meaning_.value_or(meaning) != meaning) {
      throw row.mistake(index, "only some of the values are rates with a unit", kUnitHint);
    }
    meaning_ = read->value > 0 ? meaning : meaning_;
    return read->value;
  }

  const HeadedTable& table_;
  std::vector<std::size_t> columns_;
  std::vector<std::string> units_;
  std::optional<std::string> meaning_;
};

/// The median of the times between two samples. Requires: at least two samples.
std::int64_t usual_step(const std::vector<CurveSample>& samples) {
  std::vector<std::int64_t> steps;
  for (std::size_t index = 1; index < samples.size(); ++index) {
    steps.push_back(samples[index].at - samples[index - 1].at);
  }
  std::ranges::sort(steps);
  return steps[(steps.size() - 1) / 2];
}

/// Adds a constant rate from `since` to the last nanosecond before `until`.
void add_level(RateCurve& curve, std::int64_t since, std::int64_t until, double count) {
  const double rate = count * 1e9 / static_cast<double>(until - since);
  curve.points.push_back({since, rate});
  if (until - 1 > since) {
    curve.points.push_back({until - 1, rate});
  }
}

/// A count belongs to the interval that starts at its time. CloudWatch omits an interval without
/// requests, so a gap has none.
RateCurve curve_of_counts(const std::vector<CurveSample>& samples) {
  RateCurve curve;
  const std::int64_t step = usual_step(samples);
  std::size_t gaps = 0;
  for (std::size_t index = 0; index < samples.size(); ++index) {
    const std::int64_t since = samples[index].at;
    const std::int64_t next = index + 1 < samples.size() ? samples[index + 1].at : since + step;
    const std::int64_t until = next - since > step + step / 2 ? since + step : next;
    add_level(curve, since, until, samples[index].value);
    if (until < next) {
      add_level(curve, until, next, 0);
      ++gaps;
    }
  }
  curve.warning =
      gaps == 0 ? ""
                : fmt::format("gaps between the counts have no requests; the file has {}", gaps);
  return curve;
}

/// A counter that falls has started again at 0.
RateCurve curve_of_counter(const std::vector<CurveSample>& samples) {
  RateCurve curve;
  for (std::size_t index = 1; index < samples.size(); ++index) {
    const CurveSample& before = samples[index - 1];
    const double value = samples[index].value;
    add_level(
        curve, before.at, samples[index].at, value < before.value ? value : value - before.value);
  }
  return curve;
}

RateCurve curve_of(const std::vector<CurveSample>& samples,
                   const std::string& meaning,
                   const TableOptions& options) {
  constexpr std::size_t kRisingSamplesMin = 10;
  const bool is_rising = samples.size() >= kRisingSamplesMin &&
                         samples.front().value < samples.back().value &&
                         std::ranges::is_sorted(samples, {}, &CurveSample::value);
  if (meaning == kCounts && options.unit.empty() && is_rising) {
    throw TableMistake{.message = "the counts only rise, so they may be totals", .hint = kUnitHint};
  }
  if ((meaning == kCounts || meaning == kCounter) && samples.size() < 2) {
    throw TableMistake{.message = "a single count gives no rate",
                       .hint = "write at least two rows"};
  }
  if (meaning == kCounts || meaning == kCounter) {
    return meaning == kCounts ? curve_of_counts(samples) : curve_of_counter(samples);
  }
  if (meaning.empty() && std::ranges::max(samples, {}, &CurveSample::value).value > 0) {
    throw TableMistake{
        samples.front().line, 1, "the values have no unit: they may be rates or counts", kUnitHint};
  }
  RateCurve curve;
  for (const CurveSample& sample : samples) {
    curve.points.push_back({sample.at, sample.value});
  }
  return curve;
}

/// The workers of a distributed Locust report every three seconds. If most rows show no change,
/// only the totals after a report count. A longer silence is a stall.
std::vector<CurveSample> at_reports(const std::vector<CurveSample>& samples) {
  constexpr std::size_t kRowsOfReport = 3;
  std::size_t changes = 0;
  std::size_t after_silence = 0;
  for (std::size_t index = 2; index < samples.size(); ++index) {
    const bool has_changed = samples[index].value != samples[index - 1].value;
    changes += has_changed ? 1U : 0U;
    after_silence += has_changed && samples[index - 1].value == samples[index - 2].value ? 1U : 0U;
  }
  if (kRowsOfReport * after_silence <= changes) {
    return samples;
  }
  std::vector<CurveSample> kept{samples.front()};
  std::size_t last = 0;
  for (std::size_t index = 1; index < samples.size(); ++index) {
    if (index >= last + kRowsOfReport && samples[index].value != samples[index - 1].value) {
      if (index > last + 2 * kRowsOfReport) {
        kept.push_back(samples[index - kRowsOfReport]);
      }
      kept.push_back(samples[last = index]);
    }
  }
  if (last + kRowsOfReport < samples.size() || last == 0) {
    kept.push_back(samples.back());
  }
  return kept;
}

void sort_samples(std::vector<CurveSample>& samples, std::int64_t start) {
  if (samples.empty()) {
    throw TableMistake{.message = "the file has no values"};
  }
  std::ranges::sort(
      samples, {}, [](const CurveSample& one) { return std::pair(one.at, one.line); });
  const auto twice = std::ranges::adjacent_find(samples, {}, &CurveSample::at);
  if (twice != samples.end()) {
    throw TableMistake{std::next(twice)->line,
                       1,
                       fmt::format("line {} has the same time", twice->line),
                       "write one row for each time, with one column for each series"};
  }
  if (samples.back().at - start > kCurveSpanMax) {
    throw TableMistake{samples.back().line, 1, "this time is more than 10 years after the start"};
  }
  for (CurveSample& sample : samples) {
    sample.at -= start;
  }
}

RateCurve read_curve_table(std::istream& input, TableOptions options) {
  HeadedTable table(input, options.decimal, kTimeNames);
  const std::optional<std::size_t> names = locust_names(table);
  // The rate of Locust is a mean over ten earlier seconds, and stands still if no request ends.
  const std::optional<std::size_t> totals =
      names && options.column.empty() ? table.find("totalrequestcount") : std::nullopt;
  if (totals) {
    options.column = table.header().at(*totals);
    options.unit = kCounter;
  }
  const std::optional<std::size_t> time_index = TimeColumn::find(table, options);
  if (!time_index) {
    throw table.header().mistake(
        0, "the table has no column of times", "write {file: FILE, time: COLUMN}");
  }
  TimeColumn times(table, *time_index, options);
  RateCells cells(table, rate_columns(table, times, options), options);
  std::vector<CurveSample> samples;
  std::size_t missing = 0;
  std::int64_t start = times.are_offsets() ? 0 : std::numeric_limits<std::int64_t>::max();
  const auto is_sum = [&](const TableRow& row) {
    return names && is_locust_sum(table, row, *names);
  };
  const bool has_sums = std::ranges::any_of(table.sample(), is_sum);
  for (TableRow row; table.next(row);) {
    if (has_sums && !is_sum(row)) {
      continue;
    }
    const std::int64_t at = times.read(row);
    start = std::min(start, at);
    if (const std::optional<double> value = cells.read(row)) {
      samples.push_back({at, *value, row.line});
    } else {
      ++missing;
    }
    if (samples.size() > kPointsMax) {
      throw row.mistake(0, "the curve has too many points", "at most 1M");
    }
  }
  sort_samples(samples, start);
  RateCurve curve = totals && samples.size() > 1 ? curve_of_counter(at_reports(samples))
                                                 : curve_of(samples, cells.meaning(), options);
  if (missing > 0 && curve.warning.empty()) {
    curve.warning = fmt::format("rows without a value are left out; the file has {}", missing);
  }
  if (names && cells.meaning() == "/s") {
    curve.warning += curve.warning.empty() ? "" : "; ";
    curve.warning +=
        "the rates of Locust are means over ten seconds, so short peaks are too low; "
        "its Total Request Count is exact";
  }
  return curve;
}

}  // namespace

RateCurve read_rate_curve(std::istream& input, const TableOptions& options) {
  if (!is_json(input)) {
    return read_curve_table(input, options);
  }
  std::string warning;
  std::istringstream table(series_as_csv(input, warning));
  try {
    RateCurve curve = read_curve_table(table, options);
    curve.warning =
        warning + (warning.empty() || curve.warning.empty() ? "" : "; ") + curve.warning;
    return curve;
  } catch (TableMistake& mistake) {
    mistake.line = 0;  // the lines of the table are not those of the file
    throw;
  }
}

}  // namespace napkin
