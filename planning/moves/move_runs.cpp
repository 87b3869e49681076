#include "planning/moves/move_runs.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "planning/changing_load.h"
#include "planning/faults/trial_window.h"
#include "sim/base/ranges.h"

namespace napkin::planning {

namespace {

constexpr Duration kQuietTime = 3s;

constexpr Duration kAbsenceMost = 1min;  // enough for a failover
constexpr Duration kFlowsWithin = 10min;

/// True if the entry has changed the system that the move finds. A replacement or a removal may be
/// the answer to a death. A restart leaves nothing behind, unless it changes the cores.
bool is_earlier_change(const TimelineEntry& entry, std::size_t index, const TimelineMove& move) {
  const Time at = entry.when.at.value_or(kTimeMax);
  const auto store = parse_address(move.component);
  if (!store || index == move.entry || at > move.at || entry.when.every ||
      (entry.when.lasting && add_saturating(at, *entry.when.lasting) <= move.at) ||
      (at == move.at && index > move.entry && entry.verb->move_at(*store))) {
    return false;
  }
  if (entry.kind->traits.is_planned) {
    return !entry.verb->leaves_no_change();
  }
  const bool answers_deaths =
      move.operation == "remove" ||
      (move.copies() && move.plan.kind != MoveKind::kResharding && move.plan.servers <= 0);
  return answers_deaths && entry.kind->traits.harm == Harm::kStops && !entry.when.lasting;
}

/// A move is planned at its peak, so a load that rises for good during the copy counts from its
/// start.
bool raises_peak(const ScenarioPlan& plan, const TimelineEntry& entry, const TimelineMove& move) {
  return entry.when.at && !entry.when.lasting && !entry.when.every &&
         load_factor_of(plan, entry) > 1 &&
         to_seconds(*entry.when.at - move.at) * move.plan.rate < move.plan.bytes;
}

}  // namespace

MoveRuns::MoveRuns(Trials& trials,
                   TimelineMove move,
                   std::vector<std::string> settings,
                   Preparations& known)
    : trials_(trials), move_(std::move(move)), settings_(std::move(settings)) {
  constexpr double kEventsOfStretch = 2e6;
  const ScenarioPlan written = trials_.written(settings_).plan;
  const TimelineEntry& own = written.keys.timeline.at(move_.entry);
  absence_ = std::min(move_.at - own.when.at.value_or(move_.at), kAbsenceMost);
  const std::set<std::size_t> undone = undone_entries(written);
  std::multimap<Time, std::size_t> earlier;
  for (std::size_t index = 0; index < written.keys.timeline.size(); ++index) {
    if ((is_earlier_change(written.keys.timeline[index], index, move_) &&
         !undone.contains(index)) ||
        raises_peak(written, written.keys.timeline[index], move_)) {
      earlier.emplace(written.keys.timeline[index].when.at.value_or(0s), index);
    }
  }
  for (const auto& [time, index] : earlier) {
    prepare_with(written.keys.timeline[index], index, known);
  }
  start_ =
      std::max<Duration>(written.keys.run.warm_up.length, prepared_ + 1s) + kQuietTime + absence_;
  flowing_ = start_;
  CompiledScenario pilot = load({});
  pilot.plan.keys.run.warm_up.length = start_ - absence_ - kQuietTime;
  follow(pilot, start_ - absence_ - 1ms, [&](const RunResult& seen) -> std::optional<Duration> {
    if (seen.duration < start_) {
      quiet_ = seen;
      return start_ + 1s - seen.duration;
    }
    flowing_ = seen.duration;
    early_ = seen;
    if (const DataMove* const found = move_in(seen); found != nullptr && found->has_forecast()) {
      first_ = *found;
    }
    return first_ || !move_.copies() || flowing_ > start_ + kFlowsWithin
               ? std::nullopt
               : std::optional(in_whole_seconds((flowing_ - start_) / 4));
  });
  stretch_ = std::max(stretch_,
                      std::min(std::max(measured_time(quiet_), time_for_proof(pilot.plan, quiet_)),
                               time_for_events(quiet_, kEventsOfStretch)));
}

void MoveRuns::prepare_with(const TimelineEntry& entry, std::size_t index, Preparations& known) {
  const Time at = earlier_[index] = std::max<Time>(prepared_, 1s);
  const bool is_fault = !entry.kind->traits.is_planned;
  const Time last = at + (is_fault ? std::min(move_.at - entry.when.at.value_or(0s), kAbsenceMost)
                                   : kFlowsWithin);
  if (const auto found = known.find({earlier_, last}); found != known.end()) {
    prepared_ = found->second;
    return;
  }
  prepared_ = last + 2 * kAbsenceMost;
  start_ = flowing_ = prepared_ + absence_;
  CompiledScenario pilot = load({});
  pilot.plan.keys.run.warm_up.length = 0s;
  follow(pilot, at + 1s, [&](const RunResult& seen) -> std::optional<Duration> {
    const Tally users = tally_of_users(seen);
    const EventState state = outcome_since(seen, at).state;
    const bool is_over = is_fault ? users.completed == users.finished() &&
                                        10 * users.in_flight < users.arrived &&
                                        seen.duration > at + kQuietTime
                                  : state == EventState::kDone || state == EventState::kRefused;
    prepared_ = seen.duration + 1s;
    return is_over || seen.duration >= last
               ? std::nullopt
               : std::optional(in_whole_seconds((seen.duration - at) / 10));
  });
  known[{earlier_, last}] = prepared_;
}

EventOutcome MoveRuns::outcome_since(const RunResult& run, Time since) {
  EventOutcome outcome;
  for (const TimelineEvent& event : run.timeline) {
    outcome = event.since >= since && event.outcome.state > outcome.state ? event.outcome : outcome;
  }
  return outcome;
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
    if (const auto earlier = earlier_.find(index); earlier != earlier_.end()) {
      entries[index].when = {};
      entries[index].when.at = earlier->second;
    }
    if (has_entry(index) || index >= written) {
      scenario.plan.keys.timeline.push_back(std::move(entries[index]));
    }
  }
  scenario.plan.skips_copies_before = prepared_;
  select_objectives(scenario.plan);
  return scenario;
}

