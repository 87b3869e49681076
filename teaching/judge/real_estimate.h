// The judge's load, storage and price of an answer, as the lines of an estimate.
#pragma once

#include <vector>

#include "planning/estimate/estimate.h"
#include "teaching/judge/judge.h"

namespace napkin::planning {

struct AnswerPlans {
  const ScenarioPlan& peak;   ///< the answer in the round of `peak_round_of`
  const ScenarioPlan& fleet;  ///< the answer as it is billed
};

struct RealEstimate {
  std::vector<EstimateSection> sections;
  Bill bill;
};

/// Arithmetic gives the figures if a budget has stopped the runs. Requires: `verdict` has only the
/// round of the peak.
[[nodiscard]] RealEstimate estimate_answer(const AnswerPlans& plans,
                                           const DesignVerdict& verdict,
                                           const PriceBook& prices);

}  // namespace napkin::planning
