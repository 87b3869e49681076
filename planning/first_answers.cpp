#include "planning/first_answers.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/changing_load.h"
#include "sim/base/ranges.h"
#include "sim/model/steady_loads.h"

namespace napkin::planning {

std::optional<FullPart> busiest_by_arithmetic(const ScenarioPlan& plan) {
  std::optional<FullPart> busiest;
  for (const ResourceForecast& one : steady_loads(Traffic::at_peak(plan)).known) {
    if (!one.bound.may_be_less && !one.rejects && one.load > (busiest ? busiest->busy : 0)) {
      busiest = {one.name, one.load};
    }
  }
  return busiest;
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

std::string runs_of(const std::optional<Reduction>& reduction) {
  return reduction && !reduction->slice.empty()
             ? fmt::format("short runs of {} of the system", reduction->slice)
             : "short runs";
}

void look_at_fleet(Trials& trials, const std::vector<std::string>& load, Guess fleet) {
  const std::optional<FirstLook> look = trials.first_look(joined(load, fleet.settings));
  if (!look) {
    return;
  }
  fleet.has_run = true;
  fleet.runs = runs_of(look->reduction);
  const bool holds = judge_trial(look->result).holds;
  if (!holds || fleet.settings.empty()) {
    fleet.finding = fmt::format("the objectives {} {}{}",
                                holds ? "hold" : "are missed",
                                fleet.settings.empty() ? "with today's fleet" : "even with ",
                                fmt::join(fleet.settings, ", "));
  }
  trials.announce(std::move(fleet));
}

}  // namespace napkin::planning
