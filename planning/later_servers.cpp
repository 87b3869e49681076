#include "planning/later_servers.h"

#include <algorithm>

#include "sim/model/timeline_moves.h"

namespace napkin::planning {

bool is_still_changing(const RunResult& result, const std::string& component) {
  return std::ranges::any_of(result.timeline, [&component](const TimelineEvent& event) {
    return event.outcome.state == EventState::kUnderWay && event.components.contains(component);
  });
}

bool skip_to_later_servers(ScenarioPlan& plan, const RunResult& result) {
  constexpr Duration kForCutOver = 15s;
  if (plan.keys.timeline.empty()) {
    return false;
  }
  bool shrinks = false;
  Time switched{0};
  for (const TimelineMove& move : moves_of(plan)) {
    if (move.copies() && is_still_changing(result, move.component)) {
      shrinks = shrinks || move.plan.servers < 0;
      switched = std::max(switched, move.at) + move.plan.discovery + kForCutOver;
    }
  }
  if (!shrinks) {
    return false;
  }
  plan.skips_copies_before = kTimeMax;
  RunKeys& run = plan.keys.run;
  run.warm_up = {.length = std::max(switched, result.warm_up)};
  run.duration = run.warm_up.length + result.measured();
  std::erase_if(plan.expectations, [](const Expectation& one) {
    const MeasureSource source = one.measure.info.source;
    return one.measure.window.end || one.measure.kind == QuantityKind::kCount ||
           (source != MeasureSource::kRequests && source != MeasureSource::kResource);
  });

  return true;
}

}  // namespace napkin::planning
