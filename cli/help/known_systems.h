// Finds the shipped systems by their usual names, such as "news feed".
#pragma once

#include <string>
#include <string_view>

namespace napkin::cli {

/// The text of docs/systems.md.
extern const std::string_view kSystemsPage;

/// The commands for each system whose name has all these words; empty if there is none. The word
/// "systems" stands for all of them.
[[nodiscard]] std::string help_on_systems(std::string_view words);

}  // namespace napkin::cli
