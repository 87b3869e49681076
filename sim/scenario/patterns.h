#pragma once

// The patterns of short forms and of corrections. models/corrections.yaml describes them.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/schema/vocabulary.h"
#include "sim/yaml/node.h"

namespace napkin {

/// The variables of one attempt to apply a rule.
class PatternValues {
 public:
  /// `components` must outlive it. New nodes get `mark`, and matched ones keep their own.
  PatternValues(const std::map<std::string, Node>& components, Mark mark)
      : components_(components), mark_(std::move(mark)) {}

  void bind(const std::string& name, const Node& value);
  void bind(const std::string& name, const std::string& text);

  [[nodiscard]] bool match(const Node& pattern, const Node& value);

  /// The keys that have matched, among which the map may have others.
  [[nodiscard]] std::optional<std::vector<std::string>> match_some(
      const Node& pattern, const Node& map, const std::string& preferred = "");

  /// Applies the `each` of a rule.
  [[nodiscard]] bool match_each(const Node& each);

  /// Absent if a variable is missing, or does not fit its formula.
  [[nodiscard]] Node filled(const Node& form) const;

 private:
  [[nodiscard]] bool match_variable(std::string_view variable, const Node& value);
  [[nodiscard]] bool match_text(std::string_view pattern, std::string_view text);
  [[nodiscard]] Node filled_text(const std::string& form) const;

  const std::map<std::string, Node>& components_;
  Mark mark_;
  std::vector<NodeEntry> values_;
};

/// True if `word` is one of the names in "a|b".
[[nodiscard]] bool is_alternative(std::string_view word, std::string_view names);

/// True if `in` of a rule names this site.
[[nodiscard]] bool is_rule_for(const Node& rule, const KeySite& site);

/// A node as it would stand in a map or a list.
[[nodiscard]] std::string line_for(const Node& node);

/// Merges maps and joins lists. Absent if both have another value for one key.
[[nodiscard]] Node united(const Node& first, const Node& second);

}  // namespace napkin
