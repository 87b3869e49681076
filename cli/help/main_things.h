// What the help shows first.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace napkin::cli {

/// The text of brief.txt.
extern const std::string_view kBriefHelp;

/// The kinds that most systems consist of, from the users inwards.
[[nodiscard]] std::vector<std::string> main_kinds();

/// Empty for a kind whose help shows all its keys.
[[nodiscard]] std::vector<std::string> main_keys_of(std::string_view kind);

}  // namespace napkin::cli
