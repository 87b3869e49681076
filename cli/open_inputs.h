// The answers of `plan` for a scenario whose inputs are unknown, or measured at a low load.
#pragma once

#include "planning/capacity/capacity.h"
#include "reports/planning/findings.h"
#include "sim/spec/scenario_plan.h"

namespace napkin::cli {

/// Prints the unknown facts of a scenario in place of an answer. Returns false if there are none.
[[nodiscard]] bool print_unknown_facts(const ScenarioPlan& plan, bool as_json);

/// Puts a range or a lower bound before the capacity, if CPU times are from a low utilisation.
[[nodiscard]] reports::Findings with_low_load_bound(reports::Findings findings,
                                                    const ScenarioPlan& plan,
                                                    const planning::CapacityReport& report);

}  // namespace napkin::cli
