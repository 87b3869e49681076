#include "sim/model/autoscaling.h"

#include <algorithm>
#include <cmath>

#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/forecast.h"
#include "sim/stats/fullness.h"

namespace napkin {

const Control* autoscaler_of(const ScenarioPlan& plan, const std::string& part) {
  const auto found = std::ranges::find_if(plan.controls, [&part](const Control& one) {
    return one.is_size && matches(one.component, part);
  });
  return found == plan.controls.end() ? nullptr : &*found;
}

double busy_instances(const Traffic& traffic, const ScenarioPlan::Part& part) {
  const std::vector<ForecastLoad> loads = forecast_loads(traffic);
  const ForecastLoad* const own = find_in(loads, &part, &ForecastLoad::part);
  return own == nullptr ? 0 : own->busy_instances();
}

std::optional<double> settled_size(const Control& control, double busy_instances) {
  if (!control.keep || control.measure.function != "utilisation" ||
      control.measure.target.text() != control.component.text()) {
    return std::nullopt;
  }
  return std::clamp(std::ceil(busy_instances / *control.keep - 0.01), control.from, control.to);
}

Frequency steady_size(const Control& control, Frequency busy, double written) {
  if (control.script) {  // it may choose any size between its limits
    const double first = std::max(std::clamp(written, control.from, control.to), 1.0);
    return {first, {first < control.to, control.from < first}};
  }
  const std::optional<double> settled = settled_size(control, busy.times);
  const bool is_known = settled && !busy.bound.may_be_more;
  const double needed = settled.value_or(std::ceil(busy.times / kBusyMost));
  const double size = std::max(
      std::clamp(is_known ? needed : std::max(needed, written), control.from, control.to), 1.0);
  return {size, {!is_known && size < control.to, std::max(needed, control.from) < size}};
}

std::map<const ScenarioPlan::Part*, Frequency> settled_fleets(const Traffic& traffic) {
  std::map<const ScenarioPlan::Part*, Frequency> fleets;
  if (traffic.plan().controls.empty()) {
    return fleets;
  }
  for (const ForecastLoad& load : forecast_loads(traffic)) {
    if (const Control* const control = autoscaler_of(traffic.plan(), load.part->name)) {
      fleets.emplace(load.part,
                     steady_size(*control,
                                 {load.busy_instances(), load.work_bound},
                                 static_cast<double>(load.servers->instances)));
    }
  }
  return fleets;
}

bool is_overridden(const SystemModel& model, const std::string& path) {
  for (const ComponentModel& one : model.components()) {
    const auto& caches = one.profile().caches;
    if (!caches.empty() && caches.front()->hit_ratio && path.starts_with(one.key + ".") &&
        is_among(path.substr(one.key.size() + 1),
                 "capacity memory policy renew_on_read ttl ttl_jitter")) {
      return true;
    }
  }
  return std::ranges::any_of(model.plan().controls, [&](const Control& control) {
    return (control.keep || control.add || control.script) &&
           std::ranges::any_of(model.components(), [&](const ComponentModel& one) {
             return matches(control.component, one.name()) &&
                    (path == one.key + "." + control.setting ||
                     path == one.key + ".settings." + control.setting ||
                     (control.is_size && !one.sizes.empty() && path == one.sizes.front().key));
           });
  });
}

}  // namespace napkin