Pacing MoveRuns::pacing_for(const ScenarioPlan& plan, Time until, const Watch& watch) const {
  return {until,
          [this, &plan, &watch](Time now, const Pacing::Look& look) -> std::optional<Time> {
            const std::optional<Duration> next = watch(trials_.as_trial(plan, look()));
            return next ? std::optional(now + *next) : std::nullopt;
          },
          covers_outage};
}

void MoveRuns::follow(CompiledScenario& scenario, Time until, const Watch& watch) const {
  const Pacing pacing = pacing_for(scenario.plan, until, watch);
  static_cast<void>(trials_.run_once(scenario, std::numeric_limits<std::int64_t>::max(), &pacing));
}

RunResult MoveRuns::confirm(CompiledScenario& scenario, Time until, const Watch& watch) const {
  const Pacing pacing = pacing_for(scenario.plan, until, watch);
  return trials_.run_on(scenario, &pacing);
}

RunResult MoveRuns::copy(CompiledScenario scenario) const {
  return trials_.run_once(std::move(scenario), std::numeric_limits<std::int64_t>::max());
}

const DataMove* MoveRuns::move_in(const RunResult& run) const {
  const auto* const owner = find_in(run.components, move_.component, &ComponentResult::name);
  for (std::size_t index = 0; owner != nullptr && index < owner->moves.size(); ++index) {
    const DataMove& one = owner->moves[index];
    if (one.kind == move_.plan.kind && one.since >= prepared_) {
      return &one;
    }
  }
  return nullptr;
}

Tally tally_of_users(const RunResult& run) {
  Tally all;
  for (const OperationResult& operation : run.operations) {
    all.merge(operation.in_background ? Tally{} : operation.tally);
  }
  return all;
}

}  // namespace napkin::planning
