#include "planning/moves/move_forecast.h"

#include <algorithm>
#include <cmath>
#include <iterator>

#include "planning/changing_load.h"
#include "sim/base/ranges.h"
#include "sim/model/request_mix.h"
#include "sim/model/resource_forecast.h"
#include "sim/model/system_model.h"
#include "sim/spec/lines.h"

namespace napkin::planning {

namespace {

/// The rate of a stream lies between those that were seen. The writes grow with the load.
CopyStream stream_at(const StreamsByLoad& seen, std::size_t index, double load) {
  const auto above = seen.lower_bound(std::min(load, 1.0));
  const auto below = above == seen.begin() ? above : std::prev(above);
  const double share =
      above == below ? 1 : (std::min(load, 1.0) - below->first) / (above->first - below->first);
  const CopyStream& low = below->second[index];
  const CopyStream& high = above->second[index];
  return {.bytes = high.bytes,
          .rate = low.rate + share * (high.rate - low.rate),
          .write_load = load * ((1 - share) * low.write_load / below->first +
                                share * high.write_load / above->first)};
}

/// A copy to another region gets what the other traffic leaves of the line, and so does its log.
void share_line(const Traffic& traffic,
                const TimelineMove& move,
                double written,
                CopyStream& stream) {
  constexpr double kLeastShare = 0.01;
  const ScenarioPlan& plan = traffic.plan();
  const std::size_t from = plan.find_part(move.component)->region;
  const std::size_t to = move.target_region.value_or(from);
  const double line = from == to ? 0 : line_between(plan, from, to).bandwidth_bps / 8;
  if (line <= 0) {
    return;
  }
  const ResourceForecasts all = forecast_resources(traffic, KeyFlows(traffic, traffic.key_space()));
  const auto* const used = find_in(all.known, line_name(plan, from, to), &ResourceForecast::name);
  const double room = line * std::max(1 - (used == nullptr ? 0 : used->load), kLeastShare);
  const double sending = written * move.plan.streams / room;
  stream.rate = std::min(stream.rate, room);
  stream.write_load = std::max(sending, 1 - (1 - stream.write_load) * (1 - std::min(sending, 1.0)));
}

}  // namespace

/// The steps grow, so they resolve the end of a short move as well as that of a long one.
LoadDuringMove::LoadDuringMove(const ScenarioPlan& plan, const TimelineMove& move) {
  constexpr Duration kLongest = std::chrono::days{60};
  constexpr int kStepsInTime = 50;
  const ScenarioPlan::Part* const part = plan.find_part(move.component);
  const double peak = requests_of(Traffic::at_peak(plan), part);
  const SystemModel model(plan);
  const bool has_curve = peak > 0 && std::ranges::any_of(model.loads(), [](const LoadShape* load) {
                           return !load->curve.empty();
                         });
  const auto load_in = [&](Duration since, Duration until) {
    return requests_of(traffic_between(
                           plan, add_saturating(move.at, since), add_saturating(move.at, until)),
                       part) /
           peak;
  };
  for (Duration time{0}; has_curve && time < kLongest;) {
    const Duration step = std::max<Duration>(1s, time / kStepsInTime);
    steps_.push_back({to_seconds(step), load_in(time, time + step)});
    time += step;
  }
  steps_.push_back({HUGE_VAL, has_curve ? load_in(kLongest, kLongest + 24h) : 1});
}

double LoadDuringMove::lowest() const {
  return std::ranges::min(steps_, {}, &Step::load).load;
}

/// The backlog counts the writes of one second at the peak.
MoveDuration LoadDuringMove::duration_of(const StreamsByLoad& seen, std::size_t stream) const {
  constexpr double kLoadLeast = 1e-6;
  MoveDuration took;
  double left = seen.at(1)[stream].bytes;
  double backlog = 0;
  for (const Step& step : steps_) {
    const double load = std::max(step.load, kLoadLeast);
    const CopyStream now = stream_at(seen, stream, load);
    const double copying = left > 0 && now.rate > 0 ? std::min(left / now.rate, step.seconds) : 0;
    took.copy += copying;
    backlog += load * copying;
    left = copying < step.seconds ? 0 : left - now.rate * copying;
    if (left > 0) {
      continue;
    }
    const double gain = now.write_load > 0 ? load / now.write_load - load : HUGE_VAL;
    if (gain > 0 && backlog / gain <= step.seconds - copying) {
      took.catch_up += backlog / gain;
      break;
    }
    took.catch_up += step.seconds - copying;
    backlog -= gain * (step.seconds - copying);
  }
  return took;
}

MoveDuration LoadDuringMove::duration(const StreamsByLoad& seen) const {
  double copy = 0;
  double all = 0;
  for (std::size_t stream = 0; stream < seen.at(1).size(); ++stream) {
    const MoveDuration own = duration_of(seen, stream);
    copy = std::max(copy, own.copy);
    all = std::max(all, own.copy + own.catch_up);
  }
  return {copy, all - copy};
}

CopyStream calculated_stream(const ScenarioPlan& plan, const TimelineMove& move) {
  CopyStream stream{.bytes = move.plan.bytes, .rate = move.plan.rate};
  const Traffic traffic = Traffic::at_peak(plan);
  RequestMix mix(traffic);
  double written = 0;  // bytes per second
  for (const Traffic::Operation& operation :
       traffic.operations_of(*plan.find_part(move.component))) {
    const auto each = move.plan.catch_up.find(operation.profile->name);
    stream.write_load +=
        each == move.plan.catch_up.end()
            ? 0
            : operation.requests *
                  (each->second + move.plan.catch_up_per_byte * mix.request_bytes(operation));
    written +=
        each == move.plan.catch_up.end() ? 0 : operation.requests * mix.request_bytes(operation);
  }
  share_line(traffic,
             move,
             written / static_cast<double>(std::max<std::int64_t>(
                           plan.find_part(move.component)->plan.profile.shards, 1)),
             stream);
  return stream;
}

}  // namespace napkin::planning
