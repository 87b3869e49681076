#include "planning/faults/trial_window.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <string>

#include "planning/trials.h"
#include "sim/base/ranges.h"
#include "sim/model/forecast.h"
#include "sim/model/system_model.h"
#include "sim/run/causes/resource_chain.h"

namespace napkin::planning {

Duration in_whole_seconds(Duration time) {
  return std::chrono::ceil<std::chrono::seconds>(time);
}

Duration time_for_events(const RunResult& run, double events) {
  return in_whole_seconds(
      Law::to_duration(1e9 * events / std::max(size_of(run).events_per_second, 1.0)));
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
  return info.source != MeasureSource::kRequests && info.source != MeasureSource::kResource &&
         info.kind == QuantityKind::kCount && info.direction == Direction::kLowerIsBetter;
}

void select_objectives(ScenarioPlan& plan) {
  std::erase_if(plan.expectations, describes_phase);
  for (Expectation& objective : plan.expectations) {
    objective.measure.window = {};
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

SystemTimers timers_of(const ScenarioPlan& plan, const RunResult& trial) {
  // A longer time of a caller, such as the age of a connection, is no answer to a fault.
  constexpr Duration kOfCallerMax = 5min;
  constexpr Duration kOfStoreMax = 2h;
  const auto is_hit = [&trial](const std::string& name) {
    return std::ranges::any_of(trial.timeline, [&name](const TimelineEvent& event) {
      return event.is_fault() && event.components.contains(name);
    });
  };
  const SystemModel model(plan);
  SystemTimers timers;
  for (const ComponentModel& component : model.components()) {
    const bool fails_over =
        is_hit(component.name()) && !component.profile().are_instances_interchangeable;
    Duration longest = std::min(component.detection, kOfStoreMax);
    for (const Fact<Duration>& delay : component.delays) {
      longest =
          delay.value <= (fails_over && !component.load &&
                                  !delay.key.starts_with(component.key + ".client.connections.")
                              ? kOfStoreMax
                              : kOfCallerMax)
              ? std::max(longest, delay.value)
              : longest;
    }
    std::set<std::string> reached{component.name()};
    add_callees(trial, component.name(), reached);
    if (find_in(plan.controls, component.name(), &Control::name) != nullptr) {
      timers.scaling = std::max(timers.scaling, longest);
    } else if (std::ranges::any_of(reached, is_hit)) {
      timers.reaction = std::max(timers.reaction, longest);
      for (const CallModel& call : component.calls) {
        if (call.timeout && call.timeout->value <= kOfStoreMax) {
          timers.timeout = std::max(timers.timeout, call.timeout->value);
        }
      }
      Duration& probes = component.avoidance <= kOfCallerMax ? timers.probes : timers.late_probes;
      probes = std::max(probes, in_whole_seconds(component.avoidance));
    }
  }
  return timers;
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
    return cores.load * static_cast<double>(cores.servers->instances) >
           static_cast<double>(working);
  });
}

bool is_resized(const ScenarioPlan& plan, const ScenarioPlan::Part& part) {
  return std::ranges::any_of(
      plan.controls, [&part](const Control& one) { return matches(one.component, part.name); });
}

}  // namespace napkin::planning
