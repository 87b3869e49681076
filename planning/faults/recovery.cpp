#include "planning/faults/recovery.h"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/judgement.h"
#include "sim/base/ranges.h"
#include "sim/measure/result_queries.h"
#include "sim/model/system_model.h"
#include "sim/stats/fullness.h"

namespace napkin::planning {

namespace {

bool can_rise(const ComponentModel& component) {
  return component.load && !component.load->factor_setting.empty();
}

/// True if a call to one of these components waits for a resource that a burst would fill. Nobody
/// waits for the consumers of a queue.
bool reaches_busy_part(const ScenarioPlan& plan,
                       const RunResult& calm,
                       std::vector<std::string> reached) {
  constexpr double kFillsInBurst = 0.4;
  for (std::size_t next = 0; next < reached.size(); ++next) {
    const auto* const component = find_in(calm.components, reached[next], &ComponentResult::name);
    const ScenarioPlan::Part* const part = plan.find_part(reached[next]);
    if (component == nullptr || part == nullptr) {
      continue;
    }
    const bool is_queue = !part->plan.profile.measured_in_background.empty();
    const auto is_busy = [&](const ResourceResult& one) {
      return level_of(calm, one) > kFillsInBurst &&
             (!is_queue || one.role == ResourceRole::kHardware);
    };
    for (const InstanceResult& instance : component->instances) {
      if (std::ranges::any_of(instance.resources, is_busy)) {
        return true;
      }
    }
    for (const std::size_t machine : part->machines) {
      add_once(reached, plan.parts[machine].name);
    }
    for (const auto& [callee, operation] : component->calls) {
      if (!is_queue) {
        add_once(reached, callee);
      }
    }
  }
  return false;
}

/// The change of a backlog in standard deviations of a random walk.
double drift_of(double arrived, double served) {
  return (arrived - served) / std::sqrt(std::max(arrived + served, 1.0));
}

/// The largest drift among the resources that are busy all the time from `since` on. Nothing if
/// there is none.
std::optional<double> drift_of_full_parts(const RunResult& result, Time since) {
  std::map<std::pair<std::string, std::string>, std::pair<double, double>> sums;
  for (const ComponentResult& component : result.components) {
    for (const InstanceResult& instance : component.instances) {
      for (const ResourceResult& resource : instance.resources) {
        const Duration width = resource.queue.windows().width();
        const auto end =
            std::min(resource.windows.size(), static_cast<std::size_t>(result.duration / width));
        ResourceWindow sum;
        float count = 0;
        for (auto index = static_cast<std::size_t>(since / width); index < end; ++index, ++count) {
          sum.use += resource.windows[index].use;
          sum.arrived += resource.windows[index].arrived;
          sum.served += resource.windows[index].served;
        }
        if (sum.use > static_cast<float>(kBusyMost) * count) {
          auto& [arrived, served] = sums[{component.name, resource.name}];
          arrived += static_cast<double>(sum.arrived);
          served += static_cast<double>(sum.served);
        }
      }
    }
  }
  std::optional<double> most;
  for (const auto& [name, sum] : sums) {
    most = std::max(most, std::optional(drift_of(sum.first, sum.second)));
  }
  return most;
}

/// Whether an operation recovers, by its requests from `since` on. The burst began at `start`.
Verdict recovery_of(const RunResult& result,
                    const OperationResult& operation,
                    Time start,
                    Time since,
                    bool is_last_look) {
  constexpr double kLostMax = 0.02;
  constexpr double kClear = 2.5;
  const SpanRequests late = requests_between(operation, since, result.duration);
  const double usual = requests_between(operation, result.warm_up, start).share();
  const bool is_down = excess_of(late, usual) > kLostMax * late.arrived;
  std::optional<double> drift = drift_of_full_parts(result, since);
  if (operation.in_background) {
    if (!is_down && static_cast<double>(operation.tally.in_flight) <=
                        5 + result.per_second(operation.tally.arrived)) {
      return Verdict::kMet;
    }
    drift = drift_of(late.arrived * (1 - (usual > 0.9 ? usual : 0)),
                     static_cast<double>(operation.completions.total(since, result.duration)));
  } else if (!is_down) {
    return Verdict::kMet;
  }
  if (!drift || *drift > kClear) {
    return Verdict::kMissed;
  }
  if (*drift < -kClear) {
    return Verdict::kMet;
  }
  return !is_last_look                                ? Verdict::kInconclusive
         : *drift < (operation.in_background ? 1 : 0) ? Verdict::kMet
                                                      : Verdict::kMissed;
}

std::optional<Shortfall> collapse_in_runs(Trials& trials,
                                          const std::vector<std::string>& settings,
                                          const Burst& burst) {
  constexpr std::uint64_t kEventsEnough = 1'000'000;
  constexpr std::int64_t kEventsMax = 200'000'000;
  const ScenarioPlan plan = trials.load(settings).plan;
  const SystemModel model(plan);
  const Time calm = std::chrono::ceil<std::chrono::seconds>(plan.keys.run.warm_up.length);
  const Time start = calm + 3s;
  std::vector<std::string> entries;
  for (const ComponentModel& component : model.components()) {
    if (can_rise(component)) {
      const std::string action = fmt::format(R"(set: "{}.{}", to: {:.4f})",
                                             component.name(),
                                             component.load->factor_setting,
                                             burst.times);
      entries.push_back(entry_text(start, burst.length, action));
    }
  }
  const KeyChange timeline{"timeline", fmt::format("[{}]", fmt::join(entries, ", "))};
  const std::vector<std::string> all =
      joined(settings, settings_of(joined(model.without_spikes(), {timeline})));
  // Most systems recover at once, which a short run shows.
  for (Duration after = 10s;; after = std::max<Duration>(4 * after, 90s)) {
    const Time end = start + burst.length + after;
    CompiledScenario scenario = trials.load_for(all, {}, calm, end);
    scenario.plan.expectations.clear();
    trials.expect("Testing a burst", events_of_run(scenario.plan));
    const RunResult result = trials.run_once(std::move(scenario), kEventsMax);
    const bool is_first = after == 10s;
    const bool is_last = !is_first && (after > 20min || result.events > kEventsEnough);
    const auto verdicts = collected(result.operations, [&](const OperationResult& one) {
      return recovery_of(result, one, start, end - (is_first ? 6s : after / 3), is_last);
    });
    if (result.complete && std::ranges::count(verdicts, Verdict::kMet) == std::ssize(verdicts)) {
      return std::nullopt;
    }
    if (!result.complete || (!is_first && find_in(verdicts, Verdict::kMissed) != nullptr)) {
      return Shortfall{.overload = shortfall_of(result).overload,
                       .burst = burst.length,
                       .run = summary_of(result)};
    }
  }
}

}  // namespace

std::optional<Burst> burst_for(const ScenarioPlan& plan, const RunResult& calm) {
  const SystemModel model(plan);
  std::optional<Duration> length;
  for (const ComponentModel& component : model.components()) {
    if (!component.profile().measured_in_background.empty()) {
      length = std::max<Duration>(length.value_or(0s), 20s);
    }
    for (const CallModel& call : component.calls) {
      if (call.retries.value > 0 &&
          reaches_busy_part(
              plan, calm, call.callees.empty() ? std::vector{component.name()} : call.callees)) {
        length =
            std::max<Duration>(length.value_or(5s), call.timeout ? 3 * call.timeout->value : 0s);
      }
    }
  }
  if (!length || std::ranges::none_of(model.components(), can_rise)) {
    return std::nullopt;
  }
  return Burst{.length = std::chrono::ceil<std::chrono::seconds>(std::min<Duration>(*length, 60s))};
}

std::optional<Shortfall> collapse_after(Trials& trials,
                                        const std::vector<std::string>& settings,
                                        const Burst& burst) {
  try {
    return trials.reduced(trials.reduction_for(settings, Likeness::kBusyParts),
                          [&] { return collapse_in_runs(trials, settings, burst); });
  } catch (const ScriptError& error) {
    return trials.failed_in_script("of a burst " + name_of_trial(settings), error);
  }
}

}  // namespace napkin::planning
