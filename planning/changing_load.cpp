#include "planning/changing_load.h"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/model/forecast.h"
#include "sim/model/system_model.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

namespace {

double rate_without_spikes(const LoadShape& load, const Profile::Source& source, Time now) {
  if (load.curve.empty()) {
    return source.per_second;
  }
  now = load.day > Duration{0} ? (now + load.day_start) % load.day : now;
  const auto after = std::ranges::upper_bound(load.curve, now, {}, &LoadShape::Point::at);
  if (after == load.curve.begin() || after == load.curve.end()) {
    return source.share * (after == load.curve.end() ? load.curve.back() : *after).rate;
  }
  const auto before = after - 1;
  const double part = to_seconds(now - before->at) / to_seconds(after->at - before->at);
  return source.share * (before->rate + part * (after->rate - before->rate));
}

Time time_between(Time since, Time until, double part) {
  return since + Law::to_duration(1e9 * to_seconds(until - since) * part);
}

double mean_rate_between(
    const LoadShape& load, const Profile::Source& source, Time since, Time until, bool has_spikes) {
  const int samples = load.curve.empty() && load.spikes.empty() ? 1 : 960;
  double sum = 0;
  for (int sample = 0; sample < samples; ++sample) {
    const Time now = time_between(since, until, (sample + 0.5) / samples);
    double rate = rate_without_spikes(load, source, now);
    for (const LoadShape::Spike& spike : load.spikes) {
      rate *= has_spikes && now >= spike.at && now - spike.at < spike.lasting ? spike.times : 1;
    }
    sum += rate;
  }
  return sum / samples;
}

}  // namespace

Traffic traffic_between(const ScenarioPlan& plan, Time since, Time until, double times) {
  return Traffic(plan, [=](const LoadShape& load, const Profile::Source& source) {
    return times * mean_rate_between(load, source, since, std::max(since, until), true);
  });
}

Traffic traffic_of_month(const ScenarioPlan& plan, double from, double to) {
  return Traffic(plan, [&](const LoadShape& load, const Profile::Source& source) {
    const bool is_daily = load.day > Duration{0};
    const Time since = is_daily ? Time{0} : plan.keys.run.warm_up.length;
    const Time until = is_daily ? load.day
                                : std::max(plan.keys.run.duration,
                                           load.curve.empty() ? since : load.curve.back().at);
    return mean_rate_between(
        load, source, time_between(since, until, from), time_between(since, until, to), !is_daily);
  });
}

Traffic traffic_at_peak(const ScenarioPlan& plan) {
  return Traffic(plan, [](const LoadShape& load, const Profile::Source& source) {
    return load.curve.empty()
               ? source.per_second
               : source.share * std::ranges::max(load.curve, {}, &LoadShape::Point::rate).rate;
  });
}

bool has_daily_load(const ScenarioPlan& plan) {
  return std::ranges::any_of(plan.parts, [](const ScenarioPlan::Part& part) {
    return part.plan.profile.load && part.plan.profile.load->day > Duration{0};
  });
}

double requests_of(const Traffic& traffic, const ScenarioPlan::Part* part) {
  double sum = 0;
  for (const Traffic::Operation& operation : traffic.operations()) {
    sum += part == nullptr || operation.part == part ? operation.requests : 0;
  }
  return sum;
}

double busy_instances(const Traffic& traffic, const ScenarioPlan::Part& part) {
  const std::vector<ForecastLoad> loads = forecast_loads(traffic);
  const ForecastLoad* const own = find_in(loads, &part, &ForecastLoad::part);
  return own == nullptr ? 0 : own->load * static_cast<double>(own->servers->instances);
}

const Control* autoscaler_of(const ScenarioPlan& plan, const std::string& part) {
  const auto found = std::ranges::find_if(plan.controls, [&part](const Control& one) {
    return one.is_size && matches(one.component, part);
  });
  return found == plan.controls.end() ? nullptr : &*found;
}

std::optional<double> settled_size(const Control& control, double busy_instances) {
  if (!control.keep || control.measure.function != "utilisation" ||
      control.measure.target.text() != control.component.text()) {
    return std::nullopt;
  }
  return std::clamp(std::ceil(busy_instances / *control.keep - 0.01), control.from, control.to);
}

std::vector<std::string> settled_settings(const ScenarioPlan& plan) {
  if (plan.controls.empty()) {
    return {};
  }
  const Traffic first(plan, [](const LoadShape& load, const Profile::Source& source) {
    return rate_without_spikes(load, source, Time{0});
  });
  const SystemModel model(plan);
  std::map<std::string, double> sizes;
  for (const ComponentModel& component : model.components()) {
    const Control* const control = autoscaler_of(plan, component.name());
    if (control == nullptr || !control->keep || component.sizes.empty()) {
      continue;
    }
    const double busy = busy_instances(first, *component.part);
    const double size =
        settled_size(*control, busy)
            .value_or(std::clamp(std::ceil(busy / kBusyMost), control->from, control->to));
    if (const Fact<double>& written = component.sizes.front();
        size > written.value && !written.key.empty()) {
      sizes[written.key] = std::max(sizes[written.key], size);
    }
  }
  return collected(sizes,
                   [](const auto& one) { return fmt::format("{}={:.0f}", one.first, one.second); });
}

}  // namespace napkin::planning
