#pragma once

#include <string>
#include <string_view>

namespace napkin::cli {

/// The text with each paragraph on one line. Indented lines are commands and drawings, and stay.
[[nodiscard]] std::string unwrapped(std::string_view text);

}  // namespace napkin::cli
