// The routes of nginx, each with the settings that it inherits.
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "import/configs/config_words.h"
#include "import/configs/configuration.h"
#include "import/configs/nginx_syntax.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

/// The modules for gRPC, FastCGI and the like have the directives of that for HTTP.
std::string as_of_proxy(const std::string& name) {
  const std::size_t end = name.find('_');
  return end != name.npos && is_among(name.substr(0, end), "grpc fastcgi uwsgi scgi")
             ? "proxy" + name.substr(end)
             : name;
}

/// A route has only the settings of the module that passes its requests on.
void keep_module(const std::string& pass, std::vector<ConfigSetting>& settings) {
  const std::string own = pass.substr(0, pass.find('_') + 1);
  std::erase_if(settings, [&own](const ConfigSetting& one) {
    return as_of_proxy(one.name).starts_with("proxy_") && !one.name.starts_with(own);
  });
  for (ConfigSetting& one : settings) {
    one.name = as_of_proxy(one.name);
  }
}

/// Those of `events` apply to the whole proxy.
std::vector<ConfigSetting> settings_of_block(const std::vector<Directive>& block,
                                             const std::string& scope) {
  std::vector<ConfigSetting> settings;
  for (const Directive& one : block) {
    if (one.is_block && one.name() == "events") {
      override_with(settings, settings_of_block(one.inside, scope));
    } else if (!one.is_block && !is_among(one.name(), "server auth_request mirror internal")) {
      const bool is_variable = one.name() == "set" && one.words.size() == 3;
      settings.push_back({is_variable ? one.words[1] : one.name(),
                          words_from(one.words, is_variable ? 2 : 1),
                          one.origin,
                          scope});
    }
  }
  return settings;
}

void add_upstream_server(const Directive& line, ProxyRoute& route) {
  if (line.words.size() < 2 || find_in(line.words, "down") != nullptr) {
    return;
  }
  ProxyRoute::Server& server = route.servers.emplace_back();
  server.host = host_in(line.words[1]);
  for (std::string_view option : std::span(line.words).subspan(2)) {
    const std::string name(take_until(option, "="));
    if (name == "weight") {
      server.weight = parse_number<std::int64_t>(option).value_or(1);
    } else if (name == "backup") {
      server.is_backup = true;
    } else if (route.servers.size() <= ProxyRoute::kServersWithOptionsMax) {
      route.settings.push_back({.name = name,
                                .value = std::string(option),
                                .origin = line.origin,
                                .owner = line.origin});
    }
  }
}

/// Adds the locations below a block, also nested ones.
void add_locations(const Directive& block, std::vector<const Directive*>& all) {
  for (const Directive& one : block.inside) {
    if (one.name() == "location") {
      all.push_back(&one);
    }
    add_locations(one, all);
  }
}

/// The location of a server that gets a URI: the one with its longest prefix. May be null.
const Directive* location_for(const std::string& uri, const Directive& server) {
  std::vector<const Directive*> all;
  add_locations(server, all);
  const Directive* best = nullptr;
  for (const Directive* const one : all) {
    const std::string& path = one->words.back();
    const bool is_exact = one->words.size() == 3 && one->words[1] == "=";
    if ((is_exact ? uri.substr(0, uri.find('?')) == path : uri.starts_with(path)) &&
        (best == nullptr || path.size() > best->words.back().size())) {
      best = one;
    }
  }
  return best;
}

std::string label_of(const Directive& location) {
  return location.words.back() + " in " + location.origin;
}

/// Nothing if the directive does not send a request to a further location.
std::optional<ProxyRoute::Detour::Sort> detour_sort(const Directive& line) {
  using Sort = ProxyRoute::Detour::Sort;
  const auto has = [&line](std::string_view words) {
    return std::ranges::any_of(line.words, [words](auto& one) { return is_among(one, words); });
  };
  if (line.name() != "error_page") {
    return line.name() == "mirror" ? Sort::kMirror : Sort::kBefore;
  }
  // Without the sign =, the user still gets the status of the failure.
  return !has("502 503 504") ? std::nullopt
                             : std::optional(has("= =200") ? Sort::kFallback : Sort::kErrorPage);
}

/// Finds the places that pass requests on, each with the settings that it inherits.
class NginxRoutes {
 public:
  explicit NginxRoutes(Configuration& into) : into_(into) {}

  void find_upstreams(const std::vector<Directive>& block) {
    for (const Directive& one : block) {
      if (one.is_block && one.name() == "upstream" && one.words.size() == 2) {
        ProxyRoute& pool = upstreams_[one.words[1]];
        pool.settings = settings_of_block(one.inside, "upstream");
        into_.bound(pool.settings);
        for (const Directive& line : one.inside) {
          if (line.name() == "server") {
            add_upstream_server(line, pool);
          }
        }
      } else {
        find_upstreams(one.inside);
      }
    }
  }

