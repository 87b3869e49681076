#include "import/formats/mentions.h"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

#include "import/configs/config_words.h"
#include "import/configs/syntaxes.h"
#include "sim/base/parse_number.h"
#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin::traced {

namespace {

/// Removes the user, the password and the query from each address. A password may have any sign in
/// it.
std::string without_logins(std::string_view text) {
  constexpr std::size_t kAddressBytesMax = 4096;
  std::string result;
  while (text.find("://") != text.npos) {
    result.append(take_until(text, "://")).append("://");
    const std::string_view word =
        text.substr(0, std::min(text.find_first_of(" \t\r\n"), kAddressBytesMax));
    const std::size_t query = word.find('?', word.find('/'));
    const std::string_view address = word.substr(0, query == word.npos ? word.find("://") : query);
    text.remove_prefix(query == word.npos ? address.rfind('@') + 1 : word.size());
    if (query != word.npos) {
      result.append(address.substr(address.rfind('@') + 1));
    }
  }
  return result.append(text);
}

bool is_host_name(std::string_view text) {
  return !text.empty() &&
         std::ranges::any_of(text, [](char one) { return is_letter(one) || one == '.'; }) &&
         std::ranges::all_of(text, [](char one) { return is_name_letter(one) || one == '.'; });
}

/// The name of a variable tells what its address is for.
Mention::Sort sort_of_variable(const std::string& name) {
  const auto has = [&name](std::string_view words) { return has_any_word(name, words); };
  if (has("cors origin origins allowed trusted csrf redirect callback virtual letsencrypt bind "
          "listen advertised whitelist frontend site") ||
      is_among(lower_case(name), "no_proxy server_name client_url app_url root_url")) {
    return Mention::Sort::kOfCaller;
  }
  if (has("public external vite react vue")) {
    return Mention::Sort::kForBrowser;
  }
  return has("smtp otel otlp jaeger zipkin tracing sentry statsd metrics logstash") ||
                 is_among(name, "EMAIL_HOST EMAIL_SERVER MAIL_HOST MAIL_SERVER")
             ? Mention::Sort::kBackground
             : Mention::Sort::kAddress;
}

/// Adds each host that has a scheme or a port. `like` has all that the text itself does not tell.
void add_addresses(std::string_view text, const Mention& like, std::vector<Mention>& all) {
  for (std::string_view word : split_at(without_logins(text), " \t\r\n,;=\"'(){}")) {
    std::string_view scheme = word.find("://") == word.npos ? "" : take_until(word, "://");
    scheme.remove_prefix(scheme.rfind(':') + 1);  // after jdbc:
    word = word.substr(0, word.find('/'));
    word.remove_prefix(word.rfind('@') + 1);
    Mention one = like;
    one.host = take_until(word, ":");
    if (one.host.empty() || (scheme.empty() && (word.empty() || !is_digit(word.front())))) {
      continue;
    }
    one.port = word;
    one.scheme = lower_case(take_until(scheme, "+"));
    one.shown = one.scheme.empty() || !is_host_name(one.host) ? ""
                : like.shown.empty()                          ? one.host
                                                              : like.shown;
    all.push_back(std::move(one));
  }
}

void add_variable(const EnvironmentVariable& variable, std::vector<Mention>& all) {
  const std::string& name = variable.name;
  const std::string& value = variable.value.text;
  const Mention like{.sort = sort_of_variable(name),
                     .evidence = name + " in " + variable.value.origin(1),
                     .shown = variable.is_secret || names_secret(name) ? "the host in " + name : "",
                     .may_be_shared = !variable.is_chosen};
  add_addresses(value, like, all);
  const bool names_hosts =
      has_any_part(name, "HOST ADDR SERVER BROKER SENTINEL NODES ENDPOINT _URL _URI");
  if (value.contains("://") || (!names_hosts && !value.contains(':'))) {
    return;
  }
  const bool is_address =
      is_among(name.substr(name.rfind('_') + 1),
               "HOST HOSTS ADDR ADDRESS SERVER SERVERS BROKER BROKERS SENTINELS NODES PGHOST");
  for (const std::string& word : split_at(value, " ,'\"")) {
    Mention one = like;
    one.host = host_in(word);
    const bool has_port = !one.host.empty() && is_letter(one.host.front()) &&
                          word.starts_with(one.host + ":") &&
                          parse_number<std::uint16_t>(word.substr(one.host.size() + 1)) >= 80;
    const bool is_host = (is_address || (has_port && like.shown.empty())) && is_host_name(one.host);
    one.shown = !is_host ? "" : like.shown.empty() ? one.host : like.shown;
    all.push_back(std::move(one));
  }
}

void add_lines(const ConfigText& text, Mention like, std::vector<Mention>& all) {
  const std::string what = like.evidence;
  for_each_line(text.text, [&](std::string_view line, std::uint32_t number) {
    if (line.contains(':') && !line.starts_with('#') && !line.starts_with("//")) {
      like.evidence = what + " in " + text.origin(number);
      add_addresses(line, like, all);
    }
  });
}

}  // namespace

std::vector<Mention> mentions_in(const Container& container, bool is_product) {
  std::vector<Mention> all;
  for (const EnvironmentVariable& variable : variables_in_force(container.variables)) {
    if (variable.name != "OTEL_SERVICE_NAME") {
      add_variable(variable, all);
    }
  }
  for (const ConfigText& part : container.commands) {
    add_lines(part, {.evidence = "its command"}, all);
  }
  // The file of an application has its addresses in any syntax. That of a proxy has routes.
  for (const ConfigText& file : container.files) {
    const bool is_code = file.target == "Dockerfile" || file.target.ends_with(".js");
    if (syntax_of(file) == nullptr && (file.path.empty() || (!is_product && !is_code))) {
      add_lines(file, {.evidence = "an address", .may_be_shared = true}, all);
    }
  }
  std::erase_if(all, [](const Mention& one) { return one.host.empty(); });
  return all;
}

bool is_local_host(const std::string& host) {
  return is_among(host, "localhost 0.0.0.0 127.0.0.1");
}

}  // namespace napkin::traced
