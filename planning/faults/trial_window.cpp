#include "planning/faults/trial_window.h"

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>

#include "planning/trials.h"
#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/forecast.h"
#include "sim/model/survivors.h"
#include "sim/model/timeline_moves.h"

namespace napkin::planning {

Duration in_whole_seconds(Duration time) {
  return std::chrono::ceil<std::chrono::seconds>(time);
}

Time time_for_shrinking(const ScenarioPlan& plan) {
  std::vector<TimelineMove> moves = moves_of(plan);
  std::erase_if(moves, [&plan](const TimelineMove& one) {
    return plan.keys.timeline[one.entry].when.lasting.has_value();
  });
  return end_of_shrinking(moves);
}

Time time_of_failure(const ScenarioPlan& plan) {
  Time last = std::max(plan.keys.run.warm_up.length, time_for_shrinking(plan));
  for (const TimelineEntry& entry : plan.keys.timeline) {
    if (entry.kind->traits.is_planned && entry.when.at && !entry.when.lasting) {
      last = std::max(last, *entry.when.at);
    }
  }
  return in_whole_seconds(last) + 2s;
}

Duration time_for_events(const RunResult& run, double events) {
  return in_whole_seconds(Law::to_duration(1e9 * events / std::max(events_per_second(run), 1.0)));
}

Duration measured_time(const RunResult& healthy) {
  constexpr double kRequestsWanted = 5000;
  constexpr double kRequestsLeast = 100;
  double rate = 0;
  for (const OperationResult& operation : healthy.operations) {
    rate += healthy.per_second(operation.tally.arrived);
  }
  rate = std::max(rate, kRequestsLeast / 3600);
  const double seconds =
      std::max(std::clamp(kRequestsWanted / rate, 6.0, 120.0), kRequestsLeast / rate);
  return in_whole_seconds(Law::to_duration(1e9 * seconds));
}

Duration time_for_rare_requests(const RunResult& healthy) {
  constexpr double kRequestsWanted = 50;
  double seconds = 0;
  for (const OperationResult& operation : healthy.operations) {
    seconds = std::max(seconds,
                       kRequestsWanted / std::max(healthy.per_second(operation.tally.arrived),
                                                  kRequestsWanted / 120));
  }
  return in_whole_seconds(Law::to_duration(1e9 * seconds));
}

bool describes_phase(const Expectation& objective) {
  const Measure& measure = objective.measure;
  const bool is_upper =
      objective.comparison == Comparison::kLess || objective.comparison == Comparison::kLessOrEqual;
  const bool is_quality =
      measure.info.direction == Direction::kHigherIsBetter
          ? !is_upper && measure.kind == QuantityKind::kRatio
          : is_upper || (objective.comparison == Comparison::kEqual && objective.limit.value == 0);
  return !measure.window.is_whole() && !is_quality;
}

bool covers_outage(const Measure& measure) {
  const MeasureInfo& info = measure.info;
  if (info.source == MeasureSource::kRequests && !measure.window.is_whole()) {
    return false;
  }
  return is_among(measure.function, "fail_over_time restore_time") ||
         (info.source != MeasureSource::kResource && info.kind == QuantityKind::kCount &&
          info.direction == Direction::kLowerIsBetter);
}

void select_objectives(ScenarioPlan& plan) {
  std::erase_if(plan.expectations, describes_phase);
  for (Expectation& objective : plan.expectations) {
    // A count of requests whose window leaves out a fault keeps leaving out the outage.
    Measure& measure = objective.measure;
    const TimeWindow written = std::exchange(measure.window, {});
    if (!written.is_whole() && covers_outage(measure) &&
        measure.info.source == MeasureSource::kRequests) {
      measure.window.start = Time{0};
    }
  }
}

Duration time_for_proof(const ScenarioPlan& plan, const RunResult& healthy) {
  // If none of so many allowed requests occurs, one run decides with 99.7%.
  constexpr double kAllowedFailures = 7.5;
  constexpr double kAllowedSlow = 20;
  double seconds = 0;
  for (const Expectation& objective : plan.expectations) {
    const Measure& measure = objective.measure;
    const auto* const operation =
        find_in(healthy.operations, measure.target.text(), &OperationResult::name);
    const double share = measure.quantile ? (1 - *measure.quantile) / kAllowedSlow
                         : measure.function == "error_rate"
                             ? objective.limit.value / kAllowedFailures
                             : 0;
    if (operation != nullptr && operation->tally.arrived > 0 && share > 0) {
      seconds = std::max(seconds, 1 / share / healthy.per_second(operation->tally.arrived));
    }
  }
  return in_whole_seconds(Law::to_duration(1e9 * std::min(seconds, 3600.0)));
}

bool lacks_cores_for_good(const ScenarioPlan& plan, const RunResult& stretch) {
  if (!std::ranges::all_of(plan.controls, &Control::is_size) || stretch.overloads.empty()) {
    return false;
  }
  const Traffic traffic(plan);
  return std::ranges::any_of(forecast_loads(traffic), [&](const ForecastLoad& cores) {
    const std::string& name = cores.part->name;
    const auto* const overload = find_in(stretch.overloads, name, &Overload::component);
    const auto* const component = find_in(stretch.components, name, &ComponentResult::name);
    if (overload == nullptr || overload->resource != "cores" || component == nullptr ||
        is_resized(plan, *cores.part) || !cores.part->plan.profile.are_instances_interchangeable) {
      return false;
    }
    const auto working = std::ranges::count_if(component->instances, [](const InstanceResult& one) {
      return one.busiest_resource() != nullptr && one.busiest_resource()->utilisation > 0;
    });
    const ServersLeft left{cores.servers->instances, cores.servers->instances - working};
    return left.count() == 0 || cores.load * left.growth() > 1;
  });
}

bool is_resized(const ScenarioPlan& plan, const ScenarioPlan::Part& part) {
  return std::ranges::any_of(
      plan.controls, [&part](const Control& one) { return matches(one.component, part.name); });
}

}  // namespace napkin::planning
