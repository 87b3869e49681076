// Sentences about harm that the objectives of a run do not show. Each is empty without such harm.
#pragma once

#include <string>

#include "sim/stats/run_result.h"

namespace napkin::reports {

/// Operations that mostly fail and that no objective is about, and dead letters.
[[nodiscard]] std::string hidden_failures_text(const RunResult& result);

/// Work that was done twice fails no request. A fault repeats a few messages, which is no news.
[[nodiscard]] std::string repeated_text(const RunResult& result);

/// Requests without an end are in no error rate.
[[nodiscard]] std::string overdue_text(const RunResult& result);

/// Names the components that lack most one-way messages, each with its main reason.
[[nodiscard]] std::string dropped_text(const RunResult& result);

}  // namespace napkin::reports
