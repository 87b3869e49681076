#include "planning/first_answers.h"

#include <algorithm>

#include "planning/changing_load.h"
#include "sim/base/ranges.h"
#include "sim/model/steady_loads.h"

namespace napkin::planning {

std::vector<StateLoad> too_busy(const ScenarioPlan& plan, const std::vector<SystemState>& states) {
  std::vector<StateLoad> busy;
  // Only a run shows what a controller does to another setting than a size.
  if (!std::ranges::all_of(plan.controls, &Control::is_size)) {
    return busy;
  }
  for (const Traffic& traffic : traffic_at_peaks(plan)) {
    for (StateLoad& one : worst_loads(traffic, states)) {
      const ResourceForecast& resource = one.resource;
      if (resource.load > kBusyMost && !resource.bound.may_be_less && !resource.rejects &&
          !(resource.servers && resource.servers->servers->are_added)) {
        busy.push_back(std::move(one));
      }
    }
  }
  std::ranges::sort(busy, {}, [](const StateLoad& one) {
    return std::pair(-one.resource.load, one.resource.name);
  });
  return busy;
}

std::optional<Shortfall> shortfall_by_arithmetic(const ScenarioPlan& plan,
                                                 const std::vector<SystemState>& states) {
  const std::vector<StateLoad> busy = too_busy(plan, states);
  if (busy.empty()) {
    return std::nullopt;
  }
  return Shortfall{.full = FullPart{busy.front().resource.name, busy.front().resource.load},
                   .calculated = collected(busy, [](const StateLoad& one) {
                     return calculated_load(one.resource, one.state);
                   })};
}

Verdict verdict_by_arithmetic(const Shortfall& shortfall) {
  return verdict_of(finding_of(shortfall.full.value()).kind, Standard::kPlan);
}

std::optional<FullLoad> full_load(const Trials& trials,
                                  const LoadParameter& parameter,
                                  const std::vector<SystemState>& states) {
  const ScenarioPlan plan = trials.whole_plan();
  const std::optional<FullInState> first = first_full_in(Traffic::at_peak(plan), states);
  if (!first) {
    return std::nullopt;
  }
  FullLoad full{
      first->full.resource.name, first->full.times * parameter.value(), first->state.name};
  try {
    const ScenarioPlan at_full =
        trials.whole_plan(parameter.settings(parameter.at_least(full.load)));
    const double times =
        requests_of(Traffic::at_peak(at_full)) / requests_of(Traffic::at_peak(plan));
    if (times < first->full.times / 2 || times > 2 * first->full.times) {
      return std::nullopt;
    }
  } catch (const ScenarioError&) {
    return std::nullopt;  // beyond the bounds of a key
  }
  return full;
}

}  // namespace napkin::planning
