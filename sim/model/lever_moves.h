// The changes that a key allows. They follow from its type, and its declaration adds their risks.
#pragma once

#include <vector>

#include "sim/schema/key_class.h"
#include "sim/schema/value_info.h"

namespace napkin {

/// The changes of a key that has this `value`, or none; the declared ones come first. `has_map` is
/// false if the map around the key is absent too.
[[nodiscard]] std::vector<LeverMove> moves_from(const KeyInfo& key,
                                                const Node& value,
                                                bool has_map);

/// True for a quantity, a distribution or a formula.
[[nodiscard]] bool is_measured(const ValueInfo& value);

/// True for a word such as `never` or `p99` in a setting that also takes a number.
[[nodiscard]] bool is_word_for_number(const KeyInfo& key, const Node& value);

}  // namespace napkin
