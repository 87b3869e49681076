#include "teaching/judge/cold_start.h"

#include <algorithm>
#include <cmath>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"

namespace napkin::planning {

namespace {

/// A load is clearly lower if it is below this share of the earlier one.
constexpr double kClearlyLower = 0.85;

double arrivals_at(const RunResult& run, const RealLoad& load, Time since, Time until) {
  double sum = 0;
  const auto* const part = find_in(run.components, load.component, &ComponentResult::name);
  for (std::size_t index = 0; part != nullptr && index < part->instances.size(); ++index) {
    const ResourceResult* const resource =
        find_in(part->instances[index].resources, load.resource, &ResourceResult::name);
    if (resource == nullptr) {
      continue;
    }
    const Duration width = resource->queue.windows().width();
    const auto first = static_cast<std::size_t>(since / width);
    const std::size_t end = std::min(resource->windows.size(),
                                     first + static_cast<std::size_t>((until - since) / width));
    for (std::size_t window = first; window < end; ++window) {
      sum += static_cast<double>(resource->windows[window].arrived);
    }
  }
  return sum;
}

}  // namespace

std::vector<RealLoad> fading_loads(const RunResult& run,
                                   std::vector<RealLoad> loads,
                                   double busy_max) {
  const Duration third = run.measured() / 3;
  const Time start = run.duration - run.measured();
  std::erase_if(loads, [&](const RealLoad& load) {
    const double first = arrivals_at(run, load, start, start + third);
    const double last = arrivals_at(run, load, run.duration - third, run.duration);
    return load.is_room || load.busy < busy_max / 2 || last > kClearlyLower * first ||
           first - last <= 4 * std::sqrt(first + last);
  });
  return loads;
}

bool has_faded(const std::vector<RealLoad>& fading, const std::vector<RealLoad>& later) {
  return std::ranges::any_of(fading, [&later](const RealLoad& before) {
    return std::ranges::none_of(later, [&before](const RealLoad& one) {
      return one.component == before.component && one.resource == before.resource &&
             one.busy > kClearlyLower * before.busy;
    });
  });
}

std::vector<KeyChange> later_measurement(const ScenarioPlan& plan, int times) {
  const RunKeys& run = plan.keys.run;
  const Duration wait = times * run.duration;
  return {{"run.duration", format_quantity(wait + run.duration - run.warm_up.length)},
          {"run.warm_up", format_quantity(wait)}};
}

}  // namespace napkin::planning
