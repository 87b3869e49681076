// The syntax of HAProxy: sections with one setting in each line.
#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "import/configs/config_words.h"
#include "import/configs/configuration.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

constexpr std::string_view kHaproxySections =
    "global defaults frontend backend listen resolvers peers userlist mailers cache program ring "
    "http-errors log-forward fcgi-app crt-store";

/// The options of a server that have no value.
constexpr std::string_view kServerFlags =
    "check backup disabled enabled ssl check-ssl agent-check send-proxy send-proxy-v2 non-stick "
    "stick tfo check-send-proxy check-via-socks4 allow-0rtt ssl-reuse";

struct HaproxyServer {
  std::string name{};
  ProxyRoute::Server server{};
  std::vector<ConfigSetting> options{};
};

struct HaproxySection {
  std::string sort{};
  std::string name{};
  std::string origin{};
  const HaproxySection* defaults = nullptr;
  std::vector<ConfigSetting> settings{};
  std::vector<ConfigSetting> server_options{};  // from default-server
  std::vector<HaproxyServer> servers{};
  std::vector<ConfigSetting> rules{};  // each acl and use_backend, whose names repeat
};

std::vector<ConfigSetting> server_options_of(const std::vector<std::string>& words,
                                             std::size_t first,
                                             const std::string& origin) {
  std::vector<ConfigSetting> options;
  for (std::size_t index = first; index < words.size(); ++index) {
    const std::string& word = words[index];
    if (word.starts_with("no-")) {
      options.push_back({word.substr(3), "false", origin});
    } else {
      const bool has_value =
          !is_among(word, kServerFlags) && !word.starts_with("force-") && index + 1 < words.size();
      options.push_back({word, has_value ? words[++index] : "true", origin});
    }
  }
  return options;
}

/// A template has a number of servers, such as `5`, or a range, such as `1-5`.
std::int64_t servers_of_template(std::string_view range) {
  const std::int64_t first = parse_number<std::int16_t>(take_until(range, "-")).value_or(1);
  return std::max<std::int64_t>(
      range.empty() ? first : parse_number<std::int16_t>(range).value_or(1) - first + 1, 1);
}

void add_to_section(std::vector<std::string> words, const std::string& origin, HaproxySection& to) {
  const std::size_t address = words.front() == "server" ? 2 : 3;
  if (words.front() == "default-server") {
    override_with(to.server_options, server_options_of(words, 1, origin));
    return;
  }
  if (is_among(words.front(), "server server-template") && words.size() > address) {
    to.servers.push_back({words[1],
                          {.host = host_in(words[address]),
                           .count = address == 2 ? 1 : servers_of_template(words[2])},
                          server_options_of(words, address + 1, origin)});
    return;
  }
  const bool is_off = words.front() == "no" && words.size() > 1;
  words.erase(words.begin(), words.begin() + (is_off ? 1 : 0));
  const bool has_two_words = is_among(words.front(), "timeout option") && words.size() > 1;
  ConfigSetting setting{has_two_words ? words[0] + " " + words[1] : words[0],
                        words_from(words, has_two_words ? 2 : 1),
                        origin};
  // The request of a check does not matter, and may have a token.
  setting.value = is_off ? "false" : setting.name == "option httpchk" ? "true" : setting.value;
  // Only the maxconn of a server is that of the product's table.
  if (setting.name == "maxconn") {
    setting.name = (to.sort == "global" ? "global" : "frontend") + std::string(".maxconn");
  }
  if (is_among(setting.name, "acl use_backend")) {
    to.rules.push_back(setting);
  }
  to.settings.push_back(std::move(setting));
}

/// The backend whose lack of servers is the condition of a use_backend; empty if there is none.
std::string failed_backend(const ConfigSetting& use, const HaproxySection& front) {
  const std::vector<std::string> words = words_in(use.value);
  std::string condition = words.size() > 1 && words[1] == "if" ? words_from(words, 2) : "";
  for (const ConfigSetting& acl : front.rules) {
    if (acl.name == "acl" && acl.value.starts_with(condition + " ")) {
      condition = acl.value;
    }
  }
  std::string_view rest = condition;
  take_until(rest, "nbsrv(");
  const std::string backend(take_until(rest, ")"));
  return has_any_word(rest, "eq lt le") && !condition.starts_with('!') ? backend : "";
}

