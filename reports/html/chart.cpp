#include "reports/html/chart.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <utility>

#include <fmt/format.h>

#include "reports/files/json.h"
#include "reports/html/markup.h"
#include "sim/base/printable.h"
#include "sim/base/ranges.h"

namespace napkin::reports::html {

namespace {

Json axis_json(const Chart::Axis& axis) {
  Json::Object object{
      {"name", printable(axis.name)}, {"unit", printable(axis.unit)}, {"log", axis.is_logarithmic}};
  if (!axis.labels.empty()) {
    object.emplace("labels", axis.labels);
  }
  return object;
}

/// Leaves out x if the series before has the same.
Json series_json(const Chart::Series& series, const Chart::Series* before) {
  constexpr std::array kStyles{"line", "marked", "points", "dashed", "area"};
  constexpr std::array kTones{"next", "main", "light", "soft", "good", "warm", "bad"};
  Json::Array values;
  for (const std::optional<double>& value : series.y) {
    values.push_back(value ? Json(rounded_for_page(*value)) : Json());
  }
  Json::Object object{{"name", printable(series.name)},
                      {"y", std::move(values)},
                      {"style", kStyles.at(static_cast<std::size_t>(series.style))},
                      {"tone", kTones.at(static_cast<std::size_t>(series.tone))}};
  if (before == nullptr || before->x != series.x) {
    object.emplace("x", series.x);
  }
  return object;
}

bool has_a_value(const Chart::Series& series) {
  return std::ranges::any_of(series.y, [](const auto& y) { return y && std::isfinite(*y); });
}

}  // namespace

double rounded_for_page(double value) {
  const double size = std::abs(value);
  if (size < 1e-12 || !std::isfinite(value)) {
    return value;
  }
  double factor = 1;
  while (size * factor < 1000) {
    factor *= 10;
  }
  return std::floor(value * factor + 0.5) / factor;
}

std::string chart_markup(const Chart& chart) {
  if (std::ranges::none_of(chart.series, has_a_value)) {
    return "";
  }
  Json::Array series;
  const Chart::Series* before = nullptr;
  for (const Chart::Series& one : chart.series) {
    series.push_back(series_json(one, std::exchange(before, &one)));
  }
  Json::Array limits;
  for (const Chart::Limit& limit : chart.limits) {
    limits.emplace_back(Json::Object{
        {"name", printable(limit.name)}, {"value", limit.value}, {"onX", limit.is_on_x}});
  }
  const Json data = Json::Object{{"x", axis_json(chart.x)},
                                 {"y", axis_json(chart.y)},
                                 {"series", std::move(series)},
                                 {"limits", std::move(limits)},
                                 {"overTime", chart.is_over_time},
                                 {"skipped", skipped_json(chart.skipped)},
                                 {"small", chart.is_small}};
  return fmt::format("<figure class=\"chart\" hidden><figcaption>{}</figcaption>{}</figure>\n",
                     escaped(chart.title, 120),
                     data_markup("class=\"data\"", data.compact()));
}

Json skipped_json(const std::vector<SkippedSpan>& spans) {
  return collected(spans, [](const SkippedSpan& span) -> Json {
    return Json::Object{{"since", to_seconds(span.since)}, {"until", to_seconds(span.until)}};
  });
}

std::string chart_grid(const std::string& figures) {
  return figures.empty() ? "" : "<div class=\"charts\">\n" + figures + "</div>\n";
}

}  // namespace napkin::reports::html
