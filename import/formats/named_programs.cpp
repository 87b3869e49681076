// Finds the deployed programs for which the hosts in routes and other settings stand.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "import/configs/config_words.h"
#include "import/formats/manifest_reader.h"
#include "sim/base/ranges.h"

namespace napkin::traced {

namespace {

bool has_host(const Deployed& program, const std::string& host) {
  return std::ranges::any_of(names_of_host(host), [&program](const std::string& name) {
    return name == program.name || find_in(program.aliases, name) != nullptr;
  });
}

}  // namespace

void add_unknown_backends(std::vector<Deployed>& all, std::vector<std::string>& notes) {
  for (Deployed& one : all) {
    const auto forwards_to_it = [&one](const Deployed& proxy) {
      return std::ranges::any_of(proxy.configuration.routes,
                                 [&one](const ProxyRoute& route) { return leads_to(route, one); });
    };
    if (one.product == "nginx" && one.configuration.routes.empty() &&
        std::ranges::any_of(all, forwards_to_it)) {
      one.product.clear();
      one.serves_only_files = true;
      one.lacks_files = false;
    }
  }
  std::vector<Deployed> added;
  for (Deployed& proxy : all) {
    for (ProxyRoute& route : proxy.configuration.routes) {
      const auto is_behind = [&route](const Deployed& one) { return leads_to(route, one); };
      if (route.servers.empty() || std::ranges::any_of(all, is_behind)) {
        continue;
      }
      std::string name = route.name.substr(0, route.name.find('.'));
      name = name.empty() || !is_letter(name.front()) || name == "localhost" ? "backend" : name;
      name += find_in(all, name, &Deployed::name) == nullptr ? "" : "_servers";
      double servers = 0;
      for (ProxyRoute::Server& server : route.servers) {
        servers += static_cast<double>(server.count);
        server.host = name;
      }
      if (find_in(added, name, &Deployed::name) == nullptr) {
        const Citation place{route.origin, proxy.named_at.place};
        added.push_back(
            {.name = name, .named_at = place, .replicas = servers, .replicas_at = place});
        notes.push_back(fmt::format("{}: no manifest has the servers of {}, so {} stands for them.",
                                    route.origin,
                                    route.name,
                                    name));
      }
    }
  }
  all = joined(std::move(all), added);
}

bool leads_to(const ProxyRoute& route, const Deployed& program) {
  return std::ranges::any_of(route.servers, [&program](const ProxyRoute::Server& server) {
    return has_host(program, server.host);
  });
}

bool names(const Deployed& one, const Deployed& other) {
  return &one != &other && std::ranges::any_of(one.mentions, [&other](const Mention& mention) {
    return has_host(other, mention.host);
  });
}

const ProxyRoute* main_route(const Deployed& proxy, const Deployed& callee) {
  const auto rank = [](const ProxyRoute& one) { return std::pair(!one.is_inner, one.is_default); };
  const ProxyRoute* best = nullptr;
  for (const ProxyRoute& one : proxy.configuration.routes) {
    best = leads_to(one, callee) && (best == nullptr || rank(one) > rank(*best)) ? &one : best;
  }
  return best;
}

}  // namespace napkin::traced
