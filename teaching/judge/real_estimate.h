// The judge's load, storage and price of an answer, as the lines of an estimate.
#pragma once

#include <vector>

#include "planning/estimate/estimate.h"
#include "teaching/judge/judge.h"

namespace napkin::planning {

/// `peak` is the answer in the round of `peak_round_of`. Requires: `verdict` has only this round.
[[nodiscard]] std::vector<EstimateSection> estimate_answer(const ScenarioPlan& peak,
                                                           const DesignVerdict& verdict);

}  // namespace napkin::planning
