#include "sim/run/after_the_end.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/measure/verdicts.h"
#include "sim/model/autoscaling.h"
#include "sim/model/steady_loads.h"
#include "sim/model/system_model.h"
#include "sim/stats/fullness.h"

namespace napkin {

namespace {

/// An autoscaler may wait for minutes before it removes the instances on which a run has relied.
void note_shrinking_fleets(const ScenarioPlan& plan, RunResult& result) {
  if (plan.controls.empty() || !plan.keys.timeline.empty()) {
    return;
  }
  for (const ResourceForecast& full : forecast_overloads(plan)) {
    if (const Control* const scaler =
            full.part == nullptr ? nullptr : autoscaler_of(plan, full.part->name)) {
      result.notices.add({NoticeCode::kUnfinished,
                          full.part->name,
                          fmt::format("{} settles at {:.0f} instances of {}, which are too few: {}",
                                      scaler->name,
                                      Traffic(plan).instances(*full.part).times,
                                      full.part->name,
                                      full.in_words()),
                          position_of(full.part->mark())});
      return;
    }
  }
}

void note_smaller_fleets(const ScenarioPlan& plan, RunResult& result) {
  const TimelineEvent* const change =
      find_in(result.timeline, EventState::kUnderWay, [](const TimelineEvent& one) {
        return one.outcome.state;
      });
  if (change == nullptr) {
    return;
  }
  const FleetSizes sizes = sizes_after_timeline(SystemModel(plan));
  const Traffic first(plan);
  const std::vector<ResourceForecast> known = steady_loads(first).known;
  for (const ResourceForecast& full : steady_loads(first.with_sizes(sizes)).known) {
    const auto* const before = find_in(known, full.name, &ResourceForecast::name);
    if (full.load > kBusyMost && !full.bound.may_be_less && !full.rejects &&
        (before == nullptr || before->load < full.load)) {
      result.notices.add(
          {NoticeCode::kLaterOverload,
           full.name,
           fmt::format("the run ends during {}, which leaves too little capacity: {}",
                       change->text,
                       full.in_words()),
           position_of(plan.keys.timeline.at(change->entry).mark())});
      return;
    }
  }
}

/// A cache starts without unwritten values, so its store is idle until the first of them are due.
void note_late_writes(const ScenarioPlan& plan, RunResult& result) {
  constexpr double kIdleShareMax = 0.1;
  for (const ScenarioPlan::Part& part : plan.parts) {
    for (const auto& cache : part.plan.profile.caches) {
      const double idle =
          (cache->write_back_seconds - to_seconds(result.warm_up)) / to_seconds(result.measured());
      if (idle <= kIdleShareMax) {
        continue;
      }
      const std::vector<ResourceForecast> full = forecast_overloads(plan);
      result.notices.add(
          {full.empty() ? NoticeCode::kLoadNotReached : NoticeCode::kLaterOverload,
           part.name,
           fmt::format("{} writes to its store only from {} on{}",
                       part.name,
                       format_quantity(QuantityKind::kDuration, 1e9 * cache->write_back_seconds),
                       full.empty() ? "; make run.warm_up as long"
                                    : ", and that is too much: " + full.front().in_words()),
           position_of(part.mark())});
    }
  }
}

/// A limiter starts with its whole allowance, and admits more than its rate until that is spent.
void note_first_allowances(const ScenarioPlan& plan, RunResult& result) {
  constexpr double kClearlyAbove = 1.03;
  for (const ScenarioPlan::Part& part : plan.parts) {
    const auto* const limit =
        find_in(part.plan.profile.limits, Profile::Use::kFixed, &Profile::Limit::use);
    const auto* const own =
        limit == nullptr ? nullptr : find_in(result.components, part.name, &ComponentResult::name);
    const auto* const used =
        own == nullptr || own->instances.empty()
            ? nullptr
            : find_in(own->instances.front().resources, limit->name, &ResourceResult::name);
    if (used == nullptr || used->utilisation < kBusyMost) {
      continue;
    }
    const std::vector<ResourceForecast> loads = steady_loads(Traffic(plan)).known;
    const auto* const steady =
        find_in(loads, part.name + "." + limit->name, &ResourceForecast::name);
    if (steady == nullptr || steady->load < kClearlyAbove || steady->bound.may_be_less) {
      continue;
    }
    const double allowed = steady->requests_per_second / steady->load;
    if (2 * result.per_second(used->refused) < steady->requests_per_second - allowed) {
      result.notices.add(
          {NoticeCode::kLaterOverload,
           part.name,
           fmt::format("{} gets {:.3g} requests a second, and admits only {:.3g} once its first "
                       "allowance is spent; make run.warm_up long enough for that",
                       part.name,
                       steady->requests_per_second,
                       allowed),
           position_of(part.mark())});
    }
  }
}

/// The lag at the end, if it is that of a message which hangs, or of a replica that has never been
/// further behind. Otherwise 0.
double rising_lag_in(const RunResult& run, const Measure& measure) {
  constexpr double kLagMin = 1e9;
  const auto* const record = find_in(run.evidence, to_text(measure), &MeasureRecord::measure);
  if (record == nullptr || record->intervals.empty()) {
    return 0;
  }
  if (const std::optional<LevelRange>& level = record->level) {
    const double last = record->intervals.back().value.amount;
    return last >= level->highest && last > std::max(kLagMin, 2 * level->lowest) ? last : 0;
  }
  const auto* const queue = find_in(run.components, measure.target.text(), &ComponentResult::name);
  double oldest = 0;
  for (const OperationResult& work : run.operations) {
    if (queue != nullptr && work.in_background && queue->sent.contains(work.name) &&
        work.overdue() > 0) {
      oldest = std::max(oldest, static_cast<double>(work.open.max()));
    }
  }
  return oldest;
}

}  // namespace

void note_later_overloads(const ScenarioPlan& plan, RunResult& result) {
  if (result.overloads.empty() && result.measured() > 0s) {
    note_shrinking_fleets(plan, result);
    note_smaller_fleets(plan, result);
    note_late_writes(plan, result);
    note_first_allowances(plan, result);
  }
}

void note_rising_lag(const Expectation& objective,
                     std::span<const RunResult> replications,
                     RunResult& result) {
  const Measure& measure = objective.measure;
  if (measure.function != "lag" || measure.window.end || measure.at_end ||
      symbol_of(objective.comparison).front() != '<') {
    return;
  }
  double lag = 0;
  for (const RunResult& one : replications) {
    lag = std::max(lag, rising_lag_in(one, measure));
  }
  if (lag > 0) {
    result.notices.add(
        {NoticeCode::kCutOff,
         to_text(measure),
         fmt::format(
             "the lag of {} is {} at the end of the run, and still grows; make run.duration longer",
             objective.name.target,
             value_text(QuantityKind::kDuration, lag)),
         position_of(objective.mark)});
  }
}

}  // namespace napkin
