#include "planning/faults/recovery.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planning/judgement.h"
#include "sim/base/ranges.h"
#include "sim/compile/written_component.h"

namespace napkin::planning {

namespace {

constexpr std::string_view kRateFactor = "rate_factor";

/// The longest timeout of the calls below `node` that are retried; nothing without retries.
std::optional<Duration> retried_timeout(const Node& node) {
  std::optional<Duration> longest;
  if (const Node retry = node.at("retry")) {
    const std::optional<Quantity> retries = number_at(retry, "retries", QuantityKind::kCount);
    if (!retries || retries->whole > 0) {
      longest =
          Duration{number_at(node, "timeout", QuantityKind::kDuration).value_or(Quantity{}).whole};
    }
  }
  for_each_child(
      node, [&longest](const Node& child) { longest = std::max(longest, retried_timeout(child)); });
  return longest;
}

std::vector<std::string> parts_with_arrivals(const ScenarioPlan& plan) {
  std::vector<std::string> names;
  for (const ScenarioPlan::Part& part : plan.parts) {
    if (find_in(part.plan.profile.settings, kRateFactor, &SettingInfo::name) != nullptr) {
      names.push_back(part.name);
    }
  }
  return names;
}

}  // namespace

std::optional<Burst> burst_for(const ScenarioPlan& plan) {
  std::optional<Duration> timeout;
  for (const ScenarioPlan::Part& part : plan.parts) {
    timeout = std::max(timeout, retried_timeout(part.node));
  }
  if (!timeout || parts_with_arrivals(plan).empty()) {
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
  const Time calm = std::chrono::ceil<std::chrono::seconds>(plan.keys.run.warm_up.length);
  const Time start = calm + 3s;
  const std::vector<std::string> entries =
      collected(parts_with_arrivals(plan), [&](const std::string& name) {
        return fmt::format("{{at: {}ns, for: {}ns, set: \"{}.{}\", to: {:.4f}}}",
                           start.count(),
                           burst.length.count(),
                           name,
                           kRateFactor,
                           burst.times);
      });
  std::vector<std::string> all = settings;
  all.push_back(fmt::format("timeline=[{}]", fmt::join(entries, ", ")));
  for (const WrittenComponent& component : written_components(plan)) {
    if (component.node.at("arrivals").at("spikes")) {
      all.push_back(component.path + ".arrivals.spikes=[]");
    }
  }
  // Most systems recover at once, which a short run shows.
  for (const Duration waited : {Duration{4s}, kRecoveryMax}) {
    const Time since = start + burst.length + waited;
    CompiledScenario scenario = trials.load_for(all, calm, since + kJudged);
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
