#include "planning/reduction.h"

#include <algorithm>
#include <cmath>
#include <cstdint>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/changing_load.h"
#include "sim/base/numbers.h"
#include "sim/base/ranges.h"
#include "sim/model/steady_loads.h"
#include "sim/model/system_model.h"
#include "sim/model/traffic.h"
#include "sim/spec/evidence_keys.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

namespace {

using namespace std::chrono_literals;

/// Numbers of requests between components in a run. A search takes about twenty runs. It takes
/// minutes above kRequestsMax, and some seconds at kRequestsWanted. A steady run loses nothing if
/// it is reduced, so its limit is lower.
constexpr double kRequestsMax = 8e6;
constexpr double kSteadyRequestsMax = 400'000;
constexpr double kRequestsWanted = 1e6;
constexpr Duration kMeasuredMin = 3s;
constexpr Duration kMeasuredMax = 10s;

double requests_per_second(const ScenarioPlan& plan) {
  return requests_of(Traffic(plan));
}

/// A quota saves in quiet hours what it spends in busy ones. If the load stays at its peak, the
/// quota must grow by as much, so that it is as full as over whole days.
std::vector<KeyChange> quotas_at_peak(const ScenarioPlan& plan, const SystemModel& model) {
  const Traffic peak = Traffic::at_peak(plan);
  std::vector<KeyChange> changes;
  for (const ComponentModel& component : model.components()) {
    double at_peak = 0;
    double mean = 0;
    for (const Traffic::Operation& operation : peak.operations_of(*component.part)) {
      at_peak += operation.requests;
      mean += operation.requests * operation.saved_share;
    }
    for (const auto& limit : component.limits) {
      if (limit.value->saves_for == 0s || mean <= 0 || mean >= at_peak) {
        continue;
      }
      constexpr double kLimitMax = 1e9;
      const double raised = static_cast<double>(limit.value->quota) * at_peak / mean;
      changes.push_back({limit.key, fmt::format("{:.0f}", std::min(raised, kLimitMax))});
    }
  }
  return changes;
}

/// True if the load, the system and the objectives are the same all the time.
bool is_unchanging(const ScenarioPlan& plan) {
  const bool changes = std::ranges::any_of(SystemModel(plan).loads(), [](const LoadShape* load) {
    return load->is_closed || load->is_recorded || !load->hold_peak.empty() ||
           !load->spikes.empty();
  });
  // A shorter run would not reach a window, or the goal of a count.
  const bool needs_length = std::ranges::any_of(plan.expectations, [](const Expectation& one) {
    const Measure& measure = one.measure;
    return !measure.window.is_whole() ||
           (!measure.quantile && measure.info.pooling != Pooling::kRatio &&
            symbol_of(one.comparison).front() == '>');
  });
  return !changes && !needs_length && plan.keys.timeline.empty() && plan.controls.empty() &&
         !plan.keys.run.warm_up.automatic && !plan.until;
}

/// The time in which the slowest queue forgets its state. For c servers with the service time s at
/// the utilisation u, that is s / (c (1 - sqrt(u))^2).
Duration relaxation_time(const ScenarioPlan& plan) {
  double longest = 0;
  for (const ResourceForecast& one : steady_loads(Traffic(plan)).known) {
    // An overloaded resource shows at once.
    if (one.servers && one.load < 1) {
      const double each = one.capacity / static_cast<double>(one.servers->instances);
      const double room = 1 - std::sqrt(std::min(one.load, kBusyMost));
      longest = std::max(longest, one.hold_ns / each / (room * room));
    }
  }
  return Law::to_duration(longest);
}

/// The spikes with their shape, and the highest one from `since` on. Nothing if that is earlier.
std::optional<KeyChange> delayed_spikes(const LoadShape& load, Time since) {
  const Duration delay = since - std::ranges::max(load.spikes, {}, &LoadShape::Spike::times).at;
  if (delay < Duration::zero()) {
    return std::nullopt;
  }
  return load.with_spikes(collected(load.spikes, [delay](const LoadShape::Spike& spike) {
    return LoadShape::Spike{spike.at + delay, spike.lasting, spike.times};
  }));
}

/// The spikes with their times compressed into the window; nothing if they are in it. A spike keeps
/// at least ten seconds of its length, in which queues can fill.
std::optional<KeyChange> moved_spikes(const LoadShape& load,
                                      const ScenarioPlan& plan,
                                      const PeakWindow& window) {
  const Time since = window.since.value_or(plan.keys.run.warm_up.length);
  const Duration measured = window.until - since;
  const Duration enough = std::min(kMeasuredMax, measured / 2);
  Time last = window.since ? Time{0} : plan.keys.run.duration;
  bool is_outside = false;
  for (const auto& [at, length, times] : load.spikes) {
    last = std::max(last, at + length);
    const Duration inside =
        std::min(at + length, window.until) - std::max(at, window.since.value_or(Time{0}));
    is_outside = is_outside || (times > 1 && inside < std::min(length, enough));
  }
  if (!is_outside) {
    return std::nullopt;
  }
  // A controller follows a load that rises in steps, so the steps must keep their lengths.
  if (window.since && load.spikes.size() > 1 && !plan.controls.empty()) {
    if (std::optional<KeyChange> delayed = delayed_spikes(load, since)) {
      return delayed;
    }
  }
  const double scale = std::min(to_seconds(measured) / to_seconds(last), 1.0);
  const auto scaled = [scale](Duration time) {
    return Law::to_duration(1e9 * to_seconds(time) * scale);
  };
  return load.with_spikes(collected(load.spikes, [&](const LoadShape::Spike& spike) {
    const Duration length = std::min(spike.lasting, std::max(scaled(spike.lasting), enough));
    const Time latest = window.until - length - (measured - length) / 5;  // queues can drain
    return LoadShape::Spike{std::min(since + scaled(spike.at), latest), length, spike.times};
  }));
}

/// True if a file gives the load over time, so that only the whole run is known to have its peak.
bool has_recorded_load(const ScenarioPlan& plan) {
  return std::ranges::any_of(SystemModel(plan).loads(), &LoadShape::is_recorded);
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
  const SystemModel model(plan);
  for (const LoadShape* const load : model.loads()) {
    last = std::max(last, load->peak_after(run.warm_up.length));
    for (const LoadShape::Spike& spike : load->spikes) {
      last = std::max(last, spike.at + spike.lasting);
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

bool is_steady(const ScenarioPlan& plan) {
  return is_unchanging(plan) && std::ranges::none_of(plan.expectations, [](const Expectation& one) {
           return one.measure.info.pooling == Pooling::kTotal || one.measure.function == "max";
         });
}

bool is_large(const ScenarioPlan& plan) {
  const RunKeys& run = plan.keys.run;
  return run.duration - run.warm_up.length > kMeasuredMin &&
         requests_per_second(plan) * to_seconds(run.duration) >
             (is_steady(plan) ? kSteadyRequestsMax : kRequestsMax);
}

double events_of_run(const ScenarioPlan& plan) {
  constexpr double kEventsOfRequest = 4;
  return kEventsOfRequest * requests_per_second(plan) * to_seconds(plan.keys.run.duration);
}

Reduction reduction_for(const ScenarioPlan& plan, std::int64_t parts) {
  const double rate = requests_per_second(plan);
  const Duration warm_up = plan.keys.run.warm_up.length;
  const Duration measured = std::max(plan.keys.run.duration - warm_up, kMeasuredMin);
  const double seconds =
      std::ceil(kSteadyRequestsMax * static_cast<double>(parts) / std::max(rate, 1.0));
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

bool shorten_to_requests(ScenarioPlan& plan) {
  constexpr double kRequestsLeast = 50'000;
  constexpr Duration kShortest = 6s;
  RunKeys& run = plan.keys.run;
  if (!is_unchanging(plan)) {
    return false;
  }
  const double seconds = std::ceil(kRequestsLeast / std::max(requests_of_users(plan), 1e-3));
  const Duration duration =
      run.warm_up.length + std::max(Law::to_duration(1e9 * seconds), kShortest);
  if (duration > run.duration / 2) {
    return false;
  }
  run.duration = duration;
  plan.claims.clear();
  return true;
}

void shorten_to_stretch(ScenarioPlan& plan, const Settling& settling) {
  constexpr double kUserRequestsLeast = 25'000;
  constexpr Duration kStep = 100ms;
  RunKeys& run = plan.keys.run;
  const Duration relaxation = relaxation_time(plan);
  const auto in_steps = [kStep](Duration time) {
    return (time + kStep - Duration{1}) / kStep * kStep;
  };
  const Duration warm_up = in_steps(std::max(settling.warm_up, relaxation));
  const Duration measured = in_steps(std::max(
      {settling.stretch,
       Duration{1s},
       2 * relaxation,
       Law::to_duration(1e9 * kUserRequestsLeast / std::max(requests_of_users(plan), 1e-3))}));
  if (warm_up + measured < run.duration) {
    run.warm_up.length = std::min(run.warm_up.length, warm_up);
    run.duration = warm_up + measured;
    run.replications = 1;
    plan.claims.clear();
  }
}

bool fit_whole_run(ScenarioPlan& plan, bool keeps_length) {
  constexpr Duration kAfterwards = 2s;
  constexpr double kWholeRequestsMax = 1e8;
  RunKeys& run = plan.keys.run;
  const double rate = std::max(requests_per_second(plan), 1.0);
  const Duration affordable = Law::to_duration(1e9 * kRequestsWanted / rate);
  if (!keeps_length || rate * to_seconds(run.duration) > kWholeRequestsMax) {
    run.duration = std::min(run.duration, std::max(end_of_events(plan) + kAfterwards, affordable));
  }
  const double requests = rate * to_seconds(run.duration);
  run.replications = requests > kRequestsWanted ? 1 : run.replications;
  return requests <= kWholeRequestsMax;
}

std::vector<std::string> peak_settings(const ScenarioPlan& plan, const PeakWindow& window) {
  const SystemModel model(plan);
  std::vector<KeyChange> changes;
  bool holds_all = true;
  for (const LoadShape* const load : model.loads()) {
    if (window.holds_curves || load->peak_after(plan.keys.run.warm_up.length) > window.until) {
      changes = joined(std::move(changes), load->hold_peak);
    } else {
      holds_all = holds_all && load->hold_peak.empty();
    }
    if (const std::optional<KeyChange> spikes = moved_spikes(*load, plan, window)) {
      changes.push_back(*spikes);
    }
  }
  if (holds_all && has_curve_of_load(plan)) {
    changes = joined(std::move(changes), quotas_at_peak(plan, model));
  }
  return settings_of(changes);
}

}  // namespace napkin::planning
