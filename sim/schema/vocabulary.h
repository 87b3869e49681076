// The words of the field, and the keys that they stand for. Error messages, the help, the schema
// and the glossary all read this one table.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace napkin {

/// The text of models/vocabulary.txt.
extern const std::string_view kVocabulary;

/// One row of it. A place is a topic of the help: a kind, `scenario`, `steps` and so on.
struct Term {
  std::vector<std::string_view> places{};
  bool is_of_all_kinds = false;    ///< that no other row names for this word
  std::string_view key{};          ///< may be a path; empty if the words lead to the first place
  std::string_view common_name{};  ///< accepted in place of the key; may be empty
  std::string_view words{};        ///< that only lead to the key, separated by commas
  std::string_view meaning{};

  /// Ignores letter case, spaces, `_` and `-`.
  [[nodiscard]] bool has_word(std::string_view word) const;
};

[[nodiscard]] const std::vector<Term>& vocabulary();

/// The key for which `name` is accepted in this place; empty if there is none.
[[nodiscard]] std::string_view key_for_common_name(std::string_view place, std::string_view name);

[[nodiscard]] std::vector<std::string> common_names_of(std::string_view place,
                                                       std::string_view key);

/// The words that lead to a key, separated by commas.
[[nodiscard]] std::string words_for_key(std::string_view place, std::string_view key);

/// The hint for an unknown key of a map that has these `keys`; empty if the table does not know the
/// word. `place` may be empty.
[[nodiscard]] std::string hint_for_word(std::string_view place,
                                        std::string_view word,
                                        const std::vector<std::string>& keys);

}  // namespace napkin
