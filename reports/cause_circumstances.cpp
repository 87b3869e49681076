#include "reports/cause_circumstances.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "reports/event_text.h"
#include "sim/base/ranges.h"
#include "sim/stats/fullness.h"

namespace napkin::reports {

namespace {

/// Empty unless the calls that hold a pool have stopped ending for good.
std::string hung_holders_text(const RunResult& result, const Cause& cause) {
  const auto is_stuck = [&cause](const Overload& one) {
    return one.component == cause.stop.at.component && one.capacity_per_second == 0;
  };
  return cause.event && cause.stop.resource.starts_with("connections") &&
                 std::ranges::any_of(result.overloads, is_stuck)
             ? " The calls that hold these connections get no answer, and no timeout has ended "
               "them."
             : "";
}

/// Empty unless one call explains why the resource of a stop was held.
std::string holders_text(const RunResult& result, const VictimStop& stop) {
  const auto* const owner = find_in(result.components, stop.at.component, &ComponentResult::name);
  for (std::size_t index = 0; owner != nullptr && index < owner->instances.size(); ++index) {
    const InstanceResult& instance = owner->instances[index];
    const auto* const held = find_in(instance.resources, stop.resource, &ResourceResult::name);
    if (held != nullptr && !held->holders.callee.empty() &&
        (instance.address == stop.at.address || held->spans_instances)) {
      return fmt::format(" Most of the time, {} requests held {} while they waited for {}.",
                         held->holders.operation,
                         held->name,
                         held->holders.callee);
    }
  }
  return "";
}

/// Empty unless the failures of another operation are behind the ejections of the victims' servers.
std::string ejecting_operation_text(const RunResult& result, const Cause& cause) {
  const auto* const callee = find_in(result.components, cause.component, &ComponentResult::name);
  if (cause.rule != Holdup::Kind::kEjection || callee == nullptr || cause.event) {
    return "";
  }
  std::map<std::string, std::int64_t> failures;
  std::int64_t all = 0;
  for (const InstanceResult& instance : callee->instances) {
    for (const InstanceOperation& operation : instance.operations) {
      failures[operation.name] += operation.tally.failed_total();
      all += operation.tally.failed_total();
    }
  }
  const auto most = std::ranges::max_element(failures, {}, [](auto& one) { return one.second; });
  return failures.size() < 2 || 2 * most->second <= all || most->first == cause.victim->operation
             ? ""
             : fmt::format(" Most failures at {} were those of {}.", cause.component, most->first);
}

/// Empty unless live servers were taken for dead, which the clause of a decision does not say.
std::string false_alarm_text(const RunResult& result, const Cause& cause) {
  const auto first = [&](DecisionType type, std::int64_t value_min) {
    return find_in(result.decisions, true, [&](const ComponentDecision& one) {
      return one.type == type && one.component == cause.component && one.value >= value_min;
    });
  };
  if (cause.decision || std::ranges::any_of(result.timeline, &TimelineEvent::is_fault)) {
    return "";
  }
  if (cause.rule == Holdup::Kind::kEjection && first(DecisionType::kEjected, 1) != nullptr) {
    return " They were alive, but had failed their health checks.";
  }
  const ComponentDecision* const promotion = first(DecisionType::kPromoted, 0);
  return (cause.rule == Holdup::Kind::kNoPrimary || cause.rule == Holdup::Kind::kSteppedDown) &&
                 promotion != nullptr && !cause.event
             ? fmt::format(
                   " A failover replaced a live primary at {}, because its heartbeats were later "
                   "than fail_over_after allows.",
                   moment_text(promotion->time))
             : "";
}

/// Empty unless requests have waited for a quota whose mean use is low.
std::string bursts_text(const RunResult& result, const Cause& cause) {
  const auto* const owner = find_in(result.components, cause.component, &ComponentResult::name);
  const auto* const instance =
      owner == nullptr || !cause.limit || cause.was_full
          ? nullptr
          : find_in(owner->instances, cause.limit->address, &InstanceResult::address);
  const auto* const quota =
      instance == nullptr
          ? nullptr
          : find_in(instance->resources, cause.limit->resource, &ResourceResult::name);
  return quota != nullptr && quota->throttled > 0 && cause.limit->level < kAdvisedUse
             ? " That is its mean: short bursts use up this quota, and then the server stands "
               "still."
             : "";
}

/// Empty unless the timer of a server has lost a race.
std::string race_text(const Cause& cause) {
  const bool is_race =
      cause.rule == Holdup::Kind::kIdleEnd || cause.rule == Holdup::Kind::kShutDown;
  return is_race && cause.keys.size() > 1 && cause.advice.starts_with(cause.keys[0].path + "=")
             ? fmt::format(" {} ({}) does not outlast {} ({}).",
                           cause.keys[0].path,
                           cause.keys[0].value,
                           cause.keys[1].path,
                           cause.keys[1].value)
             : "";
}

/// Empty unless the component has grown only after its requests had begun to wait.
std::string late_growth_text(const RunResult& result, const Cause& cause) {
  const auto growth = std::ranges::find_if(result.decisions, [&](const ComponentDecision& one) {
    return one.type == DecisionType::kScaled && one.component == cause.component &&
           one.time > cause.since && one.time < cause.until;
  });
  return cause.limit && cause.limit->level >= kAdvisedUse && growth != result.decisions.end()
             ? fmt::format(" The size of {} changed only at {}, after the waits had begun.",
                           cause.component,
                           moment_text(growth->time))
             : "";
}

}  // namespace

std::string circumstances_text(const RunResult& result, const Cause& cause) {
  return bursts_text(result, cause) + false_alarm_text(result, cause) +
         holders_text(result, cause.stop) + hung_holders_text(result, cause) +
         ejecting_operation_text(result, cause) + race_text(cause) +
         late_growth_text(result, cause);
}

}  // namespace napkin::reports
