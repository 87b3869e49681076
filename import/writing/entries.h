// Where users enter a skeleton, and the calls that must be guessed for them to reach all of it.
#pragma once

#include <cstddef>
#include <vector>

#include "import/writing/wiring.h"

namespace napkin::traced {

/// True if a request waits for this call.
[[nodiscard]] bool blocks(const Link& link);

/// False for a store and for a program that works in the background.
[[nodiscard]] bool serves_users(std::size_t index,
                                const std::vector<Deployed>& all,
                                const std::vector<Wired>& wired);

/// Adds the entries to the possible calls in `wired`, and a guess for what no entry leads to.
void add_entries_and_guesses(const std::vector<Deployed>& all, std::vector<Wired>& wired);

}  // namespace napkin::traced
