// Configuration in YAML or JSON: that of Envoy, Patroni, etcd and MongoDB.
#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "import/configs/config_words.h"
#include "import/configs/configuration.h"
#include "sim/base/encoding.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/yaml/diagnostic.h"
#include "sim/yaml/loader.h"

namespace napkin::traced {

namespace {

/// Absent after a note, which quotes nothing, because the line may have a password.
Node tree_of_config(const ConfigText& text, Configuration& into) {
  Diagnostics diagnostics;
  Node root;
  try {
    root = load_text(std::make_shared<const Source>(Source{.name = text.file, .text = text.text}),
                     diagnostics,
                     {.file_bytes_max = text.text.size() + 1,
                      .depth_max = 64,
                      .nodes_max = 200'000,
                      .scalar_bytes_max = text.text.size() + 1,
                      .key_bytes_max = 1024,
                      .allows_any_bytes_in_comments = true});
  } catch (const TooManyMistakes&) {
    root = {};
  }
  if (diagnostics.empty()) {
    return root;
  }
  const Diagnostic first = diagnostics.sorted().front();
  into.unread.push_back(text.origin(std::max(first.mark.line, 1U)) +
                        ": the YAML has a mistake, so this configuration is left out" +
                        (first.hint == kSaveAsUtf8 ? "; " + first.hint : ""));
  return {};
}

/// The scalars of a value, with spaces between them.
void add_scalars(const Node& node, std::string& text) {
  text += text.empty() || node.text().empty() ? node.text() : " " + node.text();
  for_each_child(node, [&text](const Node& child) { add_scalars(child, text); });
}

/// Adds each key with the key above it as its scope. `skipped` are keys, separated by spaces.
void add_nested_keys(const ConfigText& text,
                     const Node& node,
                     const std::string& scope,
                     std::string_view skipped,
                     std::vector<ConfigSetting>& settings) {
  for (const Node& item : node.items()) {
    add_nested_keys(text, item, scope, skipped, settings);
  }
  for (const NodeEntry& entry : node.entries()) {
    if (entry.key.empty() || is_among(entry.key, skipped)) {
      continue;
    }
    if (const Node seconds = entry.value.at("seconds"), nanos = entry.value.at("nanos");
        seconds || nanos) {
      const double time = parse_number<double>(seconds.text()).value_or(0) +
                          parse_number<double>(nanos.text()).value_or(0) / 1e9;
      settings.push_back(
          {entry.key, fmt::format("{}s", time), text.origin(entry.mark.line), scope});
      continue;
    }
    const bool is_section =
        entry.value.is_map() || std::ranges::any_of(entry.value.items(), &Node::is_map);
    ConfigSetting setting{entry.key, "", text.origin(entry.mark.line), scope, is_section};
    if (is_section) {
      const std::vector<Node>& items = entry.value.items();
      setting.value =
          !items.empty() && items.front().at("name") ? items.front().at("name").text() : "true";
    } else {
      add_scalars(entry.value, setting.value);
    }
    settings.push_back(std::move(setting));
    // Envoy has a list of thresholds between the circuit breakers and their keys.
    add_nested_keys(
        text, entry.value, entry.key == "thresholds" ? scope : entry.key, skipped, settings);
  }
}

/// Calls `use` with each map below `node` that has this key, but not with those inside it.
template <class Use>
void for_each_map_with(const Node& node, std::string_view key, const Use& use) {
  if (node.at(key)) {
    use(node);
  } else {
    for_each_child(node, [&](const Node& child) { for_each_map_with(child, key, use); });
  }
}

class EnvoyRoutes {
 public:
  EnvoyRoutes(const ConfigText& text, const Node& resources, Configuration& into)
      : text_(text), into_(into) {
    const Node clusters = resources.at("clusters");
    for (const Node& cluster : clusters.items()) {
      clusters_.emplace(cluster.at("name").text(), cluster);
    }
  }

  /// A filter is a manager of HTTP connections, or a TCP proxy.
  void add_filter(const Node& filter) {
    const Node config = filter.at("typed_config") ? filter.at("typed_config") : filter.at("config");
    std::vector<ConfigSetting> outer;
    add_nested_keys(text_, config, "", "route_config access_log tracing http_filters", outer);
    const Node http_filters = config.at("http_filters");
    approval_ = {};
    for (const Node& one : http_filters.items()) {
      const std::string name = one.at("name").text();
      if (name.ends_with("ext_authz")) {
        needs_approval_ = one.at("typed_config").at("failure_mode_allow").text() != "true";
        for_each_map_with(one, "timeout", [&](const Node& map) {
          outer.push_back({.name = "the timeout of ext_authz",
                           .origin = text_.origin(map.at("timeout").mark().line)});
        });
        for (const std::string_view key : {"cluster", "cluster_name"}) {
          for_each_map_with(one, key, [&](const Node& map) { approval_ = map.at(key); });
        }
      }
      outer.push_back({name.substr(name.rfind('.') + 1), "true", text_.origin(one.mark().line)});
    }
    add_route(config, outer, true, "");
    const Node hosts = config.at("route_config").at("virtual_hosts");
    for (const Node& host : hosts.items()) {
      std::vector<ConfigSetting> of_host = outer;
      add_nested_keys(text_, host, "", "routes", of_host);
      const Node routes = host.at("routes");
      for (const Node& route : routes.items()) {
        add_route(route.at("route"),
                  of_host,
                  route.at("match").at("prefix").text() == "/",
                  "RouteAction");
      }
    }
  }

