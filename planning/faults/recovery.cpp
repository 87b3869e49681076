#include "planning/faults/recovery.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/judgement.h"
#include "sim/base/ranges.h"
#include "sim/model/system_model.h"

namespace napkin::planning {

namespace {

bool can_rise(const ComponentModel& component) {
  return component.load && !component.load->factor_setting.empty();
}

}  // namespace

std::optional<Burst> burst_for(const ScenarioPlan& plan) {
  const SystemModel model(plan);
  std::optional<Duration> timeout;  // the longest one of the calls that are retried
  for (const ComponentModel& component : model.components()) {
    for (const CallModel& call : component.calls) {
      if (call.retries.value > 0) {
        timeout = std::max(timeout.value_or(0s), call.timeout ? call.timeout->value : 0s);
      }
    }
  }
  if (!timeout || std::ranges::none_of(model.components(), can_rise)) {
    return std::nullopt;
  }
  return Burst{.length = std::chrono::ceil<std::chrono::seconds>(
                   std::clamp<Duration>(3 * *timeout, 5s, 60s))};
}

bool recovers(Trials& trials, const std::vector<std::string>& settings, const Burst& burst) {
  constexpr double kLostMax = 0.02;
  constexpr Duration kJudged = 6s;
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
  for (const Duration waited : {Duration{4s}, kRecoveryMax}) {
    const Time since = start + burst.length + waited;
    CompiledScenario scenario = trials.load_for(all, {}, calm, since + kJudged);
    scenario.plan.expectations.clear();
    const RunResult result = trials.run_once(std::move(scenario), kEventsMax);
    const auto is_down = [&](const OperationResult& operation) {
      // A backlog of background work may take longer; it must only stop growing.
      const SpanRequests late = requests_between(operation, since, result.duration);
      return excess_of(late, requests_between(operation, calm, start).share()) >
             kLostMax * late.arrived;
    };
    if (result.complete && std::ranges::none_of(result.operations, is_down)) {
      return true;
    }
  }
  return false;
}

}  // namespace napkin::planning
