#include "reports/planning/capacity_limits.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/planning/plain_words.h"
#include "sim/base/numbers.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"
#include "sim/stats/fullness.h"

namespace napkin::reports {

using planning::CapacityAnswer;
using planning::CapacityReport;
using planning::PartLimit;

namespace {

/// "1.05k/s x 3.6ms = 3.8 of 4 cores".
std::string arithmetic_text(const PartLimit::Arithmetic& forecast) {
  const double work_ns = 1e9 * forecast.work_seconds_per_second / forecast.requests_per_second;
  const std::int64_t cores = forecast.cores;
  return fmt::format("{} x {} = {} of {} {}",
                     with_unit(two_digits(forecast.requests_per_second), "1/s"),
                     duration(two_digits(work_ns)),
                     fmt::format("{:g}", two_digits(forecast.work_seconds_per_second)),
                     cores,
                     cores == 1 ? "core" : "cores");
}

}  // namespace

Table limits_table(const CapacityReport& report, bool has_formulas) {
  const CapacityAnswer& answer = report.answer;
  constexpr std::size_t kRowsMax = 4;
  constexpr double kWorthARow = 0.05;
  const std::optional<double> chosen = report.load();
  std::vector<Table::Column> columns{
      {"part", Table::Align::kLeft, 10},
      {chosen ? "busy at " + printable(answer.parameter.text(answer.parameter.round(*chosen)))
              : "busy",
       Table::Align::kRight},
      {"full at", Table::Align::kRight},
      {"formula", Table::Align::kRight},
      {"", Table::Align::kLeft, 12}};
  columns.resize(!report.scales_load ? 2 : has_formulas ? columns.size() : 3);
  Table table(columns);
  std::size_t rows = 0;
  for (const PartLimit& limit : report.limits) {
    if (limit.busy < kWorthARow || ++rows > kRowsMax) {
      continue;
    }
    const double load = limit.busy * limit.full_at;
    const auto text = [&](double value) {
      return printable(answer.parameter.text(answer.parameter.round(value)));
    };
    // A part that is always busy may have far more work than it can do.
    const bool is_saturated = !chosen && limit.busy >= kAlwaysBusy && limit.forecast < limit.busy;
    const std::string bound = is_saturated ? "at most " : limit.is_shielded ? "above " : "";
    std::vector<Table::Cell> cells{
        {printable(resource_words(limit.name()) + (limit.state.empty() ? "" : " " + limit.state))},
        {whole_percent(limit.busy)},
        {bound + text(limit.full_at)},
        {limit.forecast > 0 && !limit.is_shielded ? text(load / limit.forecast) : "-"},
        {limit.arithmetic ? arithmetic_text(*limit.arithmetic) : ""}};
    cells.resize(columns.size());
    table.add_row(std::move(cells));
  }
  return table;
}

void add_empty_caches(const CapacityReport& report,
                      std::optional<double> advised,
                      Findings& answer) {
  for (const auto& one : report.empty_caches) {
    if (one.load >= report.load()) {
      answer.note(fmt::format("With {} empty, no part is full at this load.", one.cache));
      continue;
    }
    const std::string load =
        report.answer.text(report.answer.parameter.round(two_digits(one.load)));
    answer.caveat(
        (one.is_allowance
             ? fmt::format(
                   "While {} is empty, a load above {} uses {} up faster than it is renewed.",
                   one.cache,
                   load,
                   one.resource)
             : fmt::format("While {} is empty, {} is full at {}.", one.cache, one.resource, load)) +
        (advised > one.load ? " If that must be survived, plan for less than that instead." : ""));
  }
}

}  // namespace napkin::reports
