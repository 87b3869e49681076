#include "sim/schema/vocabulary.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/base/text.h"
#include "sim/base/units.h"

namespace napkin {

namespace {

std::string bare_word(std::string_view word) {
  std::string bare;
  for (const char letter : word) {
    if (letter != ' ' && letter != '_' && letter != '-' && letter != '.') {
      bare += letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
    }
  }
  return bare;
}

std::vector<Term> read_terms(std::string_view text) {
  std::vector<Term> terms;
  while (!text.empty()) {
    std::string_view line = take_until(text, "\n");
    if (line.empty() || line.starts_with('#')) {
      continue;
    }
    Term& term = terms.emplace_back();
    for (std::string_view places = trimmed(take_until(line, "|")); !places.empty();) {
      term.places.push_back(take_until(places, " "));
    }
    term.is_of_all_kinds = std::erase(term.places, "*") > 0;
    for (std::string_view* const field :
         {&term.key, &term.common_names, &term.words, &term.meaning}) {
      *field = trimmed(take_until(line, "|"));
    }
  }
  return terms;
}

/// Topics that have the name of their key.
constexpr std::string_view kSharedMaps =
    "run timeline links expect planning arrivals retry breaker connections client group throttle "
    "tcp";

/// Keys below which users choose the names.
constexpr std::string_view kNamingMaps =
    "components groups regions places machines workload data on holds tables resources";

}  // namespace

bool Term::has_word(std::string_view word) const {
  const std::string wanted = bare_word(word);
  const auto is_listed = [&wanted](std::string_view rest, std::string_view separator) {
    while (!rest.empty()) {
      if (wanted == bare_word(take_until(rest, separator))) {
        return true;
      }
    }
    return false;
  };
  return !wanted.empty() && (is_listed(common_names, " ") || is_listed(words, ","));
}

std::string_view short_forms_text() {
  return kVocabulary.substr(kVocabulary.find("\nshort_forms:"));
}

const std::vector<Term>& vocabulary() {
  static const std::vector<Term> kTerms =
      read_terms(kVocabulary.substr(0, kVocabulary.size() - short_forms_text().size()));
  return kTerms;
}

bool KeySite::is_in_component() const {
  return !place.empty() && place != "scenario" && place != "steps";
}

std::vector<std::pair<std::string, std::string>> KeySite::names() const {
  std::vector<std::pair<std::string, std::string>> all{{place, path}};
  for (std::string_view rest = path; !rest.empty();) {
    const std::string_view key = take_until(rest, ".");
    if (is_among(key, kNamingMaps)) {
      break;
    }
    if (is_among(key, kSharedMaps)) {
      all.emplace_back(key, rest);
    }
  }
  if (has_call) {
    add_once(all, std::pair<std::string, std::string>("steps", ""));
  }
  if (is_in_component()) {
    all.emplace_back("*", path);
  }
  return all;
}

std::vector<SiteTerm> terms_at(const KeySite& site, std::string_view word) {
  std::vector<SiteTerm> terms;
  for (const auto& [place, path] : site.names()) {
    for (const Term& term : vocabulary()) {
      if (term.is_in(place) && term.key.size() > path.size() && term.key.starts_with(path) &&
          term.has_word(word)) {
        terms.push_back({&term, term.key.substr(path.size())});
      }
    }
  }
  return terms;
}

std::string_view key_for_common_name(const KeySite& site, std::string_view name) {
  // Each key of each scenario is looked up.
  static const std::multimap<std::string, const Term*, std::less<>> kByName = [] {
    std::multimap<std::string, const Term*, std::less<>> index;
    for (const Term& term : vocabulary()) {
      for (std::string_view rest = term.common_names; !rest.empty();) {
        index.emplace(std::string(take_until(rest, " ")) + (term.key.ends_with("()") ? "()" : ""),
                      &term);
      }
    }
    return index;
  }();
  const auto [first, last] = kByName.equal_range(name);
  if (first == last) {
    return {};
  }
  for (const auto& [place, path] : site.names()) {
    for (auto row = first; row != last; ++row) {
      const Term& term = *row->second;
      if (term.is_in(place) && term.key.substr(0, term.key.rfind('.') + 1) == path) {
        return term.key.substr(path.size());
      }
    }
  }
  return {};
}

std::string own_function(const std::string& place, const std::string& name) {
  const std::string_view own = key_for_common_name({place}, name + "()");
  return own.empty() ? name : std::string(own.substr(0, own.find('(')));
}

std::vector<std::string> common_names_of(std::string_view place, std::string_view key) {
  std::vector<std::string> names;
  for (const Term& term : vocabulary()) {
    if (term.key.substr(term.key.rfind('.') + 1) != key) {
      continue;
    }
    const bool is_nested =
        term.key != key || std::ranges::any_of(term.places, [](std::string_view one) {
          return is_among(one, kSharedMaps);
        });
    for (std::string_view rest = term.common_names; !rest.empty();) {
      const std::string_view name = take_until(rest, " ");
      if (place.empty() ? is_nested : key_for_common_name({std::string(place)}, name) == key) {
        add_once(names, name);
      }
    }
  }
  return names;
}

bool Term::is_in(std::string_view place) const {
  return place == "*" ? is_of_all_kinds : find_in(places, place) != nullptr;
}

std::string words_for_key(std::string_view place, std::string_view key) {
  const auto term = std::ranges::find_if(vocabulary(), [&](const Term& one) {
    return one.key == key && !one.words.empty() && find_in(one.places, place) != nullptr;
  });
  return term == vocabulary().end() ? "" : std::string(term->words);
}

}  // namespace napkin
