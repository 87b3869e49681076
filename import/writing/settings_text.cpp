#include "import/writing/settings_text.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "import/configs/config_words.h"
#include "import/configs/product_settings.h"
#include "import/writing/deployment_text.h"
#include "sim/base/parse_number.h"
#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/yaml/yaml_text.h"

namespace napkin::traced {

namespace {

/// The variables of nginx in `hash $remote_addr` are part of the value.
bool has_open_value(const ConfigSetting& setting) {
  constexpr std::size_t kValueBytesMax = 200;
  return setting.value.size() > kValueBytesMax ||
         setting.value.find_first_of(setting.name == "hash" ? "{}" : "${}<>") != std::string::npos;
}

std::string scalar_of_setting(const std::string& value) {
  const bool is_simple =
      std::ranges::all_of(value, [](char one) { return is_name_letter(one) || one == '.'; });
  return value.empty() ? "true" : yaml_scalar(value, !is_simple || value == "null");
}

}  // namespace

std::string SettingsWriter::line(const std::string& key,
                                 const std::string& value,
                                 const std::string& origin) {
  const std::string text = key_line(key, value, origin);
  written_.emplace(text, key + " in " + origin);
  return text;
}

void SettingsWriter::ignore(const std::string& subject,
                            const std::string& name,
                            const std::string& origin) {
  constexpr std::size_t kNamesMax = 100;
  std::vector<std::string>& names = ignored_[subject];
  add_once(names, names.size() < kNamesMax ? fmt::format("{} ({})", name, origin) : "and more");
}

std::string SettingsWriter::lines(const std::string& subject,
                                  const std::string& product,
                                  const std::vector<ConfigSetting>& settings) {
  const SortedSettings sorted = sort_settings(find_product(product), settings);
  harmless_ += product.empty() ? 0 : sorted.harmless;
  unmodelled_.insert(sorted.unmodelled.begin(), sorted.unmodelled.end());
  std::string text;
  for (const ConfigSetting& one : sorted.written) {
    if (has_open_value(one)) {
      ignore(subject, one.name, "a variable in " + one.origin);
    } else if (one.value.empty() && find_product(product)->kind != "balancer") {
      ++harmless_;  // only a proxy has flags without a value, so the default stays
    } else {
      text += line(one.name, scalar_of_setting(one.value), one.origin);
    }
  }
  for (const ConfigSetting& one : sorted.ignored) {
    ignore(subject, one.name, one.origin);
  }
  for (const ConfigSetting& one : sorted.differing) {
    differences_.insert(
        fmt::format("{}: the servers of {} differ in {}; the scenario has the first value.",
                    one.origin,
                    subject,
                    one.name));
  }
  return text;
}

/// The instances of a service are alike, so the backups can be the last ones.
std::string SettingsWriter::server_lines(const std::string& subject,
                                         const ProxyRoute& route,
                                         const Deployed& callee) {
  std::vector<std::int64_t> weights;
  for (const bool is_backup : {false, true}) {
    for (const ProxyRoute::Server& server : route.servers) {
      if (server.is_backup == is_backup) {
        weights.push_back(server.weight);
      }
    }
  }
  const auto backups = std::ranges::count(route.servers, true, &ProxyRoute::Server::is_backup);
  if (route.uses_one_backup && backups > 1) {
    // Backups share their load by weight, so each one outweighs the next by far.
    constexpr std::int64_t kFirstWeight = 1'000'000;
    std::int64_t weight = kFirstWeight;
    for (std::int64_t& own : std::span(weights).last(static_cast<std::size_t>(backups))) {
      own = std::exchange(weight, std::max<std::int64_t>(weight / 1000, 1));
    }
  }
  const bool are_uneven = std::ranges::count(weights, weights.front()) < std::ssize(weights);
  if (callee.replicas != static_cast<double>(weights.size())) {
    if (are_uneven || backups > 0) {
      ignore(subject, are_uneven ? "weight" : "backup", route.origin);
    }
    return "";
  }
  return (are_uneven ? line("weights", fmt::format("[{}]", fmt::join(weights, ", ")), route.origin)
                     : "") +
         (backups > 0 ? line("backups", std::to_string(backups), route.origin) : "");
}

std::string SettingsWriter::route_lines(const Deployed& proxy,
                                        const std::string& product,
                                        const Deployed& callee) {
  const ProxyRoute* const first = main_route(proxy, callee);
  if (first == nullptr) {
    return "";
  }
  const ProxyRoute& main = *first;
  const Product* const table = find_product(proxy.product);
  const std::vector<ConfigSetting> taken =
      product.empty() ? std::vector<ConfigSetting>() : sort_settings(table, main.settings).written;
  for (const ProxyRoute& other : proxy.configuration.routes) {
    if (!leads_to(other, callee) || (&other == first && !product.empty())) {
      continue;
    }
    if (!other.is_inner && !std::ranges::equal(other.detours,
                                               main.detours,
                                               {},
                                               &ProxyRoute::Detour::label,
                                               &ProxyRoute::Detour::label)) {
      ignore(proxy.name,
             "a route to " + callee.name + " with another auth_request, mirror or fallback",
             other.origin);
    }
    const SortedSettings sorted = sort_settings(table, other.settings);
    for (const ConfigSetting& one : joined(sorted.written, sorted.ignored)) {
      const ConfigSetting* const same = find_in(taken, one.name, &ConfigSetting::name);
      if (same == nullptr || same->value != one.value) {
        ignore(proxy.name, one.name, one.origin);
      }
    }
  }
  if (product.empty()) {
    return "";
  }
  std::vector<ConfigSetting> settings = main.settings;
  if (product == "envoy" &&
      std::ranges::any_of(main.servers, [](auto& one) { return one.weight != 1; })) {
    settings.insert(settings.begin(), {"lb_policy", "ROUND_ROBIN", "the default of Envoy"});
  }
  return lines(proxy.name, product, settings) + server_lines(proxy.name, main, callee) +
         (main.lacks_checks
              ? line("check", "null", "the servers of " + main.origin + " have no check")
              : "");
}

/// On average, the first good check comes half a period after the promotion.
std::string SettingsWriter::front_lines(const Deployed& store) {
  const std::vector<ProxyRoute>& routes = store.front.routes;
  std::vector<ConfigSetting> settings = store.front.settings;
  for (const ProxyRoute& route : routes) {
    settings = joined(std::move(settings), route.settings);
  }
  const SortedSettings sorted = sort_settings(find_product(store.front_product), settings);
  const bool finds_primary = store.front_product == "haproxy" && !routes.empty() &&
                             !routes.front().lacks_checks &&
                             is_among(store.product, "patroni redis_sentinel");
  for (const ConfigSetting& one : joined(sorted.written, sorted.ignored)) {
    if (!finds_primary || !is_among(one.name, "inter rise")) {
      ignore(store.front_name, one.name, one.origin);
    }
  }
  if (!routes.empty() && is_among(store.product, "postgresql mysql")) {
    const auto serving =
        std::ranges::count(routes.front().servers, false, &ProxyRoute::Server::is_backup);
    ignore(store.front_name, "the choice and the weights of its servers", routes.front().origin);
    return serving > 1 ? line("read_from", "replicas", routes.front().origin + " spreads the calls")
                       : "";
  }
  const Configuration checks{.settings = sorted.written};
  const std::string every = checks.value_of("inter").empty() ? "2s" : checks.value_of("inter");
  const Parsed<Quantity> period =
      parse_quantity(is_digit(every.back()) ? every + "ms" : every, QuantityKind::kDuration);
  const double rise = parse_number<std::uint8_t>(checks.value_of("rise")).value_or(2);
  return finds_primary && period && rise > 0
             ? line("discovery_takes",
                    format_quantity(QuantityKind::kDuration, period->value * (rise - 0.5)),
                    "from inter and rise of " + routes.front().origin)
             : "";
}

std::string SettingsWriter::pod_lines(const Deployed& deployed) {
  std::string text;
  for (const auto& [key, value, origin] : pod_keys(deployed)) {
    text += line(key, value, origin);
  }
  return text;
}

void SettingsWriter::add_notes(std::vector<std::string>& notes) const {
  notes.insert(notes.end(), differences_.begin(), differences_.end());
  for (const auto& [subject, names] : ignored_) {
    std::vector<std::string> alike;  // programs often share one map of variables
    for (const auto& [other, own] : ignored_) {
      if (own == names) {
        alike.push_back(other);
      }
    }
    add_once(
        notes,
        fmt::format("Settings of {} that could decide a result, and that the scenario lacks: {}.",
                    fmt::join(alike, ", "),
                    fmt::join(names, ", ")));
  }
  if (harmless_ > 0) {
    notes.push_back(fmt::format("Left out as harmless: {} further setting{}{}{}.",
                                harmless_,
                                harmless_ == 1 ? "" : "s",
                                unmodelled_.empty() ? "" : ", among them ",
                                fmt::join(unmodelled_, ", ")));
  }
}

}  // namespace napkin::traced
