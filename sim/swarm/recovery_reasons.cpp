#include "sim/swarm/recovery_reasons.h"

#include <algorithm>

#include <fmt/format.h>

#include "sim/scenario/tree_edits.h"

namespace napkin {

std::string reason_to_stay_down(const Trial& trial,
                                const RunResult& result,
                                const std::vector<std::string>& hit,
                                double difference,
                                Duration after) {
  for (const ComponentDecision& decision : result.decisions) {
    const bool is_recent = std::max(decision.time, decision.last_time) >= after;
    if (is_recent && (decision.type == DecisionType::kOutOfMemory ||
                      decision.type == DecisionType::kFailedLiveness)) {
      return decision.instance + " restarts again and again";
    }
    if (is_recent && decision.type == DecisionType::kLeftGroup) {
      return decision.instance + " misses the time limit of its consumer group again and again";
    }
  }
  for (const Overload& overload : result.overloads) {
    if (overload.resource == "cores" && overload.load >= 1 && overload.waiting > 0) {
      return overload.address + " stays overloaded";
    }
  }
  for (const ComponentResult& component : result.components) {
    std::int64_t rejected = 0;
    for (const FailureCounts* const failures : {&component.caused, &component.one_way.failed}) {
      for (const auto& [kind, count] : *failures) {
        rejected += kind == "overloaded" || kind == "rate_limited" ? count : 0;
      }
    }
    if (std::ranges::count(hit, component.name) > 0 &&
        static_cast<double>(rejected) >= difference) {
      return fmt::format("the rest of {} has too little capacity", component.name);
    }
  }
  const bool loses_disk = std::ranges::any_of(
      trial.events, [](const TrialEvent& event) { return event.fault == HostFault::kLostDisk; });
  for (const NamedValue& value : result.values) {
    if (loses_disk && value.name.starts_with("lost(") && value.value > 0) {
      return fmt::format("a disk had the only copy of some data, see {}", value.name);
    }
  }
  const Notice* const notice = result.notices.find(NoticeCode::kNoMajority);
  return (loses_disk || !hit.empty()) && notice != nullptr ? notice->text : "";
}

std::vector<SimplerSystem> simpler_systems(const ScenarioTree& system) {
  static constexpr std::pair<std::string_view, std::string_view> kPolicies[] = {
      {"views", "it recovers without views, each of which must find a fault by itself"},
      {"hedge_after tied",
       "it recovers without hedge_after, which turns slower replies into more calls"},
      {"breaker circuit_breaker",
       "it recovers without its breakers, which let few requests through"}};
  std::vector<SimplerSystem> simpler;
  for (const auto& [keys, reason] : kPolicies) {
    if (std::optional<ScenarioTree> tree = without_keys(system, keys)) {
      simpler.push_back({std::move(*tree), std::string(reason)});
    }
  }
  return simpler;
}

}  // namespace napkin
