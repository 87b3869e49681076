// The phases of a planned move: as a table, on a time line, and as JSON.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "reports/planning/move_findings.h"

namespace napkin::reports {

struct MovePhase {
  std::string name;
  double since = 0;  ///< seconds after the order
  double seconds = 0;
  const RunResult* run = nullptr;  ///< the stretch that stands for it; may be null
};

/// They refer to `report`. A catch-up that never ends is the last one.
[[nodiscard]] std::vector<MovePhase> phases_of(const planning::MoveReport& report);

[[nodiscard]] Table phase_table(const planning::MoveReport& report);

[[nodiscard]] html::Chart phase_chart(const planning::MoveReport& report);

}  // namespace napkin::reports
