#pragma once

#include <cmath>
#include <optional>

#include "reports/files/json.h"
#include "sim/stats/run_result.h"

namespace napkin::reports {

/// Null if the runs agree.
[[nodiscard]] inline Json spread_json(const std::optional<RunSpread>& spread) {
  if (!spread) {
    return {};
  }
  return Json::Object{{"highest", std::isfinite(spread->highest) ? Json(spread->highest) : Json()},
                      {"lowest", spread->lowest},
                      {"missed", spread->missed},
                      {"runs", spread->runs}};
}

}  // namespace napkin::reports
