#pragma once

#include <string>

#include "sim/stats/run_result.h"

namespace napkin::reports {

/// "Since 5s, rows is overloaded: it receives 900/s but can serve 500/s."
[[nodiscard]] std::string overload_text(const RunResult& result, const Overload& overload);

/// The headroom of the busiest resource; or each overload, with its cause and advice.
[[nodiscard]] std::string bottleneck_text(const RunResult& result);

/// "The backlog of jobs grows." Empty if work waits nowhere without limit.
[[nodiscard]] std::string growing_backlog_text(const RunResult& result);

}  // namespace napkin::reports
