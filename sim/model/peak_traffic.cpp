// The traffic at the peak of each curve of load.
#include <algorithm>
#include <cstdint>

#include "sim/model/traffic.h"

namespace napkin {

namespace {

double highest_rate(const LoadShape& load, const Profile::Source& source) {
  return load.curve.empty()
             ? source.per_second
             : source.share * std::ranges::max(load.curve, {}, &LoadShape::Point::rate).rate;
}

/// The highest mean rate of a daily load over `span`. Any other curve may stay at its peak.
double highest_mean_rate(const LoadShape& load, const Profile::Source& source, Duration span) {
  constexpr std::int64_t kSteps = 96;
  const Duration step = load.day / kSteps;
  if (step <= Duration{0} || span < 2 * step) {
    return highest_rate(load, source);
  }
  // Whole days have the same sum wherever they begin.
  const std::int64_t days = span / step / kSteps;
  const std::int64_t rest = span / step % kSteps;
  const auto rate_at = [&](std::int64_t index) {
    return rate_without_spikes(load, source, index * step);
  };
  double of_day = 0;
  double of_rest = 0;
  for (std::int64_t first = 0; first < kSteps; ++first) {
    double sum = 0;
    for (std::int64_t index = first; index < first + rest; ++index) {
      sum += rate_at(index);
    }
    of_rest = std::max(of_rest, sum);
    of_day += rate_at(first);
  }
  return (static_cast<double>(days) * of_day + of_rest) / static_cast<double>(span / step);
}

}  // namespace

bool has_curve_of_load(const ScenarioPlan& plan) {
  return std::ranges::any_of(plan.parts, [](const ScenarioPlan::Part& part) {
    const std::optional<LoadShape>& load = part.plan.profile.load;
    return load && std::ranges::any_of(load->curve, [&load](const LoadShape::Point& one) {
             return one.rate != load->curve.front().rate;
           });
  });
}

Traffic Traffic::at_peak(const ScenarioPlan& plan) {
  Traffic peak(plan, highest_rate);
  Duration shortest_day = kTimeMax;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (const auto& load = part.plan.profile.load; load && load->day > Duration{0}) {
      shortest_day = std::min(shortest_day, load->day);
    }
  }
  constexpr int kNoticeable = 48;  // a shorter part of a day is as busy as its peak
  for (const ScenarioPlan::Part& part : plan.parts) {
    for (const Profile::Limit& limit : part.plan.profile.limits) {
      if (limit.saves_for < shortest_day / kNoticeable) {
        continue;
      }
      const Traffic mean(plan, [&limit](const LoadShape& load, const Profile::Source& source) {
        return highest_mean_rate(load, source, limit.saves_for);
      });
      for (Operation& operation : peak.operations_) {
        if (operation.part == &part && operation.requests > 0) {
          operation.saved_share =
              mean.operations_[peak.index_of(operation)].requests / operation.requests;
        }
      }
    }
  }
  return peak;
}

}  // namespace napkin
