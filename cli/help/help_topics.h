#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/schema/value_info.h"

namespace napkin::cli {

/// A topic of `napkin help`: a kind of component, a section of a scenario, or distributions.
struct HelpTopic {
  std::string name;
  std::string about;                      ///< one line
  std::string text;                       ///< wrapped at 80 columns, ends with a line feed
  const DeclarationInfo* keys = nullptr;  ///< the explained declaration, or null
  std::string short_text{};               ///< with only the main keys; empty: the same as `text`
  bool is_main = true;                    ///< false for products and special kinds
};

/// Adds `declaration` and those below it that are not in `found`. With `within_topic`, only those
/// that belong to its topic.
void collect_declarations(const DeclarationInfo& declaration,
                          bool within_topic,
                          std::vector<const DeclarationInfo*>& found);

/// All topics: first the sections of a scenario and their parts, then the kinds, each group in
/// order. If some are `wanted`, the other kinds have no text, and the other products are left out.
[[nodiscard]] std::vector<HelpTopic> help_topics(const std::vector<std::string>& wanted = {});

/// Finds the topic for a common term, such as "cache" for "redis". Returns an empty text if there
/// is none.
[[nodiscard]] std::string_view topic_for(std::string_view word);

/// The help text of a key and the topics that contain it; empty if no topic has such a key.
[[nodiscard]] std::string help_on_key(std::string_view name, const std::vector<HelpTopic>& topics);

/// The keys and topics that a word of the field stands for; empty if there are none.
[[nodiscard]] std::string help_on_word(std::string_view word);

/// An example scenario for the topic that can be run; empty if there is none.
[[nodiscard]] std::string_view example_of(std::string_view topic);

}  // namespace napkin::cli
