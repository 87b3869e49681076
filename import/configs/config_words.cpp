#include "import/configs/config_words.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::traced {

std::string Configuration::value_of(std::string_view name) const {
  const std::string wanted = plain_name(name);
  for (std::size_t count = settings.size(); count > 0; --count) {
    if (plain_name(settings[count - 1].name) == wanted) {
      return settings[count - 1].value;
    }
  }
  return "";
}

bool Configuration::has_room_for_route(const std::string& origin) {
  const std::string reason = fmt::format("napkin reads only the first {} routes", kRoutesMax);
  if (routes.size() >= kRoutesMax && (unread.empty() || !unread.back().ends_with(reason))) {
    unread.push_back(origin + ": " + reason);
  }
  return routes.size() < kRoutesMax;
}

void Configuration::bound(std::vector<ConfigSetting>& inherited) {
  constexpr std::size_t kNamesMax = 300;
  std::map<std::string, std::size_t> places;
  std::vector<ConfigSetting> kept;
  bool has_noted = false;
  for (ConfigSetting& one : inherited) {
    if (const auto place = places.find(one.name); place != places.end()) {
      kept[place->second] = std::move(one);
    } else if (kept.size() < kNamesMax) {
      places.emplace(one.name, kept.size());
      kept.push_back(std::move(one));
    } else if (!std::exchange(has_noted, true)) {
      add_once(
          unread,
          fmt::format(
              "{}: napkin reads only {} different settings of a section", one.origin, kNamesMax));
    }
  }
  inherited = std::move(kept);
}

void for_each_line(std::string_view text,
                   const std::function<void(std::string_view, std::uint32_t)>& use) {
  for (std::uint32_t number = 1; !text.empty(); ++number) {
    use(trimmed(take_until(text, "\n")), number);
  }
}

std::vector<std::string> words_in(std::string_view line) {
  std::vector<std::string> words;
  bool is_in_word = false;
  char quote = 0;
  for (std::size_t at = 0; at < line.size() && (quote != 0 || line[at] != '#'); ++at) {
    const char letter = line[at];
    if (quote == 0 && (letter == ' ' || letter == '\t')) {
      is_in_word = false;
      continue;
    }
    if (!std::exchange(is_in_word, true)) {
      words.emplace_back();
    }
    if (letter == quote || (quote == 0 && (letter == '"' || letter == '\''))) {
      quote = quote == 0 ? letter : char{0};
    } else {
      at += letter == '\\' && at + 1 < line.size() ? 1U : 0U;
      words.back() += line[at];
    }
  }
  return words;
}

std::string words_from(std::span<const std::string> words, std::size_t first) {
  return fmt::format("{}", fmt::join(words.subspan(std::min(first, words.size())), " "));
}

std::string plain_name(std::string_view name) {
  std::string letters = lower_case(name);
  std::erase_if(letters, [](char one) { return !is_letter(one) && !is_digit(one); });
  return letters;
}

std::string host_in(std::string_view address) {
  if (const std::size_t scheme = address.find("://"); scheme != address.npos) {
    address.remove_prefix(scheme + 3);
  }
  address.remove_prefix(address.rfind('@') + 1);
  return std::string(address.substr(0, address.find_first_of(":/?$")));
}

std::vector<std::string> names_of_host(std::string_view host) {
  if (host.empty() || !is_letter(host.front())) {
    return host.empty() ? std::vector<std::string>() : std::vector{std::string(host)};
  }
  std::vector<std::string> names{std::string(host)};
  host.remove_prefix(host.starts_with("tasks.") ? host.find('.') + 1 : 0);  // as in Docker Swarm
  const std::string_view first = take_until(host, ".");
  const std::size_t dash = first.find_last_not_of("0123456789");
  const bool is_pod = dash != first.npos && first[dash] == '-' && !host.empty();
  const std::string_view last = host.substr(host.rfind('.') + 1);
  const bool is_private = has_any_word(host, "svc local internal consul docker lan localhost");
  if (first.empty() || (!is_private && (is_among(last, "com net org io edu gov ai co") ||
                                        (host.contains('.') && !is_pod)))) {
    return names;
  }
  add_once(names, std::string(first));
  if (is_pod) {
    add_once(names, std::string(first.substr(0, dash)));
  }
  return names;
}

std::vector<std::string> split_at(std::string_view text, std::string_view separators) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const std::string_view part = text.substr(0, text.find_first_of(separators));
    text.remove_prefix(std::min(part.size() + 1, text.size()));
    if (!part.empty()) {
      parts.emplace_back(part);
    }
  }
  return parts;
}

bool names_secret(std::string_view name) {
  const std::string plain = plain_name(name);
  const std::string last = lower_case(name.substr(name.find_last_of("_-.") + 1));
  return !is_among(last, "host hostname port") &&
         (has_any_part(plain, "pass pwd secret token credential auth jaas private salt conninfo") ||
          plain.ends_with("key"));
}

bool has_any_part(std::string_view words, std::string_view parts) {
  while (!parts.empty()) {
    if (words.find(take_until(parts, " ")) != words.npos) {
      return true;
    }
  }
  return false;
}

bool has_any_word(std::string_view name, std::string_view words) {
  return std::ranges::any_of(split_at(lower_case(name), "_-. /"),
                             [words](const std::string& word) { return is_among(word, words); });
}

void override_with(std::vector<ConfigSetting>& settings, const std::vector<ConfigSetting>& more) {
  std::set<std::pair<std::string_view, std::string_view>> names;
  for (const ConfigSetting& one : more) {
    names.emplace(one.scope, one.name);
  }
  std::erase_if(settings, [&names](const ConfigSetting& one) {
    return names.contains({one.scope, one.name});
  });
  settings.insert(settings.end(), more.begin(), more.end());
}

}  // namespace napkin::traced
