#pragma once

// The edits that may mend one mistake in a scenario.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/schema/vocabulary.h"
#include "sim/yaml/diagnostic.h"

namespace napkin {

/// The text of models/corrections.yaml.
extern const std::string_view kCorrectionRules;

/// A key, or a text in a list, on the way from the top of a scenario to a mistake.
struct MistakenKey {
  Node holder;  ///< its map, or the text
  KeySite site;
  std::string key{};        ///< empty for a text
  std::string component{};  ///< around it; may be empty
};

struct Correction {
  Node holder{};  ///< the map or text to change; absent if the hint comes without an edit
  std::vector<std::string> removed{};  ///< keys of that map
  Node written{};                      ///< further keys for it, or the new text
  Node added{};                        ///< for the top of the scenario
  Mark mark{};                         ///< of the new nodes
  std::string hint{};
  bool is_certain = false;  ///< it stays even if the value has a mistake too
};

struct MistakeContext {
  std::vector<MistakenKey> way;  ///< the innermost key first
  const std::map<std::string, Node>& components;
  std::string operation;             ///< the first one of users; may be empty
  std::optional<MistakenKey> map{};  ///< without a key, if the mistake is about a whole map
};

/// The most likely one first. The last one has no edit.
[[nodiscard]] std::vector<Correction> corrections_for(const Diagnostic& mistake,
                                                      const MistakeContext& context);

/// What to type instead of an unknown command or option; empty if it is no usual guess.
[[nodiscard]] std::string hint_for_argument(const std::string& command,
                                            const std::string& argument);

}  // namespace napkin
