#include "sim/run/whole_days.h"

#include <algorithm>

#include "sim/run/later/pending_phases.h"
#include "sim/stats/phases.h"

namespace napkin {

namespace {

/// A run of a part of a day has not measured the use of a daily quota.
void calculate_daily_quotas(const ScenarioPlan& plan, RunResult& result) {
  for (const ResourceForecast& quota : quotas_of_whole_days(plan)) {
    for (ComponentResult& component : result.components) {
      if (component.name != quota.part->name || quota.bound.may_be_less) {
        continue;
      }
      for (InstanceResult& instance : component.instances) {
        for (ResourceResult& resource : instance.resources) {
          if (resource.saves_for > Duration{0}) {
            resource.pool = PooledLoad{std::min(quota.load, 1.0), quota.load};
          }
        }
      }
    }
  }
}

}  // namespace

void average_over_whole_days(const ScenarioPlan& plan, RunResult& result) {
  calculate_daily_quotas(plan, result);
  const Duration day = repeating_day(plan, result);
  if (day <= Duration{0} || result.measured() < day || result.measured() % day == Duration{0}) {
    return;
  }
  const Phase days{result.duration - result.measured() / day * day, result.duration};
  for (ComponentResult& component : result.components) {
    for (InstanceResult& instance : component.instances) {
      for (ResourceResult& resource : instance.resources) {
        if (resource.saves_for >= day) {
          const double use = load_in(resource, days).use;
          resource.pool = PooledLoad{std::min(use, 1.0), use};
        }
      }
    }
  }
}

}  // namespace napkin
