#include "sim/model/held_peaks.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/model/system_model.h"
#include "sim/model/traffic.h"

namespace napkin {

namespace {

using namespace std::chrono_literals;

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
  constexpr Duration kSpikeLeast = 10s;
  const Time since = window.since.value_or(plan.keys.run.warm_up.length);
  const Duration measured = window.until - since;
  const Duration enough = std::min(kSpikeLeast, measured / 2);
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

}  // namespace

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

std::optional<std::vector<std::string>> later_in_day(const ScenarioPlan& plan, Duration delay) {
  const SystemModel model(plan);
  std::vector<KeyChange> changes;
  for (const ComponentModel& component : model.components()) {
    const std::optional<LoadShape>& load = component.load;
    if (!load || load->period <= 0s) {
      continue;
    }
    const Duration start = (load->day_start + delay % load->day + load->day) % load->day;
    const bool is_in_minutes = start % 1min == 0s && start % 1h != 0s;
    const KeyChange change{
        load->day_start_key,
        is_in_minutes ? fmt::format("{}min", start / 1min) : format_quantity(start)};
    const KeyChange* const known = find_in(changes, change.path, &KeyChange::path);
    if (known == nullptr) {
      changes.push_back(change);
    } else if (known->value != change.value) {
      return std::nullopt;
    }
  }
  return settings_of(changes);
}

}  // namespace napkin
