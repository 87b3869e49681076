#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/ranges.h"

namespace napkin::cli {

/// A scenario from the folder `scenarios`, embedded at build time.
struct ShippedScenario {
  std::string_view name;  ///< path below the folder without ending: "chat/peak"
  std::string_view text;
};

/// All shipped scenarios, sorted by name.
[[nodiscard]] const std::vector<ShippedScenario>& shipped_scenarios();

[[nodiscard]] inline std::vector<std::string> shipped_names() {
  return collected(shipped_scenarios(),
                   [](const ShippedScenario& one) { return std::string(one.name); });
}

/// The texts of the lessons, by the names of their scenarios in the folder `lessons`; see
/// teaching/lessons/lesson.h.
[[nodiscard]] const std::vector<ShippedScenario>& shipped_lesson_texts();

/// A table that a shipped scenario reads, or a file of a question.
struct ShippedTable {
  std::string_view path;  ///< below the folder: "field/cache.csv"
  std::string_view text;
};

[[nodiscard]] const std::vector<ShippedTable>& shipped_tables();

}  // namespace napkin::cli
