#pragma once

// The value of a setting, from the spelling of its product to that of napkin.

#include <string>

#include "sim/scenario/product.h"
#include "sim/schema/formula.h"

namespace napkin {

struct SettingValue {
  Node value{};           ///< for the key; absent if it changes nothing
  std::string ignored{};  ///< the part of the written value that napkin does not model
  std::string hint{};     ///< the values of the setting, if this is none of them
};

/// A number gets the unit of the setting, and "2 seconds" or "1m30s" get napkin's units.
[[nodiscard]] Node with_own_unit(const OwnSetting& setting, const Node& value);

/// The value as the formulas of other settings see it: a word of `means`, such as 0 for "no limit",
/// counts as its meaning. Absent if the value is kept or ignored.
[[nodiscard]] Node value_for_others(const OwnSetting& setting, const Node& value);

/// `names` gives the other quantities in the formulas of the setting.
[[nodiscard]] SettingValue translated_value(const OwnSetting& setting,
                                            const Node& value,
                                            const NameLookup& names);

/// True if a written value fits one of the patterns, which spaces separate. They are those of
/// `means`.
[[nodiscard]] bool fits_any(const Node& value, std::string_view patterns);

/// The words that it accepts, with commas; empty if it has none.
[[nodiscard]] std::string words_of(const OwnSetting& setting);

}  // namespace napkin
