// Notices for people and for scripts. A first screen has those that matter, and counts the others.
#pragma once

#include <string>
#include <vector>

#include "reports/files/json.h"
#include "sim/stats/run_result.h"

namespace napkin::reports {

/// True if the notice is about a rare event that the run was too short to show.
[[nodiscard]] bool is_of_lump(const Notice& notice);

/// The most important doubt for a headline: "napkin ignores front.max_conns". Empty without one.
[[nodiscard]] std::string doubt_clause(const Notices& notices);

/// The notice as a sentence on one line. A doubt says that it is one.
[[nodiscard]] std::string notice_sentence(const Notice& notice);

/// The notices that no verdict of the result has as its reason.
[[nodiscard]] Notices untold_notices(const RunResult& result);

/// The sentences that fit into about four lines. The last one counts the other notices, and names
/// `details` as their place.
[[nodiscard]] std::vector<std::string> folded_notices(const Notices& notices,
                                                      const std::string& details);

/// The sentences of all remarks, the most important first.
[[nodiscard]] std::vector<std::string> all_notices(const Notices& notices);

[[nodiscard]] Json notices_json(const Notices& notices);

}  // namespace napkin::reports
