#include "sim/run/full_at.h"

#include <algorithm>

#include "sim/base/assert.h"
#include "sim/measure/result_queries.h"
#include "sim/model/steady_loads.h"

namespace napkin {

StateUse taken_in_worst_state(const ScenarioPlan& plan,
                              const RunResult& result,
                              const ResourceResult& resource) {
  StateUse worst =
      has_curve_of_load(plan) ? StateUse{peak_of(resource)} : use_in_worst_state(result, resource);
  worst.busy = std::max(worst.busy, taken_share(resource));
  return worst;
}

std::optional<double> times_to_fill(const Traffic& traffic,
                                    const std::string& component,
                                    const ResourceResult& resource,
                                    double taken) {
  NAPKIN_ASSERT(taken > 0);
  // The requests that it has refused by chance count too.
  const double demand = resource.lasting().demand;
  return times_until_full(
      traffic, component, resource.name, demand < 1 ? std::max(demand, taken) : taken);
}

}  // namespace napkin
