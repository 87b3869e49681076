#pragma once

#include "planning/moves/move_sequence.h"
#include "reports/files/json.h"
#include "reports/findings.h"

namespace napkin::reports {

[[nodiscard]] Findings findings_of(const planning::MoveSequence& all);

[[nodiscard]] Json json_of(const planning::MoveSequence& all);

}  // namespace napkin::reports
