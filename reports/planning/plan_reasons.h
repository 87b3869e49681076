// Why a plan buys, and what users still notice, for a reader who does not know napkin.
#pragma once

#include <string>
#include <vector>

#include "planning/growth/whole_plan.h"

namespace napkin::reports {

/// "the loss of a zone would make menu requests too slow: the only server of redis dies with it,
/// and postgres is then 74% busy". It names the cause, and no measured value of an objective.
/// `relieved` is the resource that a purchase relieves; may be null.
[[nodiscard]] std::string limit_in_words(const planning::WholePlan& plan,
                                         const planning::Limit& limit,
                                         const planning::ResourceUse* relieved);

/// "The load grows by 8% a month, from 300/s today."
[[nodiscard]] std::string growth_sentence(const planning::WholePlan& plan);

/// For each kind of loss that the fleet survives, the test with the worst outage.
[[nodiscard]] std::vector<planning::SurvivedLoss> worst_outages(const planning::PlanStep& step);

/// What users notice of each loss that the plan survives. Requires: the plan has steps.
[[nodiscard]] std::string outages_sentence(const planning::WholePlan& plan);

}  // namespace napkin::reports
