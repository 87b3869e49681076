#include "sim/schema/vocabulary.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/base/text.h"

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
         {&term.key, &term.common_name, &term.words, &term.meaning}) {
      *field = trimmed(take_until(line, "|"));
    }
  }
  return terms;
}

/// The first row that names the place, or else the first one of all kinds.
template <class Fits>
const Term* find_term(std::string_view place, Fits fits) {
  const bool may_be_kind = !place.empty() && place != "scenario" && place != "steps";
  const Term* general = nullptr;
  for (const Term& term : vocabulary()) {
    if (!fits(term)) {
      continue;
    }
    if (find_in(term.places, place) != nullptr) {
      return &term;
    }
    general = general == nullptr && term.is_of_all_kinds && may_be_kind ? &term : general;
  }
  return general;
}

}  // namespace

bool Term::has_word(std::string_view word) const {
  const std::string wanted = bare_word(word);
  bool has = wanted == bare_word(common_name);
  for (std::string_view rest = words; !has && !rest.empty();) {
    has = wanted == bare_word(take_until(rest, ","));
  }
  return has && !wanted.empty();
}

const std::vector<Term>& vocabulary() {
  static const std::vector<Term> kTerms = read_terms(kVocabulary);
  return kTerms;
}

std::string_view key_for_common_name(std::string_view place, std::string_view name) {
  const Term* const term =
      name.empty() ? nullptr
                   : find_term(place, [name](const Term& one) { return one.common_name == name; });
  return term == nullptr ? "" : term->key;
}

std::vector<std::string> common_names_of(std::string_view place, std::string_view key) {
  std::vector<std::string> names;
  for (const Term& term : vocabulary()) {
    if (term.key == key && key_for_common_name(place, term.common_name) == key) {
      add_once(names, term.common_name);
    }
  }
  return names;
}

std::string words_for_key(std::string_view place, std::string_view key) {
  const auto term = std::ranges::find_if(vocabulary(), [&](const Term& one) {
    return one.key == key && !one.words.empty() && find_in(one.places, place) != nullptr;
  });
  return term == vocabulary().end() ? "" : std::string(term->words);
}

std::string hint_for_word(std::string_view place,
                          std::string_view word,
                          const std::vector<std::string>& keys) {
  const auto is_here = [&](const Term& one) {
    return find_in(keys, one.key.substr(0, one.key.find('.'))) != nullptr && one.has_word(word);
  };
  const auto hint = [](std::string_view key, const Term& term) {
    return fmt::format("napkin calls it {}: {}", key, term.meaning);
  };
  if (const Term* const term = find_term(place, is_here)) {
    return hint(term->key, *term);
  }
  // A nested map has no place of its own.
  for (const Term& term : vocabulary()) {
    const std::string_view last = term.key.substr(term.key.rfind('.') + 1);
    if (place.empty() && find_in(keys, last) != nullptr && term.has_word(word)) {
      return hint(last, term);
    }
  }
  return {};
}

}  // namespace napkin
