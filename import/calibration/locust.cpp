#include "import/calibration/locust.h"

#include <span>

#include "import/traces/samples.h"
#include "sim/base/parse_number.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

class LocustRows {
 public:
  explicit LocustRows(const HeadedTable& table) : table_(table) {}

  /// 0 if the column or its value is missing.
  [[nodiscard]] double number(const TableRow& row, std::string_view heading) const {
    const std::vector<TableCell>& cells = table_.header().cells;
    const auto index = static_cast<std::size_t>(
        std::ranges::find(cells, heading, &TableCell::text) - cells.begin());
    if (is_missing(row.at(index))) {
      return 0;
    }
    const double value = parse_number<double>(table_.plain_number(row, index)).value_or(-1);
    if (!(value >= 0 && value < 1e12)) {
      throw row.mistake(index, "expected a number of at least 0");
    }
    return value;
  }

  [[nodiscard]] LoadStep step_of(std::span<const TableRow> rows) const {
    const auto column = [&](std::string_view heading) {
      return collected(rows, [&](const TableRow& row) { return number(row, heading); });
    };
    const double load = mean_of(column("Requests/s"));
    LoadStep step{.load = round_to_digits(load, 3),
                  .errors = std::min(1.0, mean_of(column("Failures/s")) / std::max(load, 1e-9))};
    for (const auto& [heading, share] : {std::pair("50%", 0.5), {"90%", 0.9}, {"99%", 0.99}}) {
      if (const double latency = quantile_of(column(heading), 0.5); latency > 0) {
        step.latencies.push_back({share, 1e6 * latency});
      }
    }
    return step;
  }

  /// From the totals at both ends.
  [[nodiscard]] std::vector<MeasuredLatency> mean_between(const TableRow& first,
                                                          const TableRow& last) const {
    const auto count = [this](const TableRow& row) { return number(row, "Total Request Count"); };
    const auto time = [&](const TableRow& row) {
      return count(row) * number(row, "Total Average Response Time");
    };
    if (count(last) <= count(first) || time(last) <= time(first)) {
      return {};
    }
    return {{0, 1e6 * (time(last) - time(first)) / (count(last) - count(first))}};
  }

 private:
  const HeadedTable& table_;
};

}  // namespace

std::vector<LoadStep> read_locust(HeadedTable& table, std::size_t names) {
  constexpr std::size_t kWindowRows = 10;  // the rates of a row cover the seconds before it
  const LocustRows reader(table);
  std::vector<std::vector<TableRow>> periods;
  std::map<std::string, double> mix;
  double all = 0;
  for (TableRow row; table.next(row);) {
    if (row.at(names) != "Aggregated") {
      mix[std::string(row.at(names - 1)) + " " + std::string(row.at(names))] +=
          reader.number(row, "Requests/s");
      all += reader.number(row, "Requests/s");
      continue;
    }
    if (periods.empty() ||
        reader.number(periods.back().back(), "User Count") != reader.number(row, "User Count")) {
      periods.emplace_back();
    }
    periods.back().push_back(row);
  }
  for (auto& [label, rate] : mix) {
    rate /= std::max(all, 1e-9);
  }
  const bool is_history = table.find("usercount").has_value();
  std::vector<LoadStep> steps;
  for (const std::vector<TableRow>& period : periods) {
    if (is_history && period.size() < kWindowRows + 3) {
      continue;
    }
    const std::span rows = std::span(period).subspan(is_history ? kWindowRows : 0);
    LoadStep step = reader.step_of(rows);
    step.mix = mix;
    if (is_history &&
        mix.empty()) {  // without --csv-full-history, percentiles count from the start
      step.latencies = reader.mean_between(rows.front(), rows.back());
    }
    if (step.load > 0 && !step.latencies.empty()) {
      steps.push_back(std::move(step));
    }
  }
  return steps;
}

}  // namespace napkin::traced
