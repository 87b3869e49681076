// The rules of `compare --base`.

#pragma once

#include <vector>

#include "cli/compare/change_limit.h"
#include "planning/cost/bill.h"
#include "reports/planning/gate_report.h"

namespace napkin::cli {

/// The objectives, claims and faults that the new version no longer has, or has in a weaker form.
[[nodiscard]] std::vector<reports::GateRow> weakened_tests(const ScenarioPlan& before,
                                                           const ScenarioPlan& after);

/// The objectives on data whose guarantee a changed setting gives up.
[[nodiscard]] std::vector<reports::GateRow> lost_guarantees(const ScenarioPlan& before,
                                                            const ScenarioPlan& after);

/// Removed operations, and the objectives that are not met. One that was not met before fails no
/// gate, unless it has become a miss. `before` is empty for a new design.
[[nodiscard]] std::vector<reports::GateRow> lost_service(const RunResult& before,
                                                         const RunResult& after);

/// The main values, and the others that do not pass. A limit replaces the usual rule of its value.
/// See Sides for `unmeasured`. Throws std::invalid_argument.
[[nodiscard]] std::vector<reports::GateRow> judged_values(
    const std::vector<Change>& changes,
    const std::vector<std::string>& unmeasured,
    const std::vector<ChangeLimit>& limits);

/// The unused share of the busiest resource, at the peak of a curve. It comes from the mean of the
/// run, because the busiest second is mostly noise.
[[nodiscard]] double headroom_of(const ScenarioPlan& plan, const RunResult& result);

/// A change without noise, such as that of "headroom" or "cost".
[[nodiscard]] Change exact_change(std::string name, std::string unit, double before, double after);

}  // namespace napkin::cli
