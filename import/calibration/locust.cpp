#include "import/calibration/locust.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "import/traces/samples.h"
#include "sim/base/parse_number.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/table/load_tool_columns.h"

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

  /// The growth of a total from the first row to the last. After a reset, it begins at 0 again.
  [[nodiscard]] double growth(std::span<const TableRow> rows, std::string_view heading) const {
    double sum = 0;
    for (std::size_t index = 1; index < rows.size(); ++index) {
      const double before = number(rows[index - 1], heading);
      const double now = number(rows[index], heading);
      sum += now < before ? now : now - before;
    }
    return sum;
  }

  /// Per second. The totals are exact, while the rates of a history lag behind by several seconds.
  [[nodiscard]] double rate(std::span<const TableRow> rows, bool of_failures = false) const {
    const double seconds = number(rows.back(), "Timestamp") - number(rows.front(), "Timestamp");
    if (seconds > 0 && has_totals()) {
      return growth(rows, of_failures ? "Total Failure Count" : "Total Request Count") / seconds;
    }
    return mean_of(column(rows, of_failures ? "Failures/s" : "Requests/s"));
  }

  [[nodiscard]] bool has_totals() const {
    return table_.find("totalrequestcount") && table_.find("totalfailurecount");
  }

  /// The percentiles of `settled` cover no earlier load.
  [[nodiscard]] LoadStep step_of(std::span<const TableRow> rows,
                                 std::span<const TableRow> settled) const {
    const double load = rate(rows);
    LoadStep step{.load = round_to_digits(load, 3),
                  .errors = std::min(1.0, rate(rows, true) / std::max(load, 1e-9)),
                  .is_throughput = true};
    for (const auto& [heading, share] : {std::pair("50%", 0.5), {"90%", 0.9}, {"99%", 0.99}}) {
      if (const double latency = quantile_of(column(settled, heading), 0.5); latency > 0) {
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
  [[nodiscard]] Samples column(std::span<const TableRow> rows, std::string_view heading) const {
    return collected(rows, [&](const TableRow& row) { return number(row, heading); });
  }

  const HeadedTable& table_;
};

/// The rows of one number of users.
struct LocustPeriod {
  std::vector<TableRow> sums;
  std::map<std::string, std::vector<TableRow>> named;
};

/// The rows of the names come before their sum.
std::vector<LocustPeriod> locust_periods(HeadedTable& table, std::size_t names) {
  const LocustRows reader(table);
  std::vector<LocustPeriod> periods;
  double users = -1;
  for (TableRow row; table.next(row);) {
    if (const double now = reader.number(row, "User Count"); std::exchange(users, now) != now) {
      periods.emplace_back();
    }
    row.require_text(names - 1);
    row.require_text(names);
    (is_locust_sum(table, row, names)
         ? periods.back().sums
         : periods.back().named[std::string(row.at(names - 1)) + " " + std::string(row.at(names))])
        .push_back(row);
  }
  return periods;
}

}  // namespace

std::vector<LoadStep> read_locust(HeadedTable& table, std::size_t names) {
  constexpr std::size_t kWindowRows = 10;  // the percentiles and rates of a row cover earlier ones
  const LocustRows reader(table);
  const bool is_history = table.find("usercount").has_value();
  const std::size_t rows_min = !is_history           ? 1
                               : reader.has_totals() ? kWindowRows - 1
                                                     : kWindowRows + 3;
  std::vector<LoadStep> steps;
  for (const auto& [sums, named] : locust_periods(table, names)) {
    if (sums.size() < rows_min) {
      continue;
    }
    // The first fifth is a transition.
    const auto measured = [&](const std::vector<TableRow>& all) {
      const std::size_t first = reader.has_totals() ? all.size() / 5 : kWindowRows;
      return std::span(all).subspan(std::min({first, kWindowRows, all.size() - 1}));
    };
    const std::span rows = measured(sums);
    LoadStep step =
        reader.step_of(rows, std::span(sums).subspan(std::min(kWindowRows, sums.size() - 1)));
    double all = 0;
    for (const auto& [label, own] : named) {
      all += step.mix[label] = reader.rate(measured(own));
    }
    for (auto& [label, share] : step.mix) {
      share /= std::max(all, 1e-9);
    }
    // Without --csv-full-history, percentiles count from the start.
    if (is_history && named.empty()) {
      step.latencies = reader.mean_between(rows.front(), rows.back());
    }
    if (step.load > 0 && !step.latencies.empty()) {
      steps.push_back(std::move(step));
    }
  }
  return steps;
}

}  // namespace napkin::traced
