// The calls of a skeleton in words, for its comments and for the summary of `init`.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "import/writing/wiring.h"

namespace napkin::traced {

/// "a guess: depends_on in compose.yaml:4"; only the evidence for a call on the request's path.
[[nodiscard]] std::string reason_text(CallRole role, const std::string& evidence);

/// A line for each entry and each link, and for each program without a caller. `names` are those
/// of the components.
[[nodiscard]] std::vector<std::string> calls_text(const std::vector<Wired>& wired,
                                                  const std::vector<std::string>& names);

/// The lines for those links of one program that are not among its steps.
[[nodiscard]] std::vector<std::string> other_links_text(const std::vector<Wired>& wired,
                                                        std::size_t index,
                                                        const std::vector<std::string>& names);

/// The entries of the list `unknown` for the guessed calls: "whether web calls db".
[[nodiscard]] std::vector<std::string> guessed_calls_text(const std::vector<Wired>& wired,
                                                          const std::vector<std::string>& names);

}  // namespace napkin::traced
