#pragma once

#include <string>
#include <string_view>

#include "sim/spec/scenario_plan.h"

namespace napkin {

/// A key under `with` of an entry of the timeline.
struct ActionKey {
  std::string text{};  ///< empty if its default applies
  bool is_of_product = false;
};

[[nodiscard]] inline ActionKey action_key(const TimelineEntry& entry, std::string_view name) {
  const Node value = entry.node.at("with").at(name);
  return {value.text(), value && value.mark().origin() == Origin::kProduct};
}

/// The value that an entry with `set` gives its setting; empty for other entries.
[[nodiscard]] inline std::string value_set_by(const TimelineEntry& entry) {
  return entry.node.at("set") ? entry.node.at("to").text() : "";
}

}  // namespace napkin
