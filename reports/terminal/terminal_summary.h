#pragma once

#include <string>

#include "reports/summary_options.h"
#include "sim/stats/run_result.h"

namespace napkin::reports {

/// The summary of a run for a terminal. Starts with the answer, followed by objectives, load of
/// each component, the main operation over time, and all operations. No line is wider than
/// requested. Long tables and lists are cut, with "and 7 more". Texts from the scenario are
/// escaped.
[[nodiscard]] std::string terminal_summary(const RunResult& result,
                                           const SummaryOptions& options = {});

}  // namespace napkin::reports
