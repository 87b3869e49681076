// The words of the field, and the keys that they stand for. Error messages, the help, the schema
// and the glossary all read this one table.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace napkin {

/// The text of models/vocabulary.txt.
extern const std::string_view kVocabulary;

/// One row of it. A place is a topic of the help: a kind, `scenario`, `steps` and so on.
struct Term {
  std::vector<std::string_view> places{};
  bool is_of_all_kinds = false;     ///< that no other row names for this word
  std::string_view key{};           ///< may be a path; empty if the words lead to the first place
  std::string_view common_names{};  ///< accepted in place of the key, separated by spaces
  std::string_view words{};         ///< that only lead to the key, separated by commas
  std::string_view meaning{};

  /// Ignores letter case, spaces, `_` and `-`.
  [[nodiscard]] bool has_word(std::string_view word) const;
  [[nodiscard]] bool is_in(std::string_view place) const;
};

[[nodiscard]] const std::vector<Term>& vocabulary();

/// The end of the table, which is YAML.
[[nodiscard]] std::string_view short_forms_text();

/// Where a map of a scenario is.
struct KeySite {
  std::string place{};    ///< the nearest one around it; empty if unknown
  std::string path{};     ///< the keys from there to the map, such as "check."; lists do not count
  bool has_call = false;  ///< so it also has the keys of a call in a step

  /// The place, and the shared maps that this one is, such as `retry`. Each comes with the path
  /// from there.
  [[nodiscard]] std::vector<std::pair<std::string, std::string>> names() const;
  [[nodiscard]] bool is_in_component() const;
};

/// A row, and its key as a path from a map.
struct SiteTerm {
  const Term* term = nullptr;
  std::string_view key{};
};

/// The rows about the keys in or below a map that know the word, the most specific one first.
[[nodiscard]] std::vector<SiteTerm> terms_at(const KeySite& site, std::string_view word);

/// The key for which `name` is accepted here; empty if there is none. The names of operations and
/// measures end in "()".
[[nodiscard]] std::string_view key_for_common_name(const KeySite& site, std::string_view name);

/// The operation of a kind, or the measure in `expect`, for which `name` stands; or else `name`.
[[nodiscard]] std::string own_function(const std::string& place, const std::string& name);

/// Without a place, those of all nested maps that have such a key.
[[nodiscard]] std::vector<std::string> common_names_of(std::string_view place,
                                                       std::string_view key);

/// The words that lead to a key, separated by commas.
[[nodiscard]] std::string words_for_key(std::string_view place, std::string_view key);

}  // namespace napkin
