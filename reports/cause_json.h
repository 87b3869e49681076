#pragma once

#include "reports/files/json.h"
#include "sim/stats/run_result.h"

namespace napkin::reports {

/// An item of `causes` in result.json.
[[nodiscard]] Json cause_json(const RunResult& result, const Cause& cause);

}  // namespace napkin::reports
