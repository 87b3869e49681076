#include "sim/run/causes/untraced_causes.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/ranges.h"
#include "sim/run/causes/cause_keys.h"
#include "sim/run/causes/contention.h"
#include "sim/run/causes/guards.h"
#include "sim/stats/event_match.h"
#include "sim/stats/fullness.h"

namespace napkin {

namespace {

bool has_count(const RunResult& result, const std::string& measure, const std::string& component) {
  const auto* const count =
      find_in(result.values, measure + "(" + component + ")", &NamedValue::name);
  return count != nullptr && count->value > 0;
}

/// Nothing unless a queue has given up a message after its last attempt.
std::optional<Cause> cause_of_dead_letters(const RunResult& result, const std::string& component) {
  const auto dead = std::ranges::find_if(result.decisions, [&](const ComponentDecision& one) {
    return one.type == DecisionType::kDeadLetter && one.component == component;
  });
  if (dead == result.decisions.end()) {
    return std::nullopt;
  }
  return Cause{.kind = CauseKind::kDecision, .component = component, .decision = *dead};
}

/// Nothing unless a queue has itself decided to drop messages.
std::optional<Cause> cause_of_drops(const ScenarioPlan& plan,
                                    const RunResult& result,
                                    const std::string& component) {
  const auto drops = std::ranges::find_if(result.decisions, [&](const ComponentDecision& one) {
    return one.component == component &&
           (one.type == DecisionType::kDroppedOldest || one.type == DecisionType::kExpiredMessage);
  });
  if (drops == result.decisions.end()) {
    return cause_of_dead_letters(result, component);
  }
  Cause cause{.kind = CauseKind::kDecision, .component = component, .decision = *drops};
  cause.stop.at.component = component;
  cause.stop.holdup = drops->type == DecisionType::kDroppedOldest ? Holdup::Kind::kQueueLength
                                                                  : Holdup::Kind::kRetention;
  add_keys(SystemModel(plan), result, cause);
  return cause;
}

/// Names the fault only if there is one that stopped its servers.
Cause cause_of_loss(const ScenarioPlan& plan,
                    const RunResult& result,
                    const std::string& component) {
  Cause cause{.kind = CauseKind::kLostWrites, .component = component};
  std::vector<const TimelineEvent*> faults;
  for (const TimelineEvent& event : result.timeline) {
    if (event.verb.harm == Harm::kStops && touches(result, event, {component})) {
      faults.push_back(&event);
    }
  }
  const auto is_partition = [](const TimelineEvent* event) { return event->verb.is_partition; };
  if (!std::ranges::all_of(faults, is_partition)) {
    std::erase_if(faults, is_partition);
  }
  if (faults.size() == 1) {
    cause.event = *faults.front();
    const auto hit = std::ranges::count_if(faults.front()->hosts, [&](const std::string& host) {
      return host.starts_with(component);
    });
    cause.advice = hit == 1 ? guard_of(plan, component, Danger::kLostWrites) : "";
  }
  std::optional<Cause> drops = cause_of_drops(plan, result, component);
  if (drops && !faults.empty()) {
    cause.others.push_back(*std::exchange(drops, std::nullopt));
  }
  return drops.value_or(cause);
}

/// The busiest resource of the senders of these messages, if requests waited for it in the window.
Cause cause_at_senders(const ScenarioPlan& plan,
                       const RunResult& result,
                       const std::string& operation,
                       Phase window) {
  const auto is_message = [&operation](const auto& call) { return call.second == operation; };
  std::optional<Contention> busiest;
  for (const ComponentResult& sender : result.components) {
    if (std::ranges::none_of(sender.calls, is_message)) {
      continue;
    }
    for (const InstanceResult& instance : sender.instances) {
      for (const ResourceResult& resource : instance.resources) {
        const PhaseLoad load = load_in(resource, window);
        if (load.queue >= 1 && load.use >= (busiest ? busiest->felt.level : kAdvisedUse)) {
          const LoadedResource one{&sender, &instance, &resource, load.use};
          busiest = {one, one, window, is_full(load.use)};
        }
      }
    }
  }
  Cause cause{.since = window.since, .until = window.until};
  if (busiest) {
    cause.component = busiest->origin.component->name;
    cause.address = busiest->origin.instance->address;
    describe(plan, result, *busiest, cause);
    add_keys(SystemModel(plan), result, cause);
  }
  return cause;
}

}  // namespace

Cause cause_of_wrong_answer(const ScenarioPlan& plan, const RunResult& result, const Victim* read) {
  Cause cause;
  if (read != nullptr && !read->stops.empty()) {
    cause.victim = *read;
    cause.stop = *std::ranges::max_element(read->stops, {}, &VictimStop::since);
    for (const ComponentDecision& decision : result.decisions) {
      const bool is_promotion =
          decision.type == DecisionType::kPromoted && decision.component == cause.stop.at.component;
      const std::string shard = decision.instance.substr(0, decision.instance.rfind('.') + 1);
      if (is_promotion && decision.time <= read->end && cause.stop.at.address.starts_with(shard)) {
        cause.decision = decision;
      }
    }
  }
  for (const ComponentResult& component : result.components) {
    const bool passes_writes_on = !component.calls.empty();
    const bool was_asked =
        read == nullptr || find_in(read->stops, component.name, [](const VictimStop& one) {
                             return one.at.component;
                           }) != nullptr;
    if (has_count(result, "lost", component.name) && (was_asked || passes_writes_on)) {
      cause.others.push_back(cause_of_loss(plan, result, component.name));
    }
    const auto names_them = [&component](const Cause& one) {
      return one.component == component.name && one.decision &&
             one.decision->type == DecisionType::kDeadLetter;
    };
    if (std::optional<Cause> dead = cause_of_dead_letters(result, component.name);
        dead && std::ranges::none_of(cause.others, names_them)) {
      cause.others.push_back(std::move(*dead));
    }
  }
  return cause;
}

Cause cause_without_victims(const ScenarioPlan& plan,
                            const RunResult& result,
                            const ExpectationResult& objective,
                            Phase window) {
  const MeasureName& measure = objective.measure;
  const auto is_sent = [&measure](const Victim& one) { return one.operation == measure.target; };
  if (objective.unit == "ns" && std::ranges::none_of(result.victims, is_sent) &&
      find_in(result.operations, measure.target, &OperationResult::name) != nullptr) {
    return cause_at_senders(plan, result, measure.target, window);
  }
  Cause cause;
  for (const ComponentResult& component : result.components) {
    const bool is_target =
        component.name == measure.target || component.common_name == measure.target;
    if (has_count(result, "lost", component.name) && is_target && measure.function == "lost") {
      return cause_of_loss(plan, result, component.name);
    }

    const auto& limit = result.bottleneck;
    const bool is_backlog = measure.function == "lag" || measure.function == "length" ||
                            measure.function.starts_with("queue_");
    if (is_target && is_backlog && limit && limit->overload &&
        limit->overload->component == component.name) {
      const auto* const owner =
          find_in(result.components, limit->component, &ComponentResult::name);
      const auto* const instance =
          find_in(owner->instances, limit->address, &InstanceResult::address);
      const LoadedResource full{
          owner, instance, find_in(instance->resources, limit->resource, &ResourceResult::name)};
      cause = {.component = limit->component, .address = limit->address};
      describe(plan, result, {full, full, {limit->overload->since, result.duration}, true}, cause);
    }
  }
  return cause;
}

}  // namespace napkin