 private:
  void add_route(const Node& action,
                 const std::vector<ConfigSetting>& inherited,
                 bool is_default,
                 const std::string& scope) {
    std::vector<std::pair<Node, double>> names = {{action.at("cluster"), 1}};
    const Node weighted = action.at("weighted_clusters").at("clusters");
    double all = action.at("cluster") ? 1 : 0;
    for (const Node& one : weighted.items()) {
      names.emplace_back(one.at("name"),
                         parse_number<std::uint32_t>(one.at("weight").text()).value_or(1));
      all += names.back().second;
    }
    for (const auto& [name, weight] : names) {
      const auto cluster = clusters_.find(name.text());
      if (name && cluster == clusters_.end()) {
        into_.unread.push_back(text_.origin(name.mark().line) + ": the file lacks this cluster");
      } else if (name && into_.has_room_for_route(text_.origin(name.mark().line))) {
        ProxyRoute route{name.text(), text_.origin(name.mark().line), is_default};
        route.settings = inherited;
        // The retry policy of a route replaces that of its virtual host.
        std::erase_if(route.settings, [&action](const ConfigSetting& one) {
          return action.at("retry_policy") && one.scope == "retry_policy";
        });
        add_nested_keys(text_,
                        scope.empty() ? Node() : action,
                        scope,
                        "weighted_clusters request_mirror_policies",
                        route.settings);
        add_cluster(cluster->second, route);
        route.weight = weight / std::max(all, 1.0);
        add_detour(approval_,
                   needs_approval_ ? ProxyRoute::Detour::Sort::kBefore
                                   : ProxyRoute::Detour::Sort::kOptional,
                   "ext_authz",
                   route);
        for_each_child(action.at("request_mirror_policies"), [&](const Node& one) {
          add_detour(one.at("cluster"), ProxyRoute::Detour::Sort::kMirror, "the mirror", route);
        });
        into_.routes.push_back(std::move(route));
      }
    }
  }

  /// The cluster of a detour gets a route of its own.
  void add_detour(const Node& name,
                  ProxyRoute::Detour::Sort sort,
                  const std::string& what,
                  ProxyRoute& from) {
    const auto cluster = clusters_.find(name.text());
    if (!name || cluster == clusters_.end()) {
      return;
    }
    const std::string origin = text_.origin(name.mark().line);
    from.detours.push_back({sort, name.text(), what + " in " + origin});
    if (find_in(into_.routes, name.text(), &ProxyRoute::label) == nullptr) {
      ProxyRoute route{
          .name = name.text(), .origin = origin, .label = name.text(), .is_inner = true};
      add_cluster(cluster->second, route);
      into_.routes.push_back(std::move(route));
    }
  }

  void add_cluster(const Node& cluster, ProxyRoute& route) const {
    add_nested_keys(
        text_, cluster, "Cluster", "load_assignment hosts transport_socket", route.settings);
    const auto add_server = [&route](const Node& endpoint, const Node& priority) {
      for_each_map_with(endpoint, "socket_address", [&](const Node& address) {
        route.servers.push_back(
            {address.at("socket_address").at("address").text(),
             parse_number<std::int64_t>(endpoint.at("load_balancing_weight").text()).value_or(1),
             parse_number<int>(priority.text()).value_or(0) > 0});
      });
    };
    add_server(cluster.at("hosts"), {});
    for_each_map_with(cluster.at("load_assignment"), "lb_endpoints", [&](const Node& group) {
      for_each_child(group.at("lb_endpoints"),
                     [&](const Node& one) { add_server(one, group.at("priority")); });
    });
  }

  const ConfigText& text_;
  Configuration& into_;
  std::map<std::string, Node> clusters_;
  Node approval_;  // the cluster that authorises the requests of the present filter
  bool needs_approval_ = true;
};

}  // namespace

void read_envoy(const ConfigText& text, const Includer& /*include*/, Configuration& into) {
  const Node root = tree_of_config(text, into);
  if (const NodeEntry* const dynamic = root.find("dynamic_resources")) {
    into.unread.push_back(text.origin(dynamic->mark.line) +
                          ": what a control plane gives to Envoy is unknown");
  }
  EnvoyRoutes routes(text, root.at("static_resources"), into);
  for_each_map_with(root.at("static_resources").at("listeners"), "filters", [&](const Node& chain) {
    for_each_child(chain.at("filters"), [&routes](const Node& one) { routes.add_filter(one); });
  });
}

void read_nested_keys(const ConfigText& text, const Includer& /*include*/, Configuration& into) {
  add_nested_keys(text, tree_of_config(text, into), "", "users authentication", into.settings);
}

}  // namespace napkin::traced