class HaproxyFile {
 public:
  void add_line(const std::vector<std::string>& words, const std::string& origin) {
    if (is_among(words.front(), kHaproxySections)) {
      begin_section(words, origin);
    } else if (open_ != nullptr) {
      add_to_section(words, origin, *open_);
    }
  }

  void add_routes(Configuration& into) {
    std::map<std::string, const HaproxySection*> fronts;  // by the name of a backend
    std::vector<ConfigSetting> global;
    for (auto& [number, section] : sections_) {
      for (const ConfigSetting& one : section.settings) {
        if (is_among(one.name, "use_backend default_backend")) {
          fronts.emplace(one.value.substr(0, one.value.find(' ')), &section);
        }
      }
      into.bound(section.settings);
      into.bound(section.server_options);
      if (section.sort == "global") {
        override_with(global, section.settings);
        into.bound(global);
      }
    }
    // A name such as %[req.hdr(host)] may lead to any backend.
    const bool are_all_used = fronts.empty() || std::ranges::any_of(fronts, [](const auto& one) {
                                return one.first.contains('%');
                              });
    for (const auto& [number, section] : sections_) {
      const auto front = fronts.find(section.name);
      const bool is_used = section.sort == "listen" ||
                           (section.sort == "backend" && (are_all_used || front != fronts.end()));
      if (is_used && !section.servers.empty() && into.has_room_for_route(section.origin)) {
        into.routes.push_back(route_of(
            with_tracked_checks(section), front == fronts.end() ? nullptr : front->second, global));
      }
    }
    for (const auto& [number, section] : sections_) {
      add_fallbacks(section, into.routes);
    }
  }

 private:
  static void add_fallbacks(const HaproxySection& front, std::vector<ProxyRoute>& routes) {
    for (const ConfigSetting& use : front.rules) {
      const std::string failed = use.name == "use_backend" ? failed_backend(use, front) : "";
      ProxyRoute* const main = find_in(routes, failed, &ProxyRoute::name);
      ProxyRoute* const spare =
          find_in(routes, use.value.substr(0, use.value.find(' ')), &ProxyRoute::name);
      if (!failed.empty() && main != nullptr && spare != nullptr && main != spare) {
        spare->is_inner = !spare->is_default;
        main->detours.push_back(
            {ProxyRoute::Detour::Sort::kFallback, spare->label, "nbsrv in " + use.origin});
        // The scenario falls back at once, and HAProxy only after its checks have failed.
        main->settings.push_back({.name = "the delay of nbsrv", .origin = use.origin});
      }
    }
  }

  /// A server with `track other/name` has the checks of that one.
  [[nodiscard]] HaproxySection with_tracked_checks(HaproxySection backend) const {
    for (HaproxyServer& server : backend.servers) {
      const std::string track = Configuration{.settings = server.options}.value_of("track");
      const std::size_t slash = track.find('/');
      const std::string owner = slash == track.npos ? backend.name : track.substr(0, slash);
      for (const auto& [number, other] : sections_) {
        const HaproxyServer* const tracked =
            track.empty() || other.name != owner
                ? nullptr
                : find_in(other.servers, track.substr(slash + 1), &HaproxyServer::name);
        if (tracked == nullptr) {
          continue;
        }
        std::vector<ConfigSetting> options;
        inherit(&other, &HaproxySection::server_options, options);
        override_with(options, tracked->options);
        std::erase_if(options,
                      [](auto& one) { return !is_among(one.name, "check inter fall rise"); });
        override_with(server.options, options);
        std::vector<ConfigSetting> settings;
        inherit(&other, &HaproxySection::settings, settings);
        std::erase_if(settings, [](const ConfigSetting& one) {
          return one.name != "option httpchk" && one.name != "timeout check";
        });
        override_with(backend.settings, settings);
      }
    }
    return backend;
  }

  /// A section gets the last defaults before it, unless it names others with `from`.
  void begin_section(const std::vector<std::string>& words, const std::string& origin) {
    open_ = &sections_[sections_.size()];
    *open_ = {words.front(), words.size() > 1 ? words[1] : "", origin};
    const bool has_from = words.size() > 2 && words[words.size() - 2] == "from";
    const auto named = defaults_.find(words.back());
    open_->defaults = has_from && named != defaults_.end() ? named->second
                      : open_->sort == "defaults"          ? nullptr
                                                           : last_defaults_;
    if (open_->sort == "defaults") {
      last_defaults_ = defaults_[open_->name] = open_;
    }
  }

