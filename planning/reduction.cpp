#include "planning/reduction.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <numeric>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/compile/slice.h"
#include "sim/compile/written_component.h"
#include "sim/model/traffic.h"
#include "sim/spec/usual_day.h"

namespace napkin::planning {

namespace {

using namespace std::chrono_literals;

/// Numbers of requests between components in a run. A search takes about twenty runs. It takes
/// minutes above kRequestsMax, and some seconds at kRequestsWanted.
constexpr double kRequestsMax = 8e6;
constexpr double kRequestsWanted = 1e6;
constexpr Duration kMeasuredMin = 3s;
constexpr Duration kMeasuredMax = 10s;  ///< else a larger part of the system is better
constexpr std::int64_t kPartsMax = 64;

double requests_per_second(const ScenarioPlan& plan) {
  double sum = 0;
  const Traffic traffic(plan);
  for (const Traffic::Operation& operation : traffic.operations()) {
    sum += operation.requests;
  }
  return sum;
}

/// The smallest slice that has at least the wanted number of requests.
std::int64_t parts_for(const ScenarioPlan& plan, double requests) {
  std::int64_t parts = 1;
  if (!popular_keys(plan).empty()) {
    return parts;
  }
  for (std::int64_t next = 2; next <= kPartsMax; ++next) {
    Diagnostics indivisible;
    const bool is_large = requests / static_cast<double>(next) >= kRequestsWanted;
    if (is_large && !slice_settings(plan, next, indivisible).empty()) {
      parts = next;
    }
  }
  return parts;
}

Duration time_at(const Node& map, std::string_view key, Duration otherwise = {}) {
  const std::optional<Quantity> time = number_at(map, key, QuantityKind::kDuration);
  return time ? Duration{time->whole} : otherwise;
}

double value_at(const Node& map, std::string_view key, QuantityKind kind, double otherwise) {
  return number_at(map, key, kind).value_or(Quantity{.value = otherwise}).value;
}

/// The highest rate of a curve, a ramp or a day.
struct CurvePeak {
  Time at{0};
  std::vector<std::string> hold{};  ///< overrides below `arrivals` that keep this rate
};

CurvePeak peak_of_day(const Node& arrivals, Time warm_up) {
  const Node daily = arrivals.at("daily");
  std::vector<double> shape = collected(daily.at("shape").items(), [](const Node& hour) {
    const Parsed<Quantity> read = parse_quantity(hour.text(), QuantityKind::kNumber);
    return read ? read->value : 0;
  });
  if (shape.empty()) {
    shape.assign(kUsualDay.begin(), kUsualDay.end());
  }
  const auto highest = std::ranges::max_element(shape);
  const double sum = std::accumulate(shape.begin(), shape.end(), 0.0);
  if (*highest == std::ranges::min(shape)) {
    return {};
  }
  const Duration day = time_at(daily, "day", 24h);
  const Duration in_day = day / 24 * (highest - shape.begin());
  const Duration before = (time_at(daily, "start") + warm_up) % day;
  CurvePeak peak{warm_up + (in_day + day - before) % day,
                 {fmt::format("daily.shape=[{}]", fmt::join(std::vector(shape.size(), 1), ", "))}};
  if (daily.at("average")) {
    const double times = value_at(arrivals, "times", QuantityKind::kNumber, 1);
    peak.hold.push_back(fmt::format("times={:.9f}", times * *highest * 24 / sum));
  }
  return peak;
}

CurvePeak peak_of_curve(const Node& arrivals, Time warm_up) {
  const auto rate = [](const Node& map, std::string_view key) {
    return value_at(map, key, QuantityKind::kRate, 0);
  };
  if (const Node ramp = arrivals.at("ramp")) {
    return rate(ramp, "to") > rate(ramp, "from")
               ? CurvePeak{time_at(ramp, "at") + time_at(ramp, "over"),
                           {"ramp.from=" + ramp.at("to").text()}}
               : CurvePeak{Time{0}, {"ramp.to=" + ramp.at("from").text()}};
  }
  const Node curve = arrivals.at("curve");
  if (!curve.items().empty()) {
    const Node& top = *std::ranges::max_element(
        curve.items(), {}, [&](const Node& point) { return rate(point, "rate"); });
    return {time_at(top, "at"),
            {fmt::format("curve=[{{at: 0s, rate: {}}}]", top.at("rate").text())}};
  }
  return arrivals.at("daily") ? peak_of_day(arrivals, warm_up) : CurvePeak{};
}

/// The list of spikes with their times compressed into the window; empty if they are in it. A spike
/// keeps at least ten seconds of its length, in which queues can fill.
std::string moved_spikes(const Node& spikes, const ScenarioPlan& plan, const PeakWindow& window) {
  const Time since = window.since.value_or(plan.keys.run.warm_up.length);
  const Duration measured = window.until - since;
  const Duration enough = std::min(kMeasuredMax, measured / 2);
  Time last = window.since ? Time{0} : plan.keys.run.duration;
  bool is_outside = false;
  for (const Node& spike : spikes.items()) {
    const Time at = time_at(spike, "at");
    const Duration length = time_at(spike, "for");
    last = std::max(last, at + length);
    const bool is_peak = value_at(spike, "times", QuantityKind::kNumber, 1) > 1;
    const Duration inside =
        std::min(at + length, window.until) - std::max(at, window.since.value_or(Time{0}));
    is_outside = is_outside || (is_peak && inside < std::min(length, enough));
  }
  if (!is_outside) {
    return "";
  }
  const double scale = std::min(to_seconds(measured) / to_seconds(last), 1.0);
  const auto scaled = [scale](Duration time) {
    return Law::to_duration(1e9 * to_seconds(time) * scale);
  };
  const std::vector<std::string> moved = collected(spikes.items(), [&](const Node& spike) {
    const Duration written = time_at(spike, "for");
    const Duration length = std::min(written, std::max(scaled(written), enough));
    const Time latest = window.until - length - (measured - length) / 5;  // queues can drain
    const Time at = std::min(since + scaled(time_at(spike, "at")), latest);
    return fmt::format(
        "{{at: {}ns, for: {}ns, times: {}}}", at.count(), length.count(), spike.at("times").text());
  });
  return fmt::format("spikes=[{}]", fmt::join(moved, ", "));
}

/// True if a file gives the load over time, so that only the whole run is known to have its peak.
bool has_recorded_load(const ScenarioPlan& plan) {
  return std::ranges::any_of(written_components(plan), [](const WrittenComponent& component) {
    const Node arrivals = component.node.at("arrivals");
    return arrivals.at("trace") || (arrivals.at("curve") && !arrivals.at("curve").is_list());
  });
}

/// The time at which the faults and the peaks are over, and the objectives are measured.
Time end_of_events(const ScenarioPlan& plan) {
  const RunKeys& run = plan.keys.run;
  Time last = has_recorded_load(plan) ? run.duration : run.warm_up.length + kMeasuredMax;
  for (const TimelineEntry& entry : plan.keys.timeline) {
    const bool has_end = entry.when.at && !entry.when.every;
    last = std::max(
        last, has_end ? *entry.when.at + entry.when.lasting.value_or(Duration{0}) : run.duration);
  }
  for (const Expectation& objective : plan.expectations) {
    const TimeWindow& window = objective.measure.window;
    last = std::max(last, window.end.value_or(window.start ? run.duration : last));
  }
  for (const WrittenComponent& component : written_components(plan)) {
    const Node arrivals = component.node.at("arrivals");
    const Node spikes = arrivals.at("spikes");
    last = std::max(last, peak_of_curve(arrivals, run.warm_up.length).at);
    for (const Node& spike : spikes.items()) {
      last = std::max(last, time_at(spike, "at") + time_at(spike, "for"));
    }
  }
  return last;
}

}  // namespace

std::string Reduction::text() const {
  return fmt::format("{} for {}",
                     slice.empty() ? "the system" : slice + " of the system",
                     reports::exact_duration(duration.count()));
}

void Reduction::shorten(ScenarioPlan& plan) const {
  plan.keys.run.duration = duration;
  std::erase_if(plan.keys.timeline,
                [](const TimelineEntry& one) { return !one.kind->traits.is_planned; });
  for (Expectation& objective : plan.expectations) {
    objective.measure.window = {};
  }
  plan.claims.clear();
}

std::optional<Reduction> reduction_for(const ScenarioPlan& plan, bool may_slice) {
  const double rate = requests_per_second(plan);
  const Duration warm_up = plan.keys.run.warm_up.length;
  const Duration measured = plan.keys.run.duration - warm_up;
  if (rate * to_seconds(plan.keys.run.duration) <= kRequestsMax || measured <= kMeasuredMin) {
    return std::nullopt;
  }
  const std::int64_t parts = may_slice ? parts_for(plan, rate * to_seconds(kMeasuredMax)) : 1;
  const double seconds = std::ceil(kRequestsWanted * static_cast<double>(parts) / rate);
  const Duration wanted = static_cast<std::int64_t>(seconds) * Duration{1s};
  Duration duration = warm_up + std::clamp(wanted, kMeasuredMin, measured);
  for (const TimelineEntry& entry : plan.keys.timeline) {
    if (entry.kind->traits.is_planned && entry.when.at) {  // it may raise the load
      duration = std::max(duration, *entry.when.at + kMeasuredMin);
    }
  }
  const Duration written = plan.keys.run.duration;
  return Reduction{.slice = parts > 1 ? fmt::format("1/{}", parts) : "",
                   .duration = has_recorded_load(plan) ? written : std::min(duration, written)};
}

bool fit_whole_run(ScenarioPlan& plan) {
  constexpr Duration kAfterwards = 2s;
  constexpr double kWholeRequestsMax = 1e8;
  RunKeys& run = plan.keys.run;
  const double rate = std::max(requests_per_second(plan), 1.0);
  const Duration affordable = Law::to_duration(1e9 * kRequestsWanted / rate);
  run.duration = std::min(run.duration, std::max(end_of_events(plan) + kAfterwards, affordable));
  const double requests = rate * to_seconds(run.duration);
  run.replications = requests > kRequestsWanted ? 1 : run.replications;
  return requests <= kWholeRequestsMax;
}

std::vector<std::string> peak_settings(const ScenarioPlan& plan, const PeakWindow& window) {
  std::vector<std::string> settings;
  for (const WrittenComponent& component : written_components(plan)) {
    const Node arrivals = component.node.at("arrivals");
    CurvePeak peak = peak_of_curve(arrivals, plan.keys.run.warm_up.length);
    if (peak.at <= window.until && !window.holds_curves) {
      peak.hold.clear();
    }
    peak.hold.push_back(moved_spikes(arrivals.at("spikes"), plan, window));
    for (const std::string& setting : peak.hold) {
      if (!setting.empty()) {
        settings.push_back(component.path + ".arrivals." + setting);
      }
    }
  }
  return settings;
}

}  // namespace napkin::planning
