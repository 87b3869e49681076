#include "sim/schema/design_decisions.h"

#include "sim/base/text.h"

namespace napkin {

std::vector<DesignDecision> decisions_about(std::string_view kind, const DeclarationInfo& keys) {
  std::vector<DesignDecision> named;
  std::vector<DesignDecision> general;
  for (std::string_view text = kDesignDecisions; !text.empty();) {
    std::string_view line = take_until(text, "\n");
    if (line.starts_with('#')) {
      continue;
    }
    std::string_view kinds = trimmed(take_until(line, "|"));
    DesignDecision decision{.key = trimmed(take_until(line, "|")),
                            .question = trimmed(take_until(line, "|"))};
    while (!line.empty()) {
      const std::string_view value = trimmed(take_until(line, ":"));
      decision.answers.emplace_back(value, trimmed(take_until(line, ";")));
    }
    while (!kinds.empty()) {
      const std::string_view name = take_until(kinds, " ");
      if (name == kind) {
        named.push_back(decision);
      } else if (name == "*" && keys.find(decision.key) != nullptr) {
        general.push_back(decision);
      }
    }
  }
  return named.empty() ? general : named;
}

}  // namespace napkin