  static void inherit(const HaproxySection* section,
                      std::vector<ConfigSetting> HaproxySection::* member,
                      std::vector<ConfigSetting>& settings,
                      int depth = 0) {
    constexpr int kDefaultsMax = 8;
    if (section != nullptr && depth < kDefaultsMax) {
      inherit(section->defaults, member, settings, depth + 1);
      override_with(settings, section->*member);
    }
  }

  static ProxyRoute route_of(const HaproxySection& backend,
                             const HaproxySection* front,
                             const std::vector<ConfigSetting>& global) {
    ProxyRoute route{
        .name = backend.name, .origin = backend.origin, .settings = global, .label = backend.name};
    inherit(&backend, &HaproxySection::settings, route.settings);
    const ConfigSetting* const all =
        find_in(route.settings, "option allbackups", &ConfigSetting::name);
    route.uses_one_backup = all == nullptr || all->value == "false";
    std::vector<ConfigSetting> of_front;
    inherit(front, &HaproxySection::settings, of_front);
    route.is_default = front == nullptr
                           ? backend.sort == "listen"
                           : std::ranges::any_of(of_front, [&](const auto& one) {
                               return one.name == "default_backend" && one.value == backend.name;
                             });
    // The other settings that a frontend has from its defaults are those of a backend.
    std::erase_if(of_front, [front](const ConfigSetting& one) {
      return one.name != "timeout client" &&
             find_in(front->settings, one.origin, &ConfigSetting::origin) == nullptr;
    });
    override_with(route.settings, of_front);
    std::vector<ConfigSetting> usual;
    inherit(&backend, &HaproxySection::server_options, usual);
    add_servers(backend, usual, route);
    return route;
  }

  static void add_servers(const HaproxySection& backend,
                          const std::vector<ConfigSetting>& usual,
                          ProxyRoute& route) {
    bool has_checks = false;
    for (const HaproxyServer& one : backend.servers) {
      Configuration own{.settings = one.options};
      if (route.servers.size() < ProxyRoute::kServersWithOptionsMax) {
        own.settings = usual;
        override_with(own.settings, one.options);
      }
      // A drained server gets no requests, and does not keep the backups from serving.
      if (own.value_of("disabled") == "true" || own.value_of("weight") == "0") {
        continue;
      }
      ProxyRoute::Server& server = route.servers.emplace_back(one.server);
      server.weight = parse_number<std::int64_t>(own.value_of("weight")).value_or(1);
      server.is_backup = own.value_of("backup") == "true";
      has_checks = has_checks || own.value_of("check") == "true";
      for (ConfigSetting& option : own.settings) {
        option.owner = std::to_string(route.servers.size());
        if (!is_among(option.name, "weight backup check track")) {
          route.settings.push_back(std::move(option));
        }
      }
    }
    route.lacks_checks = !has_checks;
    std::erase_if(route.settings, [has_checks](const ConfigSetting& one) {
      return !has_checks && (is_among(one.name, "inter fall rise") ||
                             one.name == "option httpchk" || one.name == "timeout check");
    });
  }

  std::map<std::size_t, HaproxySection> sections_;  // in their order; they refer to each other
  std::map<std::string, const HaproxySection*> defaults_;
  const HaproxySection* last_defaults_ = nullptr;
  HaproxySection* open_ = nullptr;
};

}  // namespace

void read_haproxy(const ConfigText& text, const Includer& /*include*/, Configuration& into) {
  HaproxyFile file;
  bool has_condition = false;
  for_each_line(text.text, [&](std::string_view line, std::uint32_t number) {
    if (line.starts_with(".if") && !std::exchange(has_condition, true)) {
      into.unread.push_back(text.origin(number) + ": napkin reads all branches of a condition");
    }
    if (const std::vector<std::string> words = words_in(line); !words.empty()) {
      file.add_line(words, text.origin(number));
    }
  });
  file.add_routes(into);
}

}  // namespace napkin::traced
