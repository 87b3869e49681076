// Finds napkin.html, which the packages install beside the program.
#pragma once

#include <string>  // string

namespace napkin::cli {

/// The path of napkin.html; empty if this installation has no page.
[[nodiscard]] std::string workplace_page();

}  // namespace napkin::cli
