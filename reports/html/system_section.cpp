#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "reports/html/markup.h"
#include "reports/html/replay_data.h"
#include "reports/html/sections.h"
#include "reports/html/system_picture.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"

namespace napkin::reports::html {

namespace {

constexpr std::size_t kComponentsMax = 60;

/// Requests per second that a component receives from others, or that its users send.
double rate_of(const RunView& view, const ComponentResult& component) {
  std::int64_t arrived = 0;
  const auto is_in = [&component](const auto& operations) {
    const auto found = operations.lower_bound({component.name, ""});
    return found != operations.end() && found->first == component.name;
  };
  const bool is_traced = is_in(view.graph.entrances) || is_in(view.graph.sources);
  for (const InstanceResult& instance : component.instances) {
    for (const InstanceOperation& operation : instance.operations) {
      const bool is_entrance = view.graph.entrances.contains({component.name, operation.name});
      arrived += is_entrance || !is_traced ? operation.tally.arrived : 0;
    }
  }
  for (const OperationResult& operation : view.result->operations) {
    const bool is_source = view.graph.sources.contains({component.name, operation.name});
    const auto own = component.sent.find(operation.name);
    arrived += !is_source ? 0 : own == component.sent.end() ? operation.tally.arrived : own->second;
  }
  return view.result->per_second(arrived);
}

/// The servers of a component, the busiest first.
std::vector<const Server*> servers_of(const RunView& view, const ComponentResult& component) {
  std::vector<const Server*> servers;
  for (const Server& server : view.servers) {
    if (server.component == &component) {
      servers.push_back(&server);
    }
  }
  return servers;
}

void mark_overload(const RunView& view, SystemPicture::Component& drawn) {
  const auto& overloads = view.result->overloads;
  const auto found = std::ranges::find(overloads, drawn.name, &Overload::component);
  drawn.frame = SystemPicture::Component::Frame::kBad;
  if (found != overloads.end()) {
    drawn.tag = "Bottleneck since " + duration(static_cast<double>(found->since.count()));
    drawn.note = fmt::format("can serve {}", with_unit(found->capacity_per_second, "1/s"));
  }
}

void mark_busiest(const RunView& view, SystemPicture::Component& drawn) {
  drawn.frame = SystemPicture::Component::Frame::kStrong;
  drawn.tag = "Busiest in the run";
  const std::optional<Bottleneck>& limit = view.result->bottleneck;
  if (limit && limit->full_at && limit->component == drawn.name) {
    drawn.note = "full at about " + with_unit(two_digits(*limit->full_at), "1/s");
  }
}

SystemPicture::Component drawn(const RunView& view, const ComponentResult& component) {
  SystemPicture::Component drawn{.name = component.name,
                                 .kind = component.kind,
                                 .instances = component.instances.size(),
                                 .per_second = rate_of(view, component)};
  std::vector<const Server*> servers = servers_of(view, component);
  if (servers.empty()) {
    return drawn;
  }
  const std::optional<Bottleneck>& limit = view.result->bottleneck;  // as in the verdict
  if (servers.front()->is_overloaded) {
    mark_overload(view, drawn);
  } else if (limit ? limit->component == component.name
                   : servers.front() == &view.servers.front()) {
    mark_busiest(view, drawn);
  }
  std::ranges::sort(servers, {}, &Server::instance);
  drawn.loads = collected(servers, &Server::level);
  return drawn;
}

/// Stands in place of the replay if the page has no script.
std::string components_table(const SystemPicture& picture) {
  std::string markup =
      "<table class=\"plain\"><thead><tr><th>Component</th><th class=\"r\">instances</th>"
      "<th class=\"r\">requests</th><th class=\"r\">busy</th></tr></thead><tbody>\n";
  for (const SystemPicture::Component& component : picture.components) {
    markup += fmt::format(
        "<tr><td><b>{}</b> <small>{} {}</small></td><td class=\"r\">{}</td><td class=\"r\">{}</td>"
        "<td class=\"r\">{}</td></tr>\n",
        escaped(component.name, 40),
        escaped(component.kind, 40),
        escaped(component.tag),
        component.instances,
        with_unit(two_digits(component.per_second), "1/s"),
        component.loads.empty() ? "–" : escaped(whole_percent(std::ranges::max(component.loads))));
  }
  return markup + "</tbody></table>\n";
}

}  // namespace

SystemPicture picture_of(const RunView& view) {
  std::vector<const ComponentResult*> components = collected(
      view.result->components, [](const ComponentResult& component) { return &component; });
  if (components.size() > kComponentsMax) {
    // Keeps those that can be the bottleneck.
    std::ranges::sort(components, {}, [&view](const ComponentResult* component) {
      const std::vector<const Server*> servers = servers_of(view, *component);
      return std::pair(servers.empty() ? 0.0 : -servers.front()->level, component);
    });
    components.resize(kComponentsMax);
  }
  const auto draw = [&view](const ComponentResult* component) { return drawn(view, *component); };
  return {.components = collected(components, draw), .graph = view.graph};
}

std::string system_section(const RunView& view) {
  const RunResult& result = *view.result;
  const SystemPicture picture = picture_of(view);
  if (picture.components.empty()) {
    return "";
  }
  std::string how = "Each bar shows how busy a server is.";
  if (result.replications > 1) {
    how += " The replay shows the first replication.";
  }
  if (picture.components.size() < result.components.size()) {
    how += fmt::format(
        " The {} busiest of {} components.", picture.components.size(), result.components.size());
  }
  return section("The system",
                 how,
                 fmt::format("<div id=\"replay\">{}{}</div>\n",
                             components_table(picture),
                             data_markup("class=\"data\"", replay_json(view, picture).compact())));
}

}  // namespace napkin::reports::html
