#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "reports/html/markup.h"
#include "reports/html/replay_data.h"
#include "reports/html/sections.h"
#include "sim/base/numbers.h"
#include "sim/measure/result_queries.h"

namespace napkin::reports::html {

namespace {

constexpr std::size_t kShownServersMax = 16;

/// The overloaded servers and the busiest one of each component.
std::vector<const Server*> shown_servers(const RunView& view) {
  std::set<const ComponentResult*> seen;
  std::vector<const Server*> shown;
  for (const Server& server : view.servers) {
    constexpr std::size_t kPerComponent = 3;
    const auto alike = std::ranges::count(shown, server.component, &Server::component);
    const bool is_first = seen.insert(server.component).second;
    if (shown.size() < kShownServersMax &&
        (is_first || (server.is_overloaded && alike < std::ptrdiff_t{kPerComponent}) ||
         server.component->instances.size() == 2)) {
      shown.push_back(&server);
    }
  }
  return shown;
}

/// The average of each window, divided by `whole`.
Chart::Series level_series(std::string name, const GaugeSeries& levels, double whole) {
  Chart::Series series{.name = std::move(name)};
  for (std::size_t index = 0; index < levels.size(); ++index) {
    const Windows& windows = levels.windows();
    series.x.push_back(page_seconds(windows.begin_of(index) + windows.width() / 2));
    series.y.emplace_back(levels.average(index) / whole);
  }
  return series;
}

/// The main series of a component, then the load of its shown servers and their queues.
std::string component_charts(const RunView& view,
                             const ComponentResult& component,
                             const std::vector<const Server*>& servers) {
  const auto chart_of = [&component](const std::string& name, const std::string& unit) {
    return Chart{.title = component.name + ": " + name,
                 .y = {.unit = unit},
                 .is_over_time = true,
                 .is_small = true};
  };
  std::string markup;
  for (const NamedSeries& series : component.series) {
    Chart chart = chart_of(series.name, series.unit);
    chart.series = {{.name = series.name,
                     .y = {series.values.begin(), series.values.end()},
                     .style = Chart::Style::kArea,
                     .tone = Chart::Tone::kMain}};
    for (const std::int64_t time : series.times_ns) {
      chart.series.front().x.push_back(page_seconds(std::chrono::nanoseconds{time}));
    }
    markup += chart_markup(chart);
  }
  Chart busy = chart_of("busy", "ratio");
  busy.limits = {{.value = 1}};
  Chart waiting = chart_of("waiting", "requests");
  bool has_queue = false;
  for (const Server* const server : servers) {
    const ResourceResult& resource = *server->resource;
    if (server->component == &component && resource.capacity > 0) {
      const std::string name =
          place_name(*view.result, server->instance->address) + ", " + resource.name;
      busy.series.push_back(
          level_series(name, resource.busy, static_cast<double>(resource.capacity)));
      waiting.series.push_back(level_series(name, resource.queue, 1));
      has_queue = has_queue || std::ranges::any_of(waiting.series.back().y,
                                                   [](const auto& mean) { return mean >= 1; });
    }
  }
  return markup + chart_markup(busy) + (has_queue ? chart_markup(waiting) : "");
}

std::string note_of(const Server& server) {
  if (server.resource->role != ResourceRole::kHardware) {
    return server.component->kind + " · " + server.resource->name;
  }
  if (!server.instance->label.empty()) {
    return server.instance->label;
  }
  const std::size_t count = server.component->instances.size();
  return server.resource->pool ? fmt::format("{} · mean of {}", server.component->kind, count)
         : count > 2 && !server.is_overloaded
             ? fmt::format("{} · busiest of {}", server.component->kind, count)
             : server.component->kind;
}

std::string row(const RunView& view, const Server& server) {
  const ResourceResult& resource = *server.resource;
  const double mean = resource.queue_mean;
  return fmt::format(
      "<tr><td><b title=\"{}\">{}</b> <small>{}</small></td><td class=\"r\">{}</td>"
      "<td class=\"r\">{}</td><td class=\"r\">{}</td><td class=\"r\">{}</td></tr>\n",
      escaped(server.instance->address),
      escaped(place_name(*view.result, server.instance->address), 40),
      escaped(note_of(server), 40),
      whole_percent(resource.lasting().utilisation),
      whole_percent(peak_of(resource)),
      mean < 0.1 ? "0" : with_prefix(two_digits(mean)),
      with_prefix(static_cast<double>(resource.queue_maximum)));
}

}  // namespace

std::string components_section(const RunView& view) {
  const std::vector<const Server*> servers = shown_servers(view);
  std::string charts;
  std::size_t charted = 0;
  for (const ComponentResult& component : view.result->components) {
    const std::string own = component_charts(view, component, servers);
    const bool has_server = std::ranges::count(servers, &component, &Server::component) > 0;
    if (!own.empty() && (has_server || ++charted <= kShownServersMax)) {
      charts += own;
    }
  }
  std::string rows;
  for (const Server* const server : servers) {
    rows += row(view, *server);
  }
  if (rows.empty() && charts.empty()) {
    return "";
  }
  const std::string table =
      "<table class=\"parts\"><thead><tr><th>Server</th><th class=\"r\">busy</th>"
      "<th class=\"r\">at most</th><th class=\"r\">waiting</th><th class=\"r\">at most</th></tr>"
      "</thead><tbody>\n" +
      rows + "</tbody></table>\n";
  return section("How busy each component was",
                 "The main measures of each component, and the busiest resource of its servers.",
                 chart_grid(charts) + (rows.empty() ? "" : table));
}

}  // namespace napkin::reports::html
