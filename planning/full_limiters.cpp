#include "planning/full_limiters.h"

#include <algorithm>

#include "planning/judgement.h"
#include "sim/base/ranges.h"
#include "sim/model/steady_loads.h"
#include "sim/net/request.h"
#include "sim/run/bottleneck.h"
#include "sim/run/stability.h"

namespace napkin::planning {

std::vector<std::string> full_limiters(const ScenarioPlan& written) {
  std::vector<std::string> names;
  for (const ResourceForecast& one : steady_loads(Traffic(written)).known) {
    if (one.rejects && one.load > 1) {
      names.push_back(one.name);
    }
  }
  return names;
}

void set_aside_limiters(const std::vector<std::string>& limiters,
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
  bool has_changed = false;
  for (ComponentResult& component : result.components) {
    const auto is_meant = [&](const ResourceResult& resource) {
      const Overload shedding{.component = component.name, .turned_away_per_second = 1};
      const auto* const own = find_in(result.overloads, component.name, &Overload::component);
      if (resource.exhaustion != Exhaustion::kWaits ||
          find_in(limiters, component.name + "." + resource.name) == nullptr ||
          !is_described(plan, result, own == nullptr ? shedding : *own)) {
        return false;
      }
      std::erase_if(result.overloads, [&](const Overload& one) {
        return one.component == component.name && one.resource == resource.name;
      });
      return true;
    };
    for (InstanceResult& instance : component.instances) {
      has_changed = std::erase_if(instance.resources, is_meant) > 0 || has_changed;
    }
  }
  if (has_changed) {
    result.bottleneck = find_bottleneck(plan, result);
  }
}

}  // namespace napkin::planning