  void find_routes(const Directive& block) {
    scopes_.push_back(settings_of_block(block.inside, ""));
    into_.bound(scopes_.back());
    blocks_.push_back(&block);
    for (const Directive& one : block.inside) {
      if (one.is_block && one.name() != "upstream") {
        find_routes(one);
      } else if (as_of_proxy(one.name()) == "proxy_pass" && one.words.size() > 1 &&
                 into_.has_room_for_route(one.origin)) {
        add_route(one);
      } else if (one.name() == "try_files" && innermost("server") != nullptr) {
        if (const Directive* const last = location_for(one.words.back(), *innermost("server"))) {
          entered_.insert(label_of(*last));
        }
      }
    }
    blocks_.pop_back();
    scopes_.pop_back();
  }

  /// An internal location that is no detour gets its requests by a rewrite.
  void find_inner_routes() {
    for (ProxyRoute& route : into_.routes) {
      route.is_inner =
          route.is_inner && detoured_.contains(route.label) && !entered_.contains(route.label);
    }
  }

 private:
  /// `proxy_pass $backend` makes nginx look a name up again, so many files use a variable.
  [[nodiscard]] static std::string with_value(std::string address, const ProxyRoute& route) {
    const std::size_t begin = address.find('$');
    if (begin == address.npos) {
      return address;
    }
    const std::size_t end = std::min(address.find_first_of(":/$", begin + 1), address.size());
    const auto* const variable =
        find_in(route.settings, address.substr(begin, end - begin), &ConfigSetting::name);
    return variable == nullptr ? address : address.replace(begin, end - begin, variable->value);
  }

  [[nodiscard]] const Directive* innermost(std::string_view name) const {
    const auto found = std::ranges::find(blocks_.rbegin(), blocks_.rend(), name, &Directive::name);
    return found == blocks_.rend() ? nullptr : *found;
  }

  /// The innermost block with a directive of this name replaces those around it.
  void add_detours(const std::string& name, ProxyRoute& route) {
    const auto block = std::find_if(blocks_.rbegin(), blocks_.rend(), [&](const Directive* one) {
      return find_in(one->inside, name, &Directive::name) != nullptr;
    });
    const Directive* const server = innermost("server");
    if (block == blocks_.rend() || server == nullptr) {
      return;
    }
    for (const Directive& line : (*block)->inside) {
      const auto sort = line.name() == name ? detour_sort(line) : std::nullopt;
      const Directive* const target = sort ? location_for(line.words.back(), *server) : nullptr;
      if (target != nullptr && label_of(*target) != route.label) {
        route.detours.push_back({*sort, label_of(*target), name + " in " + line.origin});
        detoured_.insert(label_of(*target));
      }
    }
  }

  void add_route(const Directive& pass) {
    const Directive* const location = innermost("location");
    ProxyRoute route{.origin = pass.origin,
                     .is_default = location == nullptr || location->words.back() == "/"};
    if (location != nullptr) {
      route.label = label_of(*location);
      route.is_inner = location->words.back().starts_with('@') ||
                       find_in(location->inside, "internal", &Directive::name) != nullptr;
    }
    for (const char* const name : {"auth_request", "mirror", "error_page"}) {
      add_detours(name, route);
    }
    for (const std::vector<ConfigSetting>& scope : scopes_) {
      override_with(route.settings, scope);
    }
    keep_module(pass.name(), route.settings);
    route.name = host_in(with_value(pass.words[1], route));
    if (route.name.empty()) {
      into_.unread.push_back(pass.origin + ": the server is a variable, so its route is left out");
      return;
    }
    if (const auto upstream = upstreams_.find(route.name); upstream != upstreams_.end()) {
      override_with(route.settings, upstream->second.settings);
      route.servers = upstream->second.servers;
    } else {
      route.servers.push_back({route.name});
    }
    into_.routes.push_back(std::move(route));
  }

  Configuration& into_;
  std::map<std::string, ProxyRoute> upstreams_;
  std::vector<std::vector<ConfigSetting>> scopes_;  // of the open blocks, the outermost one first
  std::vector<const Directive*> blocks_;            // likewise
  std::set<std::string> detoured_;                  // labels of locations
  std::set<std::string> entered_;                   // those to which try_files leads
};

}  // namespace

void read_nginx(const ConfigText& text, const Includer& include, Configuration& into) {
  Directive file = nginx_tree(text, include, into);
  // The main file of an image starts a worker for each core, but the user's replaces it.
  if (find_in(file.inside, "events", &Directive::name) != nullptr &&
      find_in(file.inside, "worker_processes", &Directive::name) == nullptr) {
    file.inside.push_back({{"worker_processes", "1"}, "the default of nginx"});
  }
  NginxRoutes routes(into);
  routes.find_upstreams(file.inside);
  routes.find_routes(file);
  routes.find_inner_routes();
}

}  // namespace napkin::traced
