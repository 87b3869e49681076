#include "planning/faults/trial_window.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <string>

#include "sim/base/ranges.h"
#include "sim/model/system_model.h"
#include "sim/run/causes/resource_chain.h"

namespace napkin::planning {

Duration in_whole_seconds(Duration time) {
  return std::chrono::ceil<std::chrono::seconds>(time);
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

bool covers_outage(const Expectation& objective) {
  const MeasureInfo& measure = objective.measure.info;
  return measure.source != MeasureSource::kRequests && measure.source != MeasureSource::kResource &&
         measure.kind == QuantityKind::kCount && measure.direction == Direction::kLowerIsBetter;
}

void select_objectives(ScenarioPlan& plan, bool of_outage) {
  std::erase_if(plan.expectations, [of_outage](const Expectation& objective) {
    return describes_phase(objective) || covers_outage(objective) != of_outage;
  });
  for (Expectation& objective : plan.expectations) {
    objective.measure.window = {};
  }
}

Duration time_for_proof(const ScenarioPlan& plan, const RunResult& healthy) {
  constexpr double kAllowedFailures = 4.5;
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

Duration time_between_probes(const ScenarioPlan& plan, const RunResult& trial, Duration limit) {
  const auto is_hit = [&trial](const std::string& name) {
    return std::ranges::any_of(trial.timeline, [&name](const TimelineEvent& event) {
      return event.is_fault() && event.components.contains(name);
    });
  };
  const SystemModel model(plan);
  Duration longest{0};
  for (const ComponentModel& component : model.components()) {
    std::set<std::string> reached{component.name()};
    add_callees(trial, component.name(), reached);
    if (component.avoidance <= limit && std::ranges::any_of(reached, is_hit)) {
      longest = std::max(longest, component.avoidance);
    }
  }
  return in_whole_seconds(longest);
}

}  // namespace napkin::planning
