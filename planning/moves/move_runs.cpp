#include "planning/moves/move_runs.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "planning/faults/trial_window.h"
#include "sim/base/ranges.h"

namespace napkin::planning {

namespace {

constexpr Duration kQuietTime = 3s;

bool is_earlier_change(const TimelineEntry& entry, Time move) {
  return entry.kind->traits.is_planned && entry.when.at.value_or(kTimeMax) <= move;
}

}  // namespace

MoveRuns::MoveRuns(Trials& trials, TimelineMove move, std::vector<std::string> settings)
    : trials_(trials), move_(std::move(move)), settings_(std::move(settings)) {
  constexpr Duration kAbsenceMost = 1min;  // enough for a failover
  constexpr Duration kFlowsWithin = 10min;
  constexpr double kEventsOfStretch = 2e6;
  const ScenarioPlan written = trials_.written(settings_).plan;
  const TimelineEntry& own = written.keys.timeline.at(move_.entry);
  absence_ = std::min(move_.at - own.when.at.value_or(move_.at), kAbsenceMost);
  const bool has_earlier =
      std::ranges::any_of(written.keys.timeline, [&](const TimelineEntry& other) {
        return &other != &own && is_earlier_change(other, move_.at);
      });
  start_ =
      std::max(has_earlier ? move_.at : Time{0},
               std::max<Duration>(written.keys.run.warm_up.length, 1s) + kQuietTime + absence_);
  flowing_ = start_;
  CompiledScenario pilot = load({});
  pilot.plan.keys.run.warm_up.length = start_ - absence_ - kQuietTime;
  follow(pilot, start_ - absence_ - 1ms, [&](const RunResult& seen) -> std::optional<Duration> {
    if (seen.duration < start_) {
      quiet_ = seen;
      return start_ + 1s - seen.duration;
    }
    flowing_ = seen.duration;
    if (const DataMove* const found = move_in(seen); found != nullptr && found->has_forecast()) {
      first_ = *found;
    }
    return first_ || flowing_ > start_ + kFlowsWithin
               ? std::nullopt
               : std::optional(in_whole_seconds((flowing_ - start_) / 4));
  });
  stretch_ = std::max(stretch_,
                      std::min(std::max(measured_time(quiet_), time_for_proof(pilot.plan, quiet_)),
                               time_for_events(quiet_, kEventsOfStretch)));
}

CompiledScenario MoveRuns::load(const std::vector<std::string>& settings,
                                const std::vector<Fault>& faults) const {
  const std::vector<std::string> all = joined(settings_, settings);
  const std::size_t written = trials_.whole_plan(all).keys.timeline.size();
  CompiledScenario scenario = trials_.load_for(
      all, {.faults = faults, .keeps_own_faults = true}, start_, flowing_ + stretch_);
  std::vector<TimelineEntry> entries = std::exchange(scenario.plan.keys.timeline, {});
  entries.at(move_.entry).when = {};
  entries.at(move_.entry).when.at = start_ - absence_;
  if (!entries.at(move_.entry).kind->traits.is_planned) {
    entries.at(move_.entry).when.lasting = absence_;
  }
  for (std::size_t index = 0; index < entries.size(); ++index) {
    if (index == move_.entry || index >= written || is_earlier_change(entries[index], move_.at)) {
      scenario.plan.keys.timeline.push_back(std::move(entries[index]));
    }
  }
  select_objectives(scenario.plan);
  return scenario;
}

void MoveRuns::follow(CompiledScenario& scenario, Time until, const Watch& watch) const {
  const Pacing pacing{until,
                      [&watch](Time now, const Pacing::Look& look) -> std::optional<Time> {
                        const std::optional<Duration> next = watch(look());
                        return next ? std::optional(now + *next) : std::nullopt;
                      },
                      covers_outage};
  static_cast<void>(trials_.run_once(scenario, std::numeric_limits<std::int64_t>::max(), &pacing));
}

RunResult MoveRuns::copy(CompiledScenario scenario) const {
  return trials_.run_once(std::move(scenario), std::numeric_limits<std::int64_t>::max());
}

const DataMove* MoveRuns::move_in(const RunResult& run) const {
  const auto* const owner = find_in(run.components, move_.component, &ComponentResult::name);
  return owner == nullptr ? nullptr : find_in(owner->moves, move_.plan.kind, &DataMove::kind);
}

}  // namespace napkin::planning
