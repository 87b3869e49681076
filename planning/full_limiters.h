// A limiter may be meant to be full, such as that of a free tier. `check` then judges the system by
// its objectives, and so must a search, for which any other full resource rules a load out.
#pragma once

#include <string>
#include <vector>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

/// The limits that are there to reject requests, and that the written load exceeds: "gate.limit".
[[nodiscard]] std::vector<std::string> full_limiters(const ScenarioPlan& written);

/// Removes these resources and their overloads from a result, so that its bottleneck is the next
/// one. They stay if no objective sees rejections, or if an objective may fail because of them.
void set_aside_limiters(const std::vector<std::string>& limiters,
                        const ScenarioPlan& plan,
                        RunResult& result);

}  // namespace napkin::planning
