// The cause of a missed objective is the one that most of its victims have. It is never chosen by
// the size of a load alone.
#pragma once

#include <memory>
#include <vector>

#include "sim/compile/plan_scenario.h"
#include "sim/component/component.h"
#include "sim/stats/run_result.h"

namespace napkin {

/// Lets the recorders keep a sample of the victims of each objective. Call it before the run.
void watch_victims(const ScenarioPlan& plan,
                   const std::vector<std::unique_ptr<Component>>& components);

/// For each objective, the victims so far.
[[nodiscard]] std::vector<std::int64_t> count_victims(
    const ScenarioPlan& plan, const std::vector<std::unique_ptr<Component>>& components);

/// Adds the victims, the senders and the replaceable instances. `result` has an entry for each
/// component.
void collect_clues(const ScenarioPlan& plan,
                   const std::vector<std::unique_ptr<Component>>& components,
                   World& world,
                   RunResult& result);

/// One for each objective that is missed, or that expects harm and finds it. One more for the
/// operation that fails most, unless it has one already. Requires: verdicts and bottleneck.
[[nodiscard]] std::vector<Cause> find_causes(const ScenarioPlan& plan, const RunResult& result);

}  // namespace napkin
