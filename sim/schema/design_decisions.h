// The main decisions about a kind, in the words of an interview.
#pragma once

#include <string_view>
#include <utility>
#include <vector>

#include "sim/schema/value_info.h"

namespace napkin {

/// The text of models/decisions.txt.
extern const std::string_view kDesignDecisions;

struct DesignDecision {
  std::string_view key;
  std::string_view question;
  /// Values of the key with their words; none if it is a quantity.
  std::vector<std::pair<std::string_view, std::string_view>> answers{};
};

[[nodiscard]] std::vector<DesignDecision> decisions_about(std::string_view kind,
                                                          const DeclarationInfo& keys);

}  // namespace napkin
