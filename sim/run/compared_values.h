// The further values of a replication that a comparison needs. The figures of a whole run mix its
// faults with its calm times, so a change of either can hide in them.
#pragma once

#include <string>
#include <vector>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Adds, unless `values` has their names:
/// - the value of each measure of `plan.compared`, under its written name;
/// - `outage(EVENT)` and `harmed(EVENT)` for each entry of the timeline, such as "kill web[0]";
/// - with a timeline, `p50`, `p99` and `error_rate` of each operation, with kOutsideOutages.
///
/// Requires: `plan.compared` is set.
void add_compared_values(const ScenarioPlan& plan,
                         const RunResult& replication,
                         std::vector<NamedValue>& values);

/// The operations whose episodes make up `outage(EVENT)` and `harmed(EVENT)`.
[[nodiscard]] std::vector<std::string> operations_harmed_by(const std::string& event,
                                                            const ScenarioPlan& plan,
                                                            const RunResult& result);

}  // namespace napkin
