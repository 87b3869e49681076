// A remedy must not depend on the luck of the written fault: on its moment, or on its victim.
#pragma once

#include <string>
#include <vector>

#include "sim/spec/scenario_plan.h"
#include "sim/stats/run_result.h"

namespace napkin::planning {

struct PlanAndRun {
  const ScenarioPlan& plan;
  const RunResult& run;
};

/// It makes the timeline, the spikes, the windows of the objectives and the end of the run later.
struct Delay {
  Duration time{0};
  bool spares_planned_changes = false;
};

/// The other moments of a period that the variant has changed, and that of a cut-over which it has
/// only postponed.
[[nodiscard]] std::vector<Delay> other_moments(const PlanAndRun& written,
                                               const PlanAndRun& variant);

/// Applies a delay to all but the spikes. `written` is a run of the scenario.
void postpone(ScenarioPlan& plan, const RunResult& written, Delay delay);

/// The settings that make each spike later, unless the run begins with it.
[[nodiscard]] std::vector<std::string> later_spikes(const ScenarioPlan& plan, Duration delay);

/// How much later than in `before` the first cut-over of `after` begins.
[[nodiscard]] Duration lateness_of_cut_over(const RunResult& before, const RunResult& after);

/// True if a cut-over has held the writes for so long that users notice it.
[[nodiscard]] bool has_long_cut_over(const RunResult& run);

/// Each list of settings aims a fault at one of the two busiest other servers of its component.
/// There are none unless the variant may have moved the load away from the written victim.
[[nodiscard]] std::vector<std::vector<std::string>> other_victims(const PlanAndRun& written,
                                                                  const PlanAndRun& variant);

}  // namespace napkin::planning
