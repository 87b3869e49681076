#pragma once

#include <string>

#include "sim/stats/run_result.h"

namespace napkin::reports {

/// The facts of the run that have led to a cause, in sentences that each follow a space. May be
/// empty.
[[nodiscard]] std::string circumstances_text(const RunResult& result, const Cause& cause);

}  // namespace napkin::reports
