// What users felt in the episodes of a run.
#pragma once

#include <string>
#include <vector>

#include "sim/stats/run_result.h"

namespace napkin::reports {

/// The operation with most harmed requests in its episodes; null if there is no episode.
[[nodiscard]] const OperationResult* most_harmed_operation(const RunResult& result);

/// "view has an outage of 3.1s" or "view does not recover", for that operation. Empty unless most
/// of its requests suffered for some time, or a hundredth of all, or its users wait for each reply.
[[nodiscard]] std::string outage_clause(const RunResult& result);

/// "For 3.1s, about 1,300 view requests failed." `others` are the episodes of further
/// operations at that time.
[[nodiscard]] std::string harm_text(const RunResult& result,
                                    const Episode& episode,
                                    const std::vector<const Episode*>& others);

/// "3 more outages until 45s harmed about 350 requests."
[[nodiscard]] std::string repeats_text(const std::vector<const Episode*>& episodes);

}  // namespace napkin::reports
