#pragma once

#include <string>

#include "sim/stats/phases.h"
#include "sim/stats/run_result.h"

namespace napkin::reports {

/// "5s", or "the warm-up" if the overload is older than the measurement.
[[nodiscard]] std::string start_text(const RunResult& result, const Overload& overload);

/// "Since 5s, rows is overloaded: it receives 900/s but can serve 500/s."
[[nodiscard]] std::string overload_text(const RunResult& result, const Overload& overload);

/// "rows", "web[2]" or "jobs.workers". A component with one instance goes by its own name.
[[nodiscard]] std::string resource_text(const RunResult& result,
                                        const std::string& address,
                                        const std::string& resource = "");

/// What fills an overloaded resource, and the advice. Begins with a space, unless it is empty.
[[nodiscard]] std::string remedy_text(const RunResult& result, const Bottleneck& limit);

/// The headroom of the busiest resource; or each overload, with its cause and advice. If a cause is
/// `told` before, it leaves out what would repeat that cause or compete with it.
[[nodiscard]] std::string bottleneck_text(const RunResult& result, const Cause* told = nullptr);

/// "The backlog of jobs grows." Empty if work waits nowhere without limit.
[[nodiscard]] std::string growing_backlog_text(const RunResult& result);

/// Who sent most of the load, if that is one of several kinds of call. Begins with a space, unless
/// it is empty.
[[nodiscard]] std::string senders_text(const RunResult& result,
                                       const std::string& component,
                                       Phase phase);

}  // namespace napkin::reports
