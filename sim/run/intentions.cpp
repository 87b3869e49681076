#include "sim/run/intentions.h"

#include <algorithm>

#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/measure/result_queries.h"
#include "sim/model/steady_loads.h"
#include "sim/net/request.h"

namespace napkin {

namespace {

/// True for an objective that says how many requests may be rejected.
bool limits_rejections(const Expectation& objective) {
  return is_among(objective.measure.function,
                  "error_rate availability failed completed rate throughput dropped");
}

/// Nobody waits for a one-way message, so an objective on other requests cannot see its loss.
bool sees_rejections(const ScenarioPlan& plan, const RunResult& result, const Overload& overload) {
  const auto* const part = find_in(result.components, overload.component, &ComponentResult::name);
  const bool drops = part != nullptr && part->one_way.failed_total() > 0;
  return std::ranges::any_of(plan.expectations, [&](const Expectation& objective) {
    const auto* const own =
        find_in(result.operations, objective.name.target, &OperationResult::name);
    return limits_rejections(objective) &&
           (!drops || own == nullptr || own->tally.error_ratio() > 0);
  });
}

}  // namespace

bool demands_bad_value(const Expectation& objective) {
  const Direction direction = objective.measure.info.rule == LevelRule::kBacklog
                                  ? Direction::kLowerIsBetter
                                  : objective.measure.info.direction;
  const char sign = symbol_of(objective.comparison).front();
  return (sign == '>' && direction == Direction::kLowerIsBetter) ||
         (sign == '<' && direction == Direction::kHigherIsBetter);
}

bool expects_overload(const ScenarioPlan& plan) {
  return !plan.claims.empty() || std::ranges::any_of(plan.expectations, demands_bad_value);
}

/// An overload that sheds its excess has the same verdicts in a longer run.
bool is_described(const ScenarioPlan& plan, const RunResult& result, const Overload& overload) {
  return expects_overload(plan) ||
         (overload.is_shedding() && sees_rejections(plan, result, overload));
}

std::vector<std::string> full_limiters(const ScenarioPlan& plan) {
  std::vector<std::string> names;
  for (const ResourceForecast& one : steady_loads(Traffic(plan)).known) {
    if (one.rejects && one.load > 1) {
      names.push_back(one.name);
    }
  }
  return names;
}

void mark_intended_rejections(const std::vector<std::string>& limiters,
                              const ScenarioPlan& plan,
                              RunResult& result) {
  const auto suffers_rejections = [&result](const ExpectationResult& objective) {
    const auto* const own =
        find_in(result.operations, objective.measure.target, &OperationResult::name);
    return !holds(objective) &&
           (own == nullptr || own->tally.failed.contains(to_string(Status::kRateLimited)));
  };
  if (limiters.empty() || std::ranges::any_of(result.expectations, suffers_rejections)) {
    return;
  }
  for (ComponentResult& component : result.components) {
    const Overload shedding{.component = component.name, .turned_away_per_second = 1};
    const auto* const own = find_in(result.overloads, component.name, &Overload::component);
    if (!is_described(plan, result, own == nullptr ? shedding : *own)) {
      continue;
    }
    for (InstanceResult& instance : component.instances) {
      for (ResourceResult& resource : instance.resources) {
        resource.is_meant_to_reject =
            resource.exhaustion == Exhaustion::kWaits &&
            find_in(limiters, component.name + "." + resource.name) != nullptr;
      }
    }
  }
}

}  // namespace napkin
