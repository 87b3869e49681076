#include "planning/changing_load.h"

#include <algorithm>
#include <cmath>
#include <set>

#include <fmt/format.h>

#include "sim/base/quantity.h"
#include "sim/base/ranges.h"
#include "sim/model/action_key.h"
#include "sim/model/forecast.h"
#include "sim/model/system_model.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

namespace {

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

std::set<Time> times_of_peaks(const ScenarioPlan& plan) {
  std::set<Time> times;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (const auto& load = part.plan.profile.load; load && !load->hold_peak.empty()) {
      times.insert(load->peak_at);
    }
  }
  return times;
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

bool has_daily_load(const ScenarioPlan& plan) {
  return std::ranges::any_of(plan.parts, [](const ScenarioPlan::Part& part) {
    return part.plan.profile.load && part.plan.profile.load->day > Duration{0};
  });
}

bool has_separate_peaks(const ScenarioPlan& plan) {
  return times_of_peaks(plan).size() > 1;
}

std::vector<Traffic> traffic_at_peaks(const ScenarioPlan& plan) {
  if (!has_separate_peaks(plan)) {
    return {Traffic::at_peak(plan)};
  }
  std::vector<Traffic> all;
  for (const Time peak : times_of_peaks(plan)) {
    all.emplace_back(plan, [peak](const LoadShape& load, const Profile::Source& source) {
      return rate_without_spikes(load, source, peak);
    });
  }
  return all;
}

double requests_of(const Traffic& traffic, const ScenarioPlan::Part* part) {
  double sum = 0;
  for (const Traffic::Operation& operation : traffic.operations()) {
    sum += part == nullptr || operation.part == part ? operation.requests : 0;
  }
  return sum;
}

double load_factor_of(const ScenarioPlan& plan, const TimelineEntry& entry) {
  const bool sets_rate = std::ranges::any_of(plan.parts, [&entry](const ScenarioPlan::Part& part) {
    const std::optional<LoadShape>& load = part.plan.profile.load;
    const auto address = parse_address(part.population ? part.population->name : part.name);
    const auto own = parse_address(part.name);
    return load && ((address && entry.verb->sets(*address, load->factor_setting)) ||
                    (own && entry.verb->sets(*own, load->factor_setting)));
  });
  const Parsed<Quantity> factor = parse_any_quantity(value_set_by(entry));
  return sets_rate && factor ? factor->value : 1;
}

double highest_load_factor(const ScenarioPlan& plan) {
  double highest = 1;
  for (const TimelineEntry& entry : plan.keys.timeline) {
    highest = std::max(highest, load_factor_of(plan, entry));
  }
  const SystemModel model(plan);
  for (const LoadShape* const load : model.loads()) {
    for (const LoadShape::Spike& spike : load->spikes) {
      highest = std::max(highest, spike.times);
    }
  }
  return highest;
}

}  // namespace napkin::planning
