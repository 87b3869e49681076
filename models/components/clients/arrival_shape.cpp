#include <algorithm>
#include <numeric>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "models/components/clients/arrivals.h"
#include "sim/spec/usual_day.h"

namespace napkin::components {

namespace {

std::string rate_text(double rate) {
  return format_quantity(QuantityKind::kRate, rate);
}

void add_peak_of_day(const DailyKeys& daily, double times, LoadShape& load) {
  const std::vector<double> hours =
      daily.shape.empty() ? std::vector<double>(kUsualDay.begin(), kUsualDay.end()) : daily.shape;
  const auto highest = std::ranges::max_element(hours);
  if (*highest == std::ranges::min(hours) || daily.day <= Duration{0}) {
    return;
  }
  const Duration in_day = daily.day / 24 * (highest - hours.begin());
  load.peak_at = (in_day + daily.day - daily.start % daily.day) % daily.day;
  load.period = daily.day;
  load.hold_peak = {
      {"arrivals.daily.shape", fmt::format("[{}]", fmt::join(std::vector(hours.size(), 1), ", "))}};
  if (daily.average) {
    const double sum = std::accumulate(hours.begin(), hours.end(), 0.0);
    load.hold_peak.push_back({load.scale_key, fmt::format("{:.9f}", times * *highest * 24 / sum)});
  }
}

}  // namespace

LoadShape shape_of(const ArrivalKeys& keys) {
  if (keys.trace) {
    return {.is_recorded = true};
  }
  LoadShape load{.is_recorded = keys.curve.is_recorded,
                 .scale_key = "arrivals.times",
                 .scale = {QuantityKind::kNumber, keys.times},
                 .factor_setting = "rate_factor",
                 .spikes_key = "arrivals.spikes"};
  if (keys.poisson) {  // a map would be merged with the written one
    load.evenly = {{"arrivals", "none"},
                   {"arrivals", fmt::format("{{constant: {:.9f}/s}}", *keys.poisson * keys.times)}};
  }
  for (const Spike& spike : keys.spikes) {
    load.spikes.push_back({spike.at, spike.lasting, spike.times});
  }
  for (const CurvePoint& point : points_of(keys)) {
    load.curve.push_back({point.at, point.rate * keys.times});
  }
  if (keys.ramp && keys.ramp->to > keys.ramp->from) {
    load.peak_at = keys.ramp->at + keys.ramp->over;
    load.hold_peak = {{"arrivals.ramp.from", rate_text(keys.ramp->to)}};
  } else if (keys.ramp) {
    load.hold_peak = {{"arrivals.ramp.to", rate_text(keys.ramp->from)}};
  } else if (!keys.curve.points.empty() && !keys.curve.is_recorded) {
    const CurvePoint& top = *std::ranges::max_element(keys.curve.points, {}, &CurvePoint::rate);
    load.peak_at = top.at;
    load.hold_peak = {
        {"arrivals.curve", fmt::format("[{{at: 0s, rate: {}}}]", rate_text(top.rate))}};
  } else if (keys.daily) {
    load.day = keys.daily->day;
    load.day_start = keys.daily->start;
    load.day_start_key = "arrivals.daily.start";
    add_peak_of_day(*keys.daily, keys.times, load);
  }
  return load;
}

}  // namespace napkin::components
