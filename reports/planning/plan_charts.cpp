#include "reports/planning/plan_charts.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "reports/planning/sweep_table.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/measure/measure_table.h"

namespace napkin::reports {

namespace {

using html::Chart;
using planning::LoadPoint;

constexpr std::size_t kChartsMax = 4;

std::vector<std::string> charted_percentiles(const std::vector<planning::SweepRow>& rows) {
  std::vector<std::string> names;
  for (const planning::SweepRow& row : rows) {
    for (const planning::SweepValue& value : row.measures) {
      if (value.name.function == "p99" && names.size() < kChartsMax) {
        add_once(names, value.measure);
      }
    }
  }
  return names;
}

std::optional<double> measured_in(const planning::SweepRow& row, const std::string& measure) {
  const auto* const found = find_in(row.measures, measure, &planning::SweepValue::measure);
  return found == nullptr ? std::nullopt : found->value;
}

/// The axis whose values are all numbers, with the most different ones.
std::optional<std::size_t> numeric_axis(const std::vector<planning::SweepRow>& rows,
                                        std::size_t axes) {
  std::optional<std::size_t> best;
  std::size_t most = 0;
  for (std::size_t axis = 0; axis < axes; ++axis) {
    std::set<std::string> values;
    bool is_numeric = true;
    for (const planning::SweepRow& row : rows) {
      values.insert(row.values[axis]);
      is_numeric = is_numeric && parse_any_quantity(row.values[axis]);
    }
    if (is_numeric && values.size() > most) {
      best = axis;
      most = values.size();
    }
  }
  return best;
}

/// Several lines would hide each other's intervals.
void add_limit_and_interval(const std::vector<planning::SweepRow>& rows,
                            const std::string& measure,
                            Chart& chart) {
  for (const planning::SweepValue& objective : rows.front().measures) {
    // A stored sweep has an objective as the scenario writes it.
    const std::size_t sign = objective.measure.find_last_of("<=");
    if (objective.measure.starts_with(measure) && sign != std::string::npos) {
      if (const auto limit =
              parse_any_quantity(trimmed(std::string_view(objective.measure).substr(sign + 1)))) {
        chart.limits.push_back({"limit " + duration(limit->value), limit->value});
      }
    }
  }
  if (chart.series.size() != 1) {
    return;
  }
  for (const auto& [name, end] : {std::pair("95% interval, from", &planning::SweepValue::lowest),
                                  std::pair("to", &planning::SweepValue::highest)}) {
    const auto value = [&measure, member = end](const planning::SweepRow& row) {
      const auto* const own = find_in(row.measures, measure, &planning::SweepValue::measure);
      return own == nullptr ? std::nullopt : own->*member;
    };
    chart.series.push_back({name,
                            chart.series.front().x,
                            collected(rows, value),
                            Chart::Style::kDashed,
                            Chart::Tone::kSoft});
  }
}

}  // namespace

std::vector<Chart> latency_charts(const std::vector<LoadPoint>& points,
                                  const LoadParameter& parameter,
                                  const std::vector<Chart::Limit>& limits) {
  std::vector<Chart> charts;
  const auto add = [&](const std::string& title, const auto& value_of) -> Chart& {
    return charts.emplace_back(Chart{.title = title,
                                     .x = {"load", parameter.unit()},
                                     .y = {"latency", "ns", true},
                                     .series = {{.name = title,
                                                 .x = collected(points, &LoadPoint::load),
                                                 .y = collected(points, value_of),
                                                 .style = Chart::Style::kLineWithPoints,
                                                 .tone = Chart::Tone::kMain}},
                                     .limits = limits});
  };
  for (std::size_t index = 0; !points.empty() && index < points[0].objectives.size(); ++index) {
    const ExpectationResult& objective = points[0].objectives[index];
    if (objective.unit == "ns" && charts.size() < kChartsMax) {
      add(objective.text, [&objective](const LoadPoint& point) {
        const auto* const own = find_in(point.objectives, objective.text, &ExpectationResult::text);
        return own == nullptr ? std::nullopt : own->value;
      }).limits.push_back({"limit " + duration(objective.limit), objective.limit});
    }
  }
  if (charts.empty()) {
    for (const std::string& name : charted_percentiles(collected(points, &LoadPoint::row))) {
      add(name, [&name](const LoadPoint& point) { return measured_in(point.row, name); });
    }
  }
  return charts;
}

Table latency_table(const std::vector<LoadPoint>& points, const LoadParameter& parameter) {
  std::vector<std::string> objectives;  // the table has the p99 anyway
  for (const LoadPoint& point : points) {
    for (const ExpectationResult& objective : point.objectives) {
      if (objective.unit == "ns" && objective.measure.function != "p99") {
        add_once(objectives, objective.text);
      }
    }
  }
  const auto row_of = [&](const LoadPoint& point) {
    planning::SweepRow row = point.row;
    row.values = {parameter.text(point.load)};
    for (const std::string& text : objectives) {
      const auto* const own = find_in(point.objectives, text, &ExpectationResult::text);
      row.values.push_back(own != nullptr && own->value ? duration(*own->value) : "-");
    }
    return row;
  };
  return sweep_table(collected(points, row_of), {"load"}, objectives);
}

std::vector<Chart> sweep_charts(const std::vector<planning::SweepRow>& rows,
                                const std::vector<std::string>& paths) {
  constexpr std::size_t kLinesMax = 8;
  const std::optional<std::size_t> axis = numeric_axis(rows, paths.size());
  if (!axis) {
    return {};
  }
  const Parsed<Quantity> first = parse_any_quantity(rows.front().values[*axis]);
  return collected(charted_percentiles(rows), [&](const std::string& measure) {
    Chart chart{
        .title = measure, .x = {paths[*axis], unit_of(first->kind)}, .y = {"latency", "ns", true}};
    for (const planning::SweepRow& row : rows) {
      std::vector<std::string> others;
      for (std::size_t other = 0; other < paths.size(); ++other) {
        if (other != *axis) {
          others.push_back(paths[other] + "=" + row.values[other]);
        }
      }
      const std::string name =
          others.empty() ? measure : fmt::format("{}", fmt::join(others, ", "));
      Chart::Series* line = find_in(chart.series, name, &Chart::Series::name);
      if (line == nullptr && chart.series.size() == kLinesMax) {
        chart.title = fmt::format("{}: the first {} lines", measure, kLinesMax);
        continue;
      }
      if (line == nullptr) {
        line = &chart.series.emplace_back(
            Chart::Series{.name = name, .style = Chart::Style::kLineWithPoints});
      }
      line->x.push_back(parse_any_quantity(row.values[*axis])->value);
      line->y.push_back(measured_in(row, measure));
    }
    add_limit_and_interval(rows, measure, chart);
    return chart;
  });
}

Json measures_json(const planning::SweepRow& row, Json::Object& units) {
  Json::Object measures;
  for (const planning::SweepValue& value : row.measures) {
    measures.emplace(value.measure, value.value);
    units.emplace(value.measure, value.unit);
  }
  return measures;
}

}  // namespace napkin::reports
