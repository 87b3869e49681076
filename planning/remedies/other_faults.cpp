#include "planning/remedies/other_faults.h"

#include <algorithm>
#include <functional>
#include <map>

#include <fmt/format.h>

#include "sim/base/ranges.h"
#include "sim/base/units.h"
#include "sim/model/levers.h"
#include "sim/model/system_model.h"
#include "sim/spec/timeline_entry.h"

namespace napkin::planning {

namespace {

/// The moments of a period at which a remedy is tried. A short spike needs more, to meet its timer.
std::int64_t moments_in(const ScenarioPlan& plan, Duration period) {
  constexpr std::int64_t kFewest = 4;
  constexpr std::int64_t kMost = 32;
  std::int64_t moments = kFewest;
  const SystemModel model(plan);
  for (const LoadShape* const load : model.loads()) {
    for (const LoadShape::Spike& spike : load->spikes) {
      moments = std::max(moments, period / std::max<Duration>(spike.lasting, 1ms) + 1);
    }
  }
  return std::min(moments, kMost);
}

/// The longest timer that the variant changes, if the moment of a fault within its period could
/// matter; else 0. Other seeds already shift short ones, and a curve of load is tied to its times.
Duration changed_period(const PlanAndRun& written, const PlanAndRun& variant) {
  constexpr int kShortPart = 20;  // of the run
  const SystemModel before(written.plan);
  if (written.run.timeline.empty() && before.without_spikes().empty()) {
    return {};
  }
  const SystemModel after(variant.plan);
  Duration longest{0};
  const auto timers_of = [](const ComponentModel* one) {
    return one == nullptr ? std::vector<Fact<Duration>>()
                          : joined(joined(one->periods, one->dated_periods), one->check_periods);
  };
  for (const ComponentModel& component : after.components()) {
    const std::vector<Fact<Duration>> old = timers_of(before.find(component.name()));
    for (const Fact<Duration>& period : timers_of(&component)) {
      const auto is_same = [&period](const Fact<Duration>& one) {
        return one.key == period.key && one.value == period.value;
      };
      longest = std::ranges::any_of(old, is_same) ? longest : std::max(longest, period.value);
    }
  }
  const Duration run = variant.plan.keys.run.duration;
  const bool is_steady = std::ranges::all_of(after.loads(), [](const LoadShape* load) {
    return load->curve.empty() && !load->is_recorded;
  });
  return is_steady && longest > run / kShortPart ? std::min(longest, 2 * run) : Duration{0};
}

/// "topic[4]", or "db.shard[1]" for each server of that shard. Empty for an address without a
/// number.
std::string numbered_part(const std::string& address) {
  return address.substr(0, address.find(']') + 1);
}

/// The keys that decide which server gets a request.
std::map<std::string, std::string> placement_of(const SystemModel& model,
                                                const ComponentModel& component) {
  std::map<std::string, std::string> keys;
  for (const Fact<double>& size : component.sizes) {
    keys[size.key] = fmt::format("{}", size.value);
  }
  for (const Lever& lever : levers_of(model)) {
    if (is_among(lever.key.substr(lever.key.rfind('.') + 1),
                 "balance shard_by partitions virtual_nodes")) {
      keys[lever.key] = lever.text();
    }
  }
  return keys;
}

/// The parts like `victim` that no event names, by their requests, the busiest first.
std::multimap<std::int64_t, std::string, std::greater<>> spared_parts(
    const RunResult& run, const ComponentResult& component, const std::string& victim) {
  std::map<std::string, std::int64_t> requests;
  for (const InstanceResult& instance : component.instances) {
    const std::string part = numbered_part(instance.address);
    const auto names_it = [&part](const TimelineEvent& event) {
      return event.target.starts_with(part);
    };
    if (part.starts_with(victim.substr(0, victim.find('[') + 1)) &&
        std::ranges::none_of(run.timeline, names_it)) {
      std::int64_t& sum = requests[part];
      for (const InstanceOperation& operation : instance.operations) {
        sum += operation.tally.arrived;
      }
    }
  }
  std::multimap<std::int64_t, std::string, std::greater<>> parts;
  for (const auto& [part, count] : requests) {
    parts.emplace(count, part);
  }
  return parts;
}

std::vector<std::string> aimed_at(const RunResult& run,
                                  const std::string& victim,
                                  const std::string& other) {
  std::vector<std::string> settings;
  for (const TimelineEvent& event : run.timeline) {
    if (event.target.starts_with(victim)) {
      add_once(settings,
               fmt::format("timeline[{}].{}={}{}",
                           event.entry,
                           event.name,
                           other,
                           event.target.substr(victim.size())));
    }
  }
  return settings;
}

}  // namespace

Duration lateness_of_cut_over(const RunResult& before, const RunResult& after) {
  for (const ComponentResult& store : before.components) {
    const auto* const same = find_in(after.components, store.name, &ComponentResult::name);
    if (same != nullptr && !store.moves.empty() && !same->moves.empty()) {
      const std::optional<Time> written = store.moves.front().stopped_at;
      const std::optional<Time> changed = same->moves.front().stopped_at;
      return written && changed ? *changed - *written : Duration{0};
    }
  }
  return {};
}

bool has_long_cut_over(const RunResult& run) {
  return std::ranges::any_of(run.components, [&run](const ComponentResult& store) {
    return std::ranges::any_of(store.moves, [&run](const DataMove& move) {
      return move.stopped_at && move.switched_at.value_or(run.duration) - *move.stopped_at > 2s;
    });
  });
}

std::vector<std::string> later_spikes(const ScenarioPlan& plan, Duration delay) {
  std::vector<std::string> settings;
  const SystemModel model(plan);
  for (const LoadShape* const load : model.loads()) {
    std::vector<LoadShape::Spike> spikes = load->spikes;
    for (LoadShape::Spike& spike : spikes) {
      spike.at = spike.at > Time{0} ? add_saturating(spike.at, delay) : spike.at;
    }
    if (!spikes.empty()) {
      settings.push_back(load->with_spikes(spikes).text());
    }
  }
  return settings;
}

void postpone(ScenarioPlan& plan, const RunResult& written, Delay delay) {
  const auto shift = [delay](std::optional<Duration>& time) {
    time = time > Duration::zero() ? std::optional(add_saturating(*time, delay.time)) : time;
  };
  for (std::size_t index = 0; index < plan.keys.timeline.size(); ++index) {
    const TimelineEvent* const event = find_in(written.timeline, index, &TimelineEvent::entry);
    if (!delay.spares_planned_changes || event == nullptr || !event->verb.is_planned) {
      shift(plan.keys.timeline[index].when.at);
      shift(plan.keys.timeline[index].when.until);
    }
  }
  for (Expectation& objective : plan.expectations) {
    shift(objective.measure.window.start);
    shift(objective.measure.window.end);
  }
  plan.keys.run.duration = add_saturating(plan.keys.run.duration, delay.time);
}

std::vector<Delay> other_moments(const PlanAndRun& written, const PlanAndRun& variant) {
  std::vector<Delay> delays;
  const Duration period = changed_period(written, variant);
  const std::int64_t moments = period > Duration{0} ? moments_in(written.plan, period) : 0;
  for (std::int64_t moment = 1; moment < moments; ++moment) {
    delays.push_back({period * moment / moments, false});
  }
  if (const Duration late = lateness_of_cut_over(written.run, variant.run);
      late > 1s && has_long_cut_over(written.run) &&
      std::ranges::any_of(written.run.timeline, &TimelineEvent::is_fault)) {
    delays.push_back({late, true});
  }
  return delays;
}

std::vector<std::vector<std::string>> other_victims(const PlanAndRun& written,
                                                    const PlanAndRun& variant) {
  constexpr double kEven = 1.25;
  const SystemModel before(written.plan);
  const SystemModel after(variant.plan);
  std::vector<std::vector<std::string>> all;
  for (const TimelineEvent& event : written.run.timeline) {
    const std::string victim = numbered_part(event.target);
    const std::string name = event.components.size() == 1 ? *event.components.begin() : "";
    const auto* const result = find_in(variant.run.components, name, &ComponentResult::name);
    const auto names_a_server = [&name](const ExpectationResult& one) {
      return one.measure.target.starts_with(name) && !numbered_part(one.measure.target).empty();
    };
    if (!event.is_fault() || victim.empty() || result == nullptr || before.find(name) == nullptr ||
        after.find(name) == nullptr ||
        std::ranges::any_of(written.run.expectations, names_a_server) ||
        placement_of(before, *before.find(name)) == placement_of(after, *after.find(name))) {
      continue;
    }
    const auto parts = spared_parts(variant.run, *result, victim);
    const bool are_alike =
        parts.empty() || (after.find(name)->profile().are_instances_interchangeable &&
                          static_cast<double>(parts.begin()->first) <=
                              kEven * static_cast<double>(parts.rbegin()->first));
    int count = 0;
    for (const auto& [requests, part] : parts) {
      if (!are_alike && requests > 0 && count++ < 2) {
        add_once(all, aimed_at(written.run, victim, part));
      }
    }
  }
  return all;
}

}  // namespace napkin::planning
